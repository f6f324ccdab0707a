import type { ClaimScene, MergePicture } from "@fieldbook/lab/internal";

export const tombstoneScene: ClaimScene<MergePicture> = {
  title: "An access point comes back after a delete",
  setup:
    "The old guest network was deleted while one access point was unplugged. Each access point syncs its list of networks with a random peer every hour.",
  result: "The deleted network is on {onAir:0} of the 50 access points",
  sliders: [
    { parameter: "away", label: "Offline for", from: 1, to: 40, step: 1, sets: "away" },
    { parameter: "kept", label: "Tombstones last", from: 1, to: 40, step: 1, sets: "kept" },
  ],
  picture: {
    kind: "merge",
    entry: "Old guest",
    names: ["Back from the closet", "Its first peer", "The other 48 access points"],
    away: 11,
    kept: 10,
  },
  description:
    "The network lists of a returning access point and its first peer, above 48 other access points that sync with them.",
  clock: { unit: "h" },
  from: -1,
  until: 5,
  captions: {
    start: "The access point from the closet is about to sync for the first time.",
    present: "Its peer has no record of the delete, so **the old network looks new**.",
    relayed: "Each access point that adds the network passes it on.",
    deleted: "Its peer has a tombstone, so **the delete wins**.",
    end: "The deleted network is on {onAir:0} of the 50 access points.",
  },
  liveCaptions: {
    start: "The access point from the closet is about to sync for the first time.",
    present: "Its peer has no record of the delete, so **the old network looks new**.",
    deleted: "Its peer has a tombstone, so **the delete wins**.",
  },
  explanations: [
    {
      when: { onAir: [1] },
      title: "The deleted network comes back.",
      text: "The tombstones expired after {kept day|days}, before the access point synced. Its peers can’t tell a deleted network from a new one.",
    },
    {
      when: { away: ["kept"], startsEmpty: true },
      title: "The access point starts over, so it has nothing to spread.",
      text: "It was gone long enough for the tombstones to expire, so it discards its list and copies a peer’s.",
    },
    {
      title: "The delete wins.",
      text: "The access point is back after {away day|days}, and tombstones last {kept day|days}. Its peers still remember the delete.",
    },
  ],
  watch: {
    title: "A tombstone remembers a delete.",
    text: "Access points sync their network lists with a random peer every hour. One that missed a delete learns about it from a peer’s tombstone.",
    parameters: { away: 3 },
    seconds: 6,
  },
  why: {
    still: 1.8,
    title: "Without a tombstone, old data looks new.",
    text: "The tombstones expired a day before the access point came back. Its peers can’t tell a deleted network from one they’ve never seen, so they add it.",
    label: "Tombstones kept 10 days",
  },
  fixes: [
    {
      side: "control",
      label: "Tombstones kept 30 days",
      title: "The tombstones outlast the absence.",
      text: "The first peer still remembers the delete, so the returning access point deletes the network too.",
      price: "Tombstones take more space, and a device that’s gone for longer still brings the network back.",
    },
    {
      parameters: { startsEmpty: true },
      label: "Reset on return",
      title: "A device that’s been gone too long starts over.",
      text: "It discards its list and copies one from its peers, so it has nothing stale to spread.",
      price: "Any changes made on that device while it was offline are lost.",
      captions: { start: "The access point discards its list before it syncs." },
    },
  ],
};
