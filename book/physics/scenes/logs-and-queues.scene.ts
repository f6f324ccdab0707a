import type { ClaimScene, LogPicture } from "@fieldbook/lab/internal";

const partitions = Array.from({ length: 8 }, (_, partition) => ({ label: `Partition ${partition}`, size: 40 }));

export const poisonMessageScene: ClaimScene<LogPicture> = {
  title: "One bad record in a topic",
  setup:
    "Records arrive on the right. Each consumer reads its partitions in order and moves a cursor, the offset, past each record it finishes.",
  result: "{done:0}% of the hour's records are processed",
  sliders: [
    { parameter: "pause", label: "Longest restart delay", from: 10, to: 600, step: 10 },
    { parameter: "noticed", label: "A crash is noticed after", from: 5, to: 120, step: 5 },
  ],
  picture: {
    kind: "log",
    heading: "The first 20 minutes. Each cell is 300 records.",
    rows: [{ label: "Consumers", size: 4 }, ...partitions],
    cellHeight: 14,
    gap: 3,
    states: {
      unwritten: { tone: "idle" },
      done: { tone: "ok", label: "processed" },
      waiting: { tone: "retry", label: "waiting" },
      bad: { tone: "bad", label: "bad record" },
    },
    contrast: ["Bad records: **1** in 288,000.", "Processed in an hour: **{done:0}%**."],
  },
  description: "Four consumers and eight partitions. A cursor in each partition shows how far its consumer has read.",
  clock: { unit: "s", show: "min" },
  from: 0,
  until: 1_200,
  seconds: 30,
  captions: {
    start: "Four consumers read two partitions each.",
    crash: "A bad record crashes consumer A. **Its healthy partition stops too.**",
    inherited: "Another consumer inherits partition 0 and **crashes on the same record**.",
    "all-down": "The restart delay doubles with each crash, so **consumers spend most of their time down**.",
    end: "Seven partitions have no bad record, and they’ve stalled too.",
  },
  liveCaptions: {
    start: "Four consumers read two partitions each.",
    crash: "**The bad record crashes a consumer.**",
    skipped: "The record is **dead-lettered**, and partition 0 moves again.",
  },
  explanations: [
    {
      when: { tries: [1] },
      title: "The offset moves past the bad record.",
      text: "It’s dead-lettered after {tries} crashes, so the delays only change how soon the consumers catch up.",
    },
    {
      when: { pause: [0, "noticed"], done: [70] },
      title: "The crashed consumer is back before the group notices.",
      text: "It keeps partition 0 and crashes again, so the other consumers are spared. But the bad record still blocks its partition.",
    },
    {
      when: { done: [25], noticed: [50] },
      title: "Slow detection keeps the bad record from spreading as fast.",
      text: "Partition 0 stays with a dead consumer for up to {noticed} s, and the others can work until it’s reassigned. Failover is what spreads this failure.",
    },
    {
      when: { done: [25] },
      title: "Consumers restart soon enough to get some work done.",
      text: "The bad record keeps crashing them, but each is back in about {pause} s at most. Partition 0 never moves.",
    },
    {
      title: "The bad record crashes consumers faster than they restart.",
      text: "It’s handed on {noticed} s after each crash, and a restart takes up to {pause} s. The healthy partitions rarely have a live consumer.",
    },
  ],
  watch: {
    title: "Consumers share a topic’s partitions.",
    text: "Records arrive on the right. Each consumer reads its partitions in order and moves a cursor, the offset, past each record it finishes.",
    until: 59,
    seconds: 5,
    picture: { contrast: ["Every consumer is keeping up.", ""] },
    captions: { end: "" },
  },
  why: {
    title: "The bad record is handed to every consumer in turn.",
    text: "A crash doesn’t move the offset, so the next owner of partition 0 reads the same record. Each crash also stops that consumer’s other partitions.",
    picture: {
      rows: [
        { label: "Consumers: each inherits partition 0", size: 4 },
        { label: "Partition 0: retries a bad record", size: 40 },
        ...partitions.slice(1),
      ],
      contrast: ["**One** bad record crashes every consumer in turn.", "Processed in an hour: **{done:0}%**."],
    },
    label: "Retry forever",
  },
  fixes: [
    {
      side: "control",
      label: "Dead-letter after 3 tries",
      title: "The offset moves past the bad record.",
      text: "After {tries} crashes, the record goes to a dead-letter queue, and the consumers catch up.",
      price: "Someone has to handle the dead-lettered record, and later records are processed before it.",
      captions: {
        inherited: "",
        skipped: "The record is **dead-lettered**, and partition 0 moves again.",
        end: "Every partition has caught up.",
      },
    },
  ],
};
