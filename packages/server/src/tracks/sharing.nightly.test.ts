import type { KyselyPlugin } from "kysely";
import { describe, expect, it, onTestFinished } from "vitest";
import { startFakeProvider } from "../accounts/fake-provider.fixture.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { openStore } from "../data/store.ts";
import { createBackupDir, startTeam } from "../journal/journal.fixture.ts";
import { allMigrations, openFieldbookStore } from "../open-fieldbook-store.ts";
import { asUntypedDatabase } from "../personal-data/personal-rows.ts";
import { createUser } from "../accounts/users.fixture.ts";
import { Accounts } from "../accounts/accounts.ts";
import { confirmAddress } from "../accounts/confirmed-addresses.ts";
import { createTestSettings } from "../accounts/team-settings.fixture.ts";
import { readSharedProgress } from "./shared-progress.ts";
import { isLead } from "./shares.ts";
import { onCall, openTeam } from "./sharing.fixture.ts";

describe("a track's lead", () => {
  describeEachStore((stores) => {
    it("is confirmed by SSO, but only if the provider verified the address", async () => {
      const provider = await startFakeProvider();
      onTestFinished(provider.stop);
      const team = await startTeam(stores, createBackupDir(), provider);
      const signIn = async (login: string, claims?: object): Promise<boolean> =>
        isLead(team.store, onCall, (await team.signInWithSso(login, claims)).actor!.id);
      expect([await signIn("max", { email_verified: undefined }), await signIn("lea")]).toEqual([false, true]);
      expect(await signIn("lea", { email: "max@example.org" })).toBe(true);
      expect(await signIn("max")).toBe(true);
    });

    it("isn't confirmed by the migration", async () => {
      const settings = await stores.newSettings();
      const old = await openStore(
        settings,
        allMigrations.filter(({ name }) => name < "1100"),
      );
      const { person } = await createUser(new Accounts(old, createTestSettings("http://localhost")), "Lea");
      await old.close();
      const store = await openFieldbookStore(settings);
      onTestFinished(() => store.close());
      expect(await readSharedProgress(store, onCall, person.id)).toBeUndefined();
      await confirmAddress(store, person, person.id, "lea@example.org");
      expect(await readSharedProgress(store, onCall, person.id)).toEqual([]);
    });

    it("gets a table of 500 people from three queries", async () => {
      const store = await stores.open();
      const team = await openTeam(store);
      const lea = await team.add("Lea");
      await team.confirm(lea);
      const db = asUntypedDatabase(store.db);
      const template = await db.selectFrom("user").selectAll().where("id", "=", lea.id).executeTakeFirstOrThrow();
      const keys = [
        "fieldbook-pass:redis:one",
        ...Array.from({ length: 200 }, (_, index) => `fieldbook-step:${index}`),
      ];
      await db.transaction().execute(async (tx) => {
        for (let index = 0; index < 500; index += 1) {
          const id = `learner-${index}`;
          await tx
            .insertInto("user")
            .values({ ...template, id, email: `${id}@example.org` })
            .execute();
          await tx
            .insertInto("track_share")
            .values({ user_id: id, track: "on-call", lead_id: lea.id, given_at: 1 })
            .execute();
          await tx
            .insertInto("saved_work")
            .values(keys.map((key) => ({ user_id: id, key, value: "2027-01-05", changed_at: 1 })))
            .execute();
        }
      });
      const rowCounts: number[] = [];
      const counter: KyselyPlugin = {
        transformQuery: ({ node }) => node,
        transformResult: async ({ result }) => {
          rowCounts.push(result.rows.length);
          return result;
        },
      };
      await readSharedProgress({ ...store, db: store.db.withPlugin(counter) }, onCall, lea.id);
      expect(rowCounts).toEqual([1, 500, 500]);
      expect(await lea.readTable()).toHaveLength(500);
    }, 120_000);
  });
});
