import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { createApiToken } from "../accounts/api-tokens.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import type { Store } from "../data/store.ts";
import { createBackupDir } from "../journal/journal.fixture.ts";
import { backUp, restore } from "../journal/journaled-backups.ts";
import { openFieldbookStore } from "../open-fieldbook-store.ts";
import { exportPerson } from "../personal-data/personal-rows.ts";
import { removePerson } from "../personal-data/remove-person.ts";
import { toShareDatabase } from "./share-tables.ts";
import { readSharedProgress } from "./shared-progress.ts";
import { onCall, openTeam } from "./sharing.fixture.ts";

const annsRow = "Ann ann@example.org 3 of 3 done Checked Played Passed Jan 5, 2027 2 of 5 variations";
const bobsRow = "Bob bob@example.org 1 of 3 done – Played –";

/** Lea and Max lead the track. Ann and Bob have made progress, and only Ann shares it, with Lea. */
async function startSharing(store: Store) {
  const team = await openTeam(store);
  const [lea, max, ann, bob] = [
    await team.add("Lea"),
    await team.add("Max"),
    await team.add("Ann"),
    await team.add("Bob", "editor"),
  ];
  for (const lead of [lea, max]) await team.confirm(lead);
  await ann.save({
    "fieldbook-step:page:a b": "done",
    "on-call:x": "score 4711",
    "fieldbook-pass:redis:one": "2027-01-05",
    "fieldbook-pass:redis:two": "undated",
    "fieldbook-pass:redis:deleted": null,
    "fieldbook-pass:redis-2:one": "2027-01-06",
    "fieldbook-pass:Redis:one": "2027-01-07",
  });
  await bob.save({ "on-call:x": "1" });
  await ann.change("share", lea);
  return { ...team, lea, max, ann, bob };
}

describe("sharing a track", () => {
  describeEachStore(({ open, migratedSettings }) => {
    it("shows one lead exactly the learners who chose them, until they stop", async () => {
      const store = await open();
      const { root, lea, max, ann, bob, request } = await startSharing(store);
      expect(await lea.readTable()).toEqual([annsRow]);
      const page = await lea.send("/account/tracks/on-call/");
      expect(page.headers.get("Cache-Control")).toContain("no-store");
      expect(await page.text()).not.toMatch(/4711|\bready\b/i);
      expect([await lea.readTable("other"), await max.readTable()]).toEqual([[], []]);
      for (const user of [root, bob, ann]) expect(await user.readTable()).toBe(403);
      const token = await createApiToken(store, lea, { name: "script", scope: "write" });
      expect(
        (await request("/account/tracks/on-call/", { headers: { Authorization: `Bearer ${token}` } })).status,
      ).toBe(303);

      await ann.change("share", root);
      expect((await bob.change("share", lea, ann.id)).status).toBe(409);
      await bob.change("stop", lea);
      expect([await ann.readStates(), await bob.readStates()]).toEqual([
        ["shared", "private"],
        ["private", "private"],
      ]);

      await bob.change("share", lea);
      await ann.change("share", max);
      await ann.send("/account/shares/stop", { track: "on-call", lead: lea.id });
      expect([await lea.readTable(), await max.readTable()]).toEqual([[bobsRow], [annsRow]]);
    });

    it("shows a check mark that's stored under a page's former name", async () => {
      const { site, lea } = await startSharing(await open());
      const [page, ...others] = onCall.steps;
      const keys = { mark: "fieldbook-step:page:renamed", otherMarks: [page!.keys.mark!] };
      site.tracks = [{ ...onCall, steps: [{ ...page!, keys }, ...others] }];
      expect(await lea.readTable()).toEqual([annsRow]);
    });

    it("needs a lead's address to be named and confirmed, and gives its next holder nothing", async () => {
      const { accounts, site, root, lea, ann, bob, confirm } = await startSharing(await open());
      site.tracks = [{ ...onCall, leads: ["bob@example.org"] }];
      await ann.change("share", bob);
      expect([await lea.readTable(), await bob.readTable()]).toEqual([403, 403]);
      expect(await ann.readStates()).toEqual(["unavailable", "paused"]);
      await confirm(bob);
      expect(await bob.readTable()).toEqual([]);

      site.tracks = [onCall];
      await accounts.updateProfile(root, lea.id, { name: "Lea", email: "elsewhere@example.org" });
      await accounts.updateProfile(root, bob.id, { name: "Bob", email: "lea@example.org" });
      expect((await confirm(bob)).status).toBe(400);
      expect([await lea.readTable(), await bob.readTable()]).toEqual([403, 403]);
      await confirm(bob, "lea@example.org");
      expect(await bob.readTable()).toEqual([]);
    });

    it("is private in exports, and ends with a restore, a block, or a removal", async () => {
      const store = await open();
      const { accounts, root, lea, max, ann, bob } = await startSharing(store);
      expect(await (await ann.send("/account/data.json")).json()).toMatchObject({
        track_share: [{ track: "on-call" }],
      });
      expect(await (await root.send(`/people/${ann.id}/data.json`)).json()).not.toHaveProperty("track_share");

      const [file, settings] = [join(createBackupDir(), "backup"), await migratedSettings()];
      await backUp(store, file);
      expect(await restore(file, settings, openFieldbookStore)).toMatchObject({ endedShares: 1 });
      const restored = await openFieldbookStore(settings);
      onTestFinished(() => restored.close());
      expect(await readSharedProgress(restored, onCall, lea.id)).toEqual([]);
      expect(await exportPerson(restored, ann.id)).toHaveProperty("saved_work");

      for (const lead of [lea, max]) await bob.change("share", lead);
      for (const change of ["shut-out", "reader"] as const) await accounts.updateUser(root, ann.id, change);
      expect(await lea.readTable()).toEqual([bobsRow]);
      const listShares = () =>
        toShareDatabase(store.db).selectFrom("track_share").select(["user_id", "lead_id"]).execute();
      await removePerson(store, { personId: lea.id, by: root.id, texts: "kept" });
      expect([await lea.readTable(), await listShares()]).toEqual([401, [{ user_id: bob.id, lead_id: max.id }]]);
      expect(await exportPerson(store, lea.id)).not.toHaveProperty("confirmed_address");
      await removePerson(store, { personId: bob.id, by: root.id, texts: "kept" });
      expect(await listShares()).toEqual([]);
    });
  });
});
