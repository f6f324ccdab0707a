import type { ClaimScene, LogPicture } from "@fieldbook/lab/internal";

const fixed = { contrast: ["Bad copies before repair: **3**.", "After: **0**."] } as const;

export const replicaRepairScene: ClaimScene<LogPicture> = {
  title: "Repair meets a flipped bit",
  setup: "A repair job compares the replicas of each record and copies the winner to all three.",
  result: "Across all 1,000 records, {spread:0}% of the damaged ones spread",
  sliders: [{ parameter: "damagedOnC", label: "Records damaged on C", from: 0, to: 30, step: 5 }],
  description: "Three replicas of ten records. A repair job moves from left to right and compares each column.",
  picture: {
    kind: "log",
    heading: "Each column is one customer’s usage, in GB.",
    rows: ["A", "B", "C"].map((name) => ({ label: `Replica ${name}`, size: 10 })),
    cellHeight: 30,
    gap: 32,
    states: {
      intact: { tone: "idle", label: "correct" },
      stale: { tone: "retry", label: "out of date" },
      corrupt: { tone: "bad", label: "corrupt" },
      repaired: { tone: "ok", label: "repaired" },
    },
    contrast: ["On a tie, repair copies the **larger** value.", "Bad copies before: **3**. After: **6**."],
  },
  clock: { unit: "step" },
  seed: 138,
  frequency: "These are the first ten of 1,000 records. About half of the damaged ones spread.",
  from: 0,
  until: 13,
  seconds: 20,
  captions: {
    start: "All three replicas agree.",
    fault: "B’s disk flips a bit in three records. **Their timestamps don’t change.**",
    spread: "The timestamps tie, so the larger value wins. **54 overwrites both good copies.**",
    repaired: "This flip made the value smaller, so the good copies win by luck.",
    end: "All three replicas agree again, and **two records are wrong everywhere**.",
  },
  liveCaptions: {
    fault: "Bits flip on disk. **The timestamps don’t change.**",
    spread: "The timestamps tie, and **a corrupt value overwrites the other copies**.",
    repaired: "**The good value wins.**",
  },
  // The next step repairs a record that isn't drawn.
  liveSpan: { until: 12.9 },
  explanations: [
    {
      when: { rule: "checksum" },
      title: "A damaged copy can’t win.",
      text: "Even if B and C are both damaged, only A’s copy passes its checksum.",
    },
    {
      when: { rule: "vote" },
      title: "A vote only works while two copies are good.",
      text: "Some of the 1,000 records are damaged on both B and C. Their one good copy has no majority, so it can be overwritten.",
    },
    {
      title: "The larger value wins, right or wrong.",
      text: "About half of all flips make a value larger. Damage on a second replica gives repair more bad values to spread.",
    },
  ],
  watch: {
    parameters: { fault: "missed" },
    from: 1,
    seconds: 10,
    title: "Repair copies the newest value to every replica.",
    text: "Replica B missed three writes. The repair job compares timestamps and brings it up to date.",
    picture: { contrast: ["Stale copies before repair: **3**.", "After: **0**."] },
    captions: {
      start: "",
      fault: "B has older values for three customers.",
      repaired: "The newer timestamp wins, and B catches up.",
      end: "All three replicas agree.",
    },
  },
  why: {
    label: "Newest wins",
    title: "A corrupt value is just as new as a good one.",
    text: "Repair has to break the tie the same way on every replica, so it picks the larger value. It never asks which one is right.",
    captions: { start: "The repair job is about to compare the replicas." },
  },
  fixes: [
    {
      side: "control",
      label: "Verify checksums",
      title: "A damaged copy can’t win.",
      text: "Repair ignores any value that fails its checksum. One good replica is enough.",
      price: "Each record needs a few more bytes, and every path that copies it has to verify them.",
      picture: fixed,
      captions: { repaired: "**54 fails its checksum,** so B gets the good value.", end: "Every record is correct." },
    },
    {
      parameters: { rule: "vote" },
      label: "Vote on ties",
      title: "Two good copies outvote one bad one.",
      text: "When timestamps tie, repair keeps the value that most replicas have.",
      price: "It needs all three replicas, and it fails if the flipped bit makes a timestamp newer.",
      picture: fixed,
      captions: { repaired: "**Two replicas say 22,** so B gets the good value.", end: "Every record is correct." },
    },
  ],
};
