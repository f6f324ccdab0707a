import type { ClaimScene, ClusterPicture } from "@fieldbook/lab/internal";

/** Fewer clients and operations than the claim has, so that the trail shows everything that matters. */
const shortRun = { clients: 2, operations: 2 };

export const quorumReadScene: ClaimScene<ClusterPicture> = {
  title: "Two reads during one write",
  setup: "Three replicas hold one value, and nothing fails. A write waits for {write} of them, and a read for {read}.",
  result: "Reads take {readLatency:0} ms on average",
  sliders: [
    { parameter: "read", label: "A read waits for", from: 1, to: 3, step: 1, unit: " of 3" },
    { parameter: "write", label: "A write waits for", from: 1, to: 3, step: 1, unit: " of 3" },
  ],
  description: "Three replicas hold one value. Below them, each read and write shows what it found or stored on each.",
  picture: {
    kind: "cluster",
    nodes: [1, 2, 3].map((number) => ({ id: `n${number}`, label: `Replica ${number}` })),
    rows: 3,
    trail: "What each client stored or found on each replica",
    tally: [
      { of: "first-read", label: "First read" },
      { of: "later-read", label: "Next read" },
    ],
  },
  clock: { unit: "ms" },
  seed: 2_980,
  frequency: "This short run was chosen. With three clients and ten operations each, 41 of seeds 1 to 1,000 go wrong.",
  from: 0,
  until: 36,
  liveSpan: { until: 82 },
  captions: {
    start: "Client A is replacing the old value, v0, with v1. Meanwhile, client B reads twice.",
    stored: "**Replica 1 has v1.** The other two copies are still in flight.",
    "first-read": "B hears from replicas 1 and 2 and takes the newer value. **It reads v1.**",
    "stale-read": "B reads again and hears from replicas 2 and 3. **Neither has v1 yet, so it gets v0.**",
  },
  liveCaptions: {
    stored: "**The first replica has v1.**",
    "first-read": "**The first read returns.**",
    "stale-read": "A later read **gets an older value**.",
  },
  explanations: [
    {
      when: { staleReads: [1] },
      title: "A read misses a write that has already completed.",
      text: "The write waited for {write} of three replicas and the read for {read}, so they didn’t have to share one.",
    },
    {
      when: { "#first-read": "v1", "#later-read": "v0" },
      title: "A later read returns an older value.",
      text: "The write is still in flight. The first read heard from a replica that had it, and the next one didn’t.",
    },
    {
      when: { read: 3 },
      title: "No read goes back in time.",
      text: "Each read hears from every replica, so it finds anything that an earlier read found. It also waits for the slowest one.",
    },
    {
      when: { readRepair: true, read: 2, write: [2] },
      title: "Each read passes on what it found.",
      text: "It writes the value back before it returns, so the next majority includes a replica that has it.",
    },
    {
      title: "This run’s reads happen to be in order.",
      text: "One run doesn’t show whether the settings are safe. With other delays, each read would hear from other replicas.",
    },
  ],
  watch: {
    seed: 44,
    parameters: { ...shortRun, clients: 1 },
    until: 53,
    title: "Write to two replicas, and read from two.",
    text: "Any two majorities share a replica, so a read always finds the last completed write.",
    picture: { tally: [] },
    captions: {
      start: "Every replica holds the old value, v0. Client A starts writing v1.",
      stored: "**One replica has v1,** but the write needs two.",
      acknowledged: "**Two of three have stored v1,** so the write is complete. A starts a read.",
      "first-read": "The read finds v0 on one replica and v1 on another. **It returns the newer one.**",
    },
  },
  why: {
    parameters: shortRun,
    label: "Quorum reads only",
    result: "v1, then v0",
    title: "The write has reached one replica, and a majority can miss it.",
    text: "The first read included replica 1, and the second didn’t. The two reads do overlap, but on replica 2, which still has the old value.",
  },
  fixes: [
    {
      side: "control",
      parameters: shortRun,
      until: 82,
      label: "Read repair",
      result: "v1, then v1",
      title: "A read stores what it found before it returns.",
      text: "The first read writes v1 back to a majority, so any two replicas now include one that has it.",
      captions: {
        "first-read": "B finds v1 and **copies it to replica 2** before returning.",
        "later-read": "**Every majority now has v1,** so the next read returns it too.",
      },
      price: "Every read takes a second round trip.",
    },
    {
      parameters: { ...shortRun, read: 3 },
      until: 66,
      label: "Read all three",
      result: "v1, then v1",
      title: "A read that waits for every replica can’t miss one.",
      text: "Whichever replica gave the first read v1 also responds to the second.",
      captions: {
        "first-read": "B waits for all three replicas and takes the newest value. **It reads v1.**",
        "later-read": "**The next read includes replica 1 again,** so it returns v1 too.",
      },
      price: "Reads wait for the slowest replica, and fail if any replica is down.",
    },
  ],
};
