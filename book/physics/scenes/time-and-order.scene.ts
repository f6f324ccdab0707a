import type { ClaimScene, TimelinePicture } from "@fieldbook/lab/internal";

export const fastClockScene: ClaimScene<TimelinePicture> = {
  title: "The latest timestamp wins",
  setup: "Each server stamps its writes, and the database keeps the one with the latest timestamp.",
  result: "The database loses #lost of #acknowledged later writes",
  sliders: [{ parameter: "ahead", label: "Server 1's clock is ahead by", from: 0, to: 75, step: 5 }],
  description: "Servers write one setting to a database, which keeps the write with the latest timestamp.",
  picture: {
    kind: "timeline",
    axis: 280,
    lanes: [
      { id: "fast", label: "Server 1", y: 52, height: 4 },
      { id: "stored", label: "Database", y: 140, shape: "values" },
      { id: "others", label: "Other servers", y: 256, height: 4 },
    ],
    shades: { future: "Every accurate timestamp is less than {ahead} s|Accurate timestamps are under {ahead} s" },
    tally: [
      { of: "acknowledged", label: "Later writes acknowledged" },
      { of: "lost", label: "Lost" },
    ],
  },
  clock: { unit: "ms", show: "s" },
  from: -2_000,
  until: 64_000,
  captions: {
    start: "Each arrow is a write, labeled with its timestamp.",
    future: "**Server 1’s clock is {ahead} s fast,** so its write is stamped in the future.",
    lost: "**A newer write has an older timestamp.** The database acknowledges it and keeps the old value.",
    kept: "**Each write has a later timestamp,** so it replaces the one before.",
  },
  liveCaptions: {
    start: "Each arrow is a write, labeled with its timestamp.",
    lost: "**A newer write has an older timestamp.** The database acknowledges it and keeps the old value.",
    kept: "**A write with a later timestamp** replaces the stored one.",
  },
  explanations: [
    {
      when: { ahead: 0 },
      title: "The clocks agree, so the newest write wins.",
      text: "Timestamp order matches the order in which the writes happened.",
    },
    {
      when: { lost: 0 },
      title: "Each timestamp is later than any seen before.",
      text: "The other servers count up from server 1’s timestamp until their own clocks pass it.",
    },
    {
      when: { lost: 100 },
      title: "One write from the future beats them all.",
      text: "Every later write comes before the real time reaches {ahead} s, so it looks older than the stored one.",
    },
    {
      title: "Writes are lost until the real time catches up.",
      text: "For {ahead} s, every new write looks older than the stored one. Then the problem goes away, without a single error.",
    },
  ],
  watch: {
    parameters: { ahead: 0 },
    title: "The latest timestamp wins.",
    text: "Each server stamps its writes with its own clock. While the clocks agree, the database ends up with the newest write.",
  },
  why: {
    label: "Wall clock",
    title: "One write from the future beats them all.",
    text: "Until the real time reaches {ahead} s, every new write looks older than the stored one. Nobody gets an error.",
  },
  fixes: [
    {
      side: "control",
      label: "Hybrid clock",
      title: "Each timestamp is later than any seen before.",
      text: "The other servers have seen {ahead} s, so they stamp their writes {ahead} s + 1 ms, + 2 ms, and so on.",
      price: "Timestamps run ahead of real time, and only order writes that a server has heard about.",
      picture: { shades: {} },
    },
  ],
};
