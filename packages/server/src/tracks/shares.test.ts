import { describe, expect, it } from "vitest";
import { describeEachStore } from "../data/each-store.fixture.ts";
import type { Store } from "../data/store.ts";
import { listShares, startSharing } from "./shares.ts";
import { openTeam } from "./sharing.fixture.ts";

/** Ann shares both tracks with both of their leads, Lea and Root. */
async function shareEverything(store: Store) {
  const team = await openTeam(store);
  const { root, site } = team;
  const [lea, ann] = [await team.add("Lea"), await team.add("Ann")];
  site.tracks = site.tracks.map((track) => ({ ...track, leads: ["lea@example.org", "root@example.org"] }));
  for (const lead of [lea, root]) {
    await team.confirm(lead);
    for (const track of site.tracks) await startSharing(store, track, ann.id, lead.id);
  }
  const listAnnsShares = async () =>
    (await listShares(store, site.tracks, ann.id)).map(({ trackId, email }) => `${trackId} ${email}`);
  return { ...team, lea, ann, listAnnsShares };
}

describe("a track's shares", () => {
  describeEachStore(({ open }) => {
    it("end one at a time when the learner stops, and for good when their lead is blocked", async () => {
      const { accounts, root, lea, ann, listAnnsShares } = await shareEverything(await open());
      await ann.change("stop", root);
      expect(await listAnnsShares()).toEqual([
        "on-call lea@example.org",
        "other lea@example.org",
        "other root@example.org",
      ]);
      await accounts.updateUser(root, lea.id, "shut-out");
      await ann.change("share", lea);
      await accounts.updateUser(root, lea.id, "reader");
      expect(await listAnnsShares()).toEqual(["other root@example.org"]);
    });

    it("stay paused until an address that was changed back is confirmed again", async () => {
      const { accounts, root, lea, ann, confirm } = await shareEverything(await open());
      for (const email of ["elsewhere@example.org", "lea@example.org"])
        await accounts.updateProfile(root, lea.id, { name: "Lea", email });
      expect(await ann.readStates()).toEqual(["paused", "shared"]);
      await confirm(lea);
      expect(await ann.readStates()).toEqual(["shared", "shared"]);
    });
  });
});
