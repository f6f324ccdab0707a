import { rmSync } from "node:fs";
import { afterAll, beforeEach, describe, expect, it } from "vitest";
import { getAccountDatabase } from "../accounts/account-tables.ts";
import type { Actor, Role } from "../accounts/actor.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { snapshotRows } from "../data/snapshot.fixture.ts";
import type { Store } from "../data/store.ts";
import { MailError } from "../mail/mail-error.ts";
import type { Mail } from "../mail/mail-server.ts";
import { formatExpirationsFeed } from "./expiration-pages.ts";
import { renderServiceNotifications } from "./expiration-routes.ts";
import { listExpirations } from "./expirations.ts";
import { setFollowing } from "./followers.ts";
import { mailExpirations, unsubscribeFromExpirations } from "./mail-expirations.ts";
import { openServices } from "./open-services.ts";
import { makeServiceDirs, formatRecord } from "./services.fixture.ts";
import type { ServiceDirs } from "./services.fixture.ts";

const dayMs = 86_400_000;
const start = Date.UTC(2026, 11, 22, 9);
const createActor = (id: string, role: Role): Actor => ({ id: `p-${id}`, name: id, role });
const ada = createActor("ada", "owner");
const ben = createActor("ben", "reader");
const cy = createActor("cy", "contributor");

async function addUser(store: Store, { id, name, role }: Actor): Promise<void> {
  const at = store.kind === "postgres" ? new Date() : new Date().toISOString();
  const user = {
    id,
    name,
    role,
    email: `${name}@example.org`,
    emailVerified: 1,
    shutOut: 0,
    createdAt: at,
    updatedAt: at,
  };
  const row = store.kind === "postgres" ? { ...user, emailVerified: true, shutOut: false } : user;
  await getAccountDatabase(store)
    .insertInto("user")
    .values(row as never)
    .execute();
}

describe("expiring evidence", () => {
  const created: ServiceDirs[] = [];
  let now = start;
  beforeEach(() => {
    now = start;
  });
  afterAll(() => {
    for (const { root } of created) rmSync(root, { recursive: true });
  });

  describeEachStore(({ open }) => {
    const setUp = async () => {
      const dirs = makeServiceDirs();
      created.push(dirs);
      // Valid until 2026-12-31.
      dirs.put("records.jsonl", formatRecord("backup-restored", { at: "2026-09-30", note: "9 minutes" }));
      const store = await open(() => now);
      for (const person of [ada, ben, cy]) await addUser(store, person);
      const emails: Mail[] = [];
      const deliver = async (mail: Mail): Promise<void> => void emails.push(mail);
      // Reopen it, because the directory is cached for a second.
      const openTestServices = () => openServices(dirs.dir, dirs.site, store);
      const send = async (transport = deliver) =>
        mailExpirations(store, await openTestServices().read(), {
          site: "https://book.example.org",
          deliver: transport,
        });
      return { dirs, store, emails, send, services: openTestServices };
    };

    it("leaves an unsubscribed user alone when someone else follows the service and gets an email", async () => {
      const { store, emails, send } = await setUp();
      await send();
      await unsubscribeFromExpirations(store, new URL(emails[0]!.unsubscribe!).searchParams.get("token")!);
      const bystander = await snapshotRows(store, ada.id);
      now += dayMs;
      await setFollowing(store, ben, "shop", true);
      await send();
      expect([emails.at(-1)?.to, await snapshotRows(store, ada.id)]).toEqual(["ben@example.org", bystander]);
    });

    it("is emailed to the handbook's owners once, not daily", async () => {
      const { dirs, emails, send } = await setUp();
      await Promise.all([send(), send()]);
      for (let day = 1; day <= 12; day += 1) {
        now = start + day * dayMs;
        await send();
      }
      expect(emails.map(({ to }) => to)).toEqual(["ada@example.org"]);
      expect(emails[0]!.subject).toBe("[Fieldbook] shop: Restore a backup.");
      expect(emails[0]!.text).toContain("https://book.example.org/services/shop/?lens=manager");
      expect(emails[0]!.text).toContain("- Restore a backup. Valid until 2026-12-31: 9 minutes; Ada, 2026-09-30.");

      const more =
        formatRecord("release-undone", { at: "2026-10-10" }) + formatRecord("alerts-raised", { at: "2026-07-10" });
      dirs.put("more.jsonl", more);
      await send();
      expect(emails[1]!.subject).toMatch(/ And 2 more\.$/);
      expect(emails).toHaveLength(2);
    });

    it("is emailed to a service's followers until they unfollow it", async () => {
      const { dirs, store, emails, send, services } = await setUp();
      await setFollowing(store, ben, "shop", true);
      await send();
      expect(emails.map(({ to }) => to)).toEqual(["ben@example.org"]);
      expect((await renderServiceNotifications(store, services(), ben)).text).toContain("Valid until 2026-12-31");
      expect((await renderServiceNotifications(store, services(), ada)).text).toBe("");

      const token = /token=([\w-]+)/.exec(emails[0]!.unsubscribe ?? "")?.[1] ?? "";
      expect([await unsubscribeFromExpirations(store, token), await unsubscribeFromExpirations(store, "none")]).toEqual(
        [true, false],
      );
      now += 8 * dayMs;
      dirs.put("more.jsonl", formatRecord("release-undone", { at: "2026-10-10" }));
      await send();
      expect(emails).toHaveLength(1);
      await setFollowing(store, ben, "shop", false);
      await send();
      expect(emails.map(({ to }) => to)).toEqual(["ben@example.org", "ada@example.org"]);
    });

    it("is emailed to the service's declared owner", async () => {
      const { dirs, emails, send } = await setUp();
      dirs.put("fieldbook.yaml", "title: Ours\nservices:\n  shop: { owner: Cy@example.org }\n");
      await send();
      expect(emails.map(({ to }) => to)).toEqual(["cy@example.org"]);
    });

    it("is emailed later if the mail server is down", async () => {
      const { emails, send } = await setUp();
      await send(async () => {
        throw new MailError("The mail server is down.", "unavailable", undefined);
      });
      await send();
      expect(emails).toEqual([]);
      now += 61_000;
      await send();
      expect(emails).toHaveLength(1);
    });

    it("has a feed with stable entries", async () => {
      const { services } = await setUp();
      const readFeed = async () =>
        formatExpirationsFeed(
          listExpirations(await services().read()),
          "/feeds/services.atom",
          "https://book.example.org",
        );
      const today = await readFeed();
      expect(today).toContain("<title>shop: Restore a backup.</title>");
      expect(today).toContain("<updated>2026-12-01T00:00:00Z</updated>");
      now += dayMs;
      expect(await readFeed()).toBe(today);
    });
  });
});
