import { describe, expect, it } from "vitest";
import { getAccountDatabase } from "../accounts/account-tables.ts";
import { Accounts } from "../accounts/accounts.ts";
import type { Role } from "../accounts/actor.ts";
import { recordAuditEvent } from "../accounts/audit-log.ts";
import { createUser } from "../accounts/users.fixture.ts";
import { createTestSettings } from "../accounts/team-settings.fixture.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import type { Store } from "../data/store.ts";
import { createDiscussion } from "../discussion.ts";
import { reply, startThread } from "../threads/write-threads.ts";

async function open(
  store: Store,
  role: Role | undefined,
  sendsMail = false,
): Promise<{ status: number; text: string }> {
  const identify = async () => (role === undefined ? undefined : { id: `p-${role}`, name: role, role });
  const response = await createDiscussion({ store, identify, localOnly: true, sendsMail }).request("/operations/", {
    headers: { Host: "localhost:4321" },
  });
  return { status: response.status, text: await response.text() };
}

const recordEvent = (store: Store, detail: string): Promise<void> =>
  getAccountDatabase(store)
    .transaction()
    .execute((trx) =>
      recordAuditEvent(store, trx, { actorId: "p-owner", action: "role.changed", subject: "p-ben", detail }),
    );

describe("the operations page", () => {
  describeEachStore(({ kind, open: newStore }) => {
    it("shows owners the state of the server and its data", async () => {
      const store = await newStore();
      await startThread(
        store,
        { id: "p-ada", name: "Ada", role: "editor" },
        { kind: "question", chapter: "", body: "?" },
      );
      await recordEvent(store, "to <b>editor</b>");
      const { status, text } = await open(store, "owner");
      expect(status).toBe(200);
      expect(text).toContain(kind === "postgres" ? "<td>PostgreSQL</td>" : "<td>SQLite</td>");
      expect(text).toMatch(/<th scope="row">Threads<\/th><td>1 \(1 open\)<\/td>/);
      expect(text).toMatch(/<th scope="row">Size<\/th><td>\d+\.\d MB<\/td>/);
      expect(text).toContain("The log is intact up to entry 1.");
      expect(text).toContain("role.changed (to &lt;b&gt;editor&lt;/b&gt;)");
    });

    it("has Prometheus metrics, for owners only", async () => {
      const store = await newStore();
      await startThread(
        store,
        { id: "p-ada", name: "Ada", role: "editor" },
        { kind: "question", chapter: "", body: "?" },
      );
      const send = async (role: Role) => {
        const identify = async () => ({ id: `p-${role}`, name: role, role });
        const discussion = createDiscussion({ store, identify, localOnly: true, sendsMail: true });
        return discussion.request("/metrics", { headers: { Host: "localhost:4321" } });
      };
      expect((await send("editor")).status).toBe(403);
      const text = await (await send("owner")).text();
      expect(text).toMatch(/^fieldbook_info\{version="\d+\.\d+\.\d+[+\w]*"\} 1$/m);
      expect(text).toMatch(/^fieldbook_threads 1$/m);
      expect(text).toMatch(/^http_request_duration_seconds_bucket\{le="\+Inf"\} \d+$/m);
      const validLine = /^(?:# (?:HELP|TYPE) \w+ .+|\w+(?:\{\w+="[^"]*"\})? [\d.e+-]+)$/;
      expect(
        text
          .trim()
          .split("\n")
          .filter((line) => !validLine.test(line)),
      ).toEqual([]);
    });

    it("names the target of each audit entry", async () => {
      const store = await newStore();
      const accounts = new Accounts(store, createTestSettings("http://localhost:4321"));
      await createUser(accounts, "Ben");
      expect((await open(store, "owner")).text).toMatch(/<td>person\.joined[^<]+<\/td><td>ben@example\.org<\/td>/);
    });

    it("shows the email queue only if email is configured", async () => {
      const store = await newStore();
      const ada = { id: "p-ada", name: "Ada", role: "editor" } as const;
      const { threadId } = await startThread(store, ada, { kind: "question", chapter: "", body: "?" });
      await reply(store, { id: "p-ben", name: "Ben", role: "editor" }, threadId, "!");
      expect((await open(store, "owner", true)).text).toMatch(/<th scope="row">Waiting<\/th><td>1 \(oldest: /);
      const { text } = await open(store, "owner");
      expect(text).toContain("<td>none (email isn&#39;t configured)</td>");
      expect(text).not.toContain('<th scope="row">Waiting</th>');
    });

    it("reports audit log tampering", async () => {
      const store = await newStore();
      await recordEvent(store, "to editor");
      await recordEvent(store, "to owner");
      await getAccountDatabase(store)
        .updateTable("audit_entry")
        .set({ detail: "to reader" })
        .where("sequence", "=", 2)
        .execute();
      expect((await open(store, "owner")).text).toMatch(
        /role="alert">Verification failed at entry 2\. The entry was changed/,
      );
    });

    it("denies everyone but owners", async () => {
      const store = await newStore();
      await recordEvent(store, "a secret");
      for (const role of ["reader", "contributor", "editor", undefined] as const) {
        const { status, text } = await open(store, role);
        expect([status, text.includes("secret")]).toEqual([role === undefined ? 303 : 403, false]);
      }
    });
  });
});
