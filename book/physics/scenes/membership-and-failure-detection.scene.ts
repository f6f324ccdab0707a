import type { ClaimScene, TimelinePicture } from "@fieldbook/lab/internal";

export const failoverScene: ClaimScene<TimelinePicture> = {
  title: "A partition and a failover timeout",
  setup:
    "Only the primary, in the east, accepts writes. If the other sites don't hear from it for {patience} s, they promote the west.",
  result: "{lost:0} acknowledged writes are lost, and {refused:0} fail",
  sliders: [
    { parameter: "cut", label: "The partition lasts", from: 1, to: 50, step: 1 },
    { parameter: "patience", label: "Fail over after", from: 1, to: 50, step: 1 },
  ],
  description: "Users write to a primary in the east and a standby in the west while the two are partitioned.",
  picture: {
    kind: "timeline",
    axis: 310,
    lanes: [
      { id: "east-users", label: "East users", y: 46, height: 2 },
      { id: "east", label: "East", y: 112, shape: "values" },
      { id: "link", y: 156 },
      { id: "west", label: "West", y: 214, shape: "values" },
      { id: "west-users", label: "West users", y: 290, height: 2 },
    ],
    shades: { takeover: "Two primaries acknowledge writes|Two primaries" },
    tally: [
      { of: "failed", label: "Failed writes" },
      { of: "lost", label: "Acknowledged writes lost" },
    ],
  },
  clock: { unit: "s", zero: 1 },
  from: 0,
  until: 54,
  captions: {
    start: "Each line stands for ten writes. Solid ones are acknowledged, and dashed ones fail.",
    takeover: "**The other sites promote the west.** The east never hears about it and keeps acknowledging.",
    heal: "**The partition heals, and the west’s data wins.** The east’s {lost:0} writes are erased.",
  },
  liveCaptions: {
    start: "Each line stands for ten writes. Solid ones are acknowledged, and dashed ones fail.",
    takeover: "**The other sites promote the west.**",
    heal: "**The partition heals.**",
  },
  explanations: [
    {
      when: { binds: true, lost: [1] },
      title: "The link heals during the failover, and writes are lost anyway.",
      text: "The third site voted for the west, but still accepted the east’s waiting writes. A consensus protocol closes this gap: a voter rejects the old primary from then on.",
    },
    {
      when: { binds: true },
      title: "No acknowledged write is lost.",
      text: "The east can’t acknowledge a write until a second site has it. The failover timeout now only decides how long users get errors.",
    },
    {
      when: { lost: 0 },
      title: "The partition heals without a failover.",
      text: "There’s only ever one primary, so its writes survive. The west’s users can’t write until the link is back.",
    },
    {
      title: "The failover erases the east’s writes.",
      text: "The west took over after {patience} s, but the east kept acknowledging writes for all {cut} s. Failing over sooner doesn’t save any of them.",
    },
  ],
  watch: {
    parameters: { cut: 6 },
    until: 10,
    seconds: 7,
    title: "A short partition passes without a failover.",
    text: "Only the primary accepts writes. This partition ends after {cut} s, before the {patience} s failover timeout, so the east stays primary.",
    captions: { heal: "**The partition heals,** and the west catches up. Nothing is lost." },
  },
  why: {
    label: "Primary acts alone",
    title: "The vote didn’t stop the old primary.",
    text: "The east acknowledged writes for all {cut} s, and no other site received them. When the west’s data won, they were gone.",
  },
  fixes: [
    {
      side: "control",
      label: "A write needs two sites",
      title: "The east can’t acknowledge anything alone.",
      text: "The partition and the vote are the same, but the east’s users get errors instead of false promises.",
      price: "{refused:0} writes fail, and every write waits for a second site.",
      picture: { shades: {} },
      captions: {
        takeover: "**The other sites promote the west,** which can reach a second site.",
        heal: "**The partition heals.** No acknowledged write is lost.",
      },
    },
    {
      parameters: { patience: 45 },
      label: "Fail over after 45 s",
      title: "The partition ends before the failover starts.",
      text: "There’s only ever one primary, so its writes survive.",
      price: "{refused:0} writes fail in the west, and a longer partition still loses data.",
      captions: { heal: "**The partition heals,** and the west catches up." },
    },
  ],
};
