import type { ClaimScene, TimelinePicture } from "@fieldbook/lab/internal";

export const lateWriteScene: ClaimScene<TimelinePicture> = {
  title: "A write outlives its lease",
  setup:
    "Two workers each take the lock, read a counter, add one, and write. Only one holds the lock at a time, for {term} ms at most.",
  result: "The counter is #counter, and the number of acknowledged increments is #acknowledged",
  sliders: [{ parameter: "term", label: "The lease lasts", from: 60, to: 480, step: 20 }],
  description: "Two workers take turns holding a lock, and each reads and writes a counter in storage.",
  picture: {
    kind: "timeline",
    axis: 296,
    lanes: [
      { id: "A", label: "Worker A", y: 52 },
      { id: "storage", label: "Storage", y: 168, shape: "values" },
      { id: "B", label: "Worker B", y: 252 },
      { id: "A-acks", y: 76, height: 0 },
      { id: "B-acks", y: 277, height: 0 },
    ],
    shades: { expired: "A’s lease is over, but its write is still in flight|Lease over, write still in flight" },
    tally: [
      { of: "acknowledged", label: "Increments acknowledged" },
      { of: "counter", label: "Counter" },
    ],
  },
  clock: { unit: "ms" },
  seed: 90,
  frequency: "25 of seeds 1 to 100 lose an increment.",
  from: -4,
  until: 218,
  captions: {
    start: "The counter starts at 0. A gets the lock for up to {term} ms.",
    expired: "**A’s lease expires,** so the lock is free. Its write is still in the network.",
    "write-1": "The write lands while its sender holds the lock. **The counter is 1.**",
    "write-2": "B takes the lock, reads 1, and writes 2. **The counter is 2.**",
    overwrite: "**A’s write finally lands** and replaces 2 with 1. Storage can’t see the lock.",
    rejected: "**Storage rejects A’s write:** it carries token 1, and storage has already seen token 3.",
    wait: "**B asks for the lock and has to wait.** A’s lease hasn’t expired.",
  },
  liveCaptions: {
    expired: "**A lease ends,** so the lock is free.",
    overwrite: "**A late write lands** and replaces a newer one.",
    rejected: "**Storage rejects a write** with an old token.",
    wait: "**A worker asks for the lock and has to wait.**",
  },
  explanations: [
    {
      when: { "#counter": ["#acknowledged"], mistake: "none" },
      title: "No acknowledged increment is lost.",
      text: "Storage rejects a write if it has seen a newer token, so safety doesn’t depend on how long the lease lasts.",
    },
    {
      when: { "#counter": ["#acknowledged"] },
      title: "This time, A’s write erases nothing.",
      text: "B found the lock taken and is still waiting when the write lands. That’s only timing: storage can’t see the lock.",
    },
    {
      title: "A’s late write erases B’s work.",
      text: "The {term} ms lease ended while the write was in flight. The lock controls who sends a write, not when it arrives.",
    },
  ],
  watch: {
    seed: 22_214,
    title: "Take the lock, read, add one, write.",
    text: "Two workers share a counter. The lock service is perfect: only one of them holds the lock at a time, for {term} ms at most.",
    captions: { end: "**Three increments, and the counter is 3.** Each write landed while its worker held the lock." },
  },
  why: {
    label: "Lock only",
    result: "2 increments lost",
    title: "The lease ended, but the write was already on its way.",
    text: "The lock controls who sends a write, not when it arrives. A’s lands last and erases both of B’s.",
  },
  fixes: [
    {
      side: "control",
      label: "Fencing tokens",
      result: "Nothing lost",
      title: "Storage rejects the old write.",
      text: "Each grant gets a higher number, and storage rejects any number older than one it has seen.",
      price: "Storage has to check every token, and A’s work is wasted.",
    },
    {
      parameters: { term: 480 },
      label: "480 ms lease",
      result: "B has to wait",
      title: "A longer lease covers this delay.",
      text: "The write lands while A still holds the lock.",
      price: "B waits, a crash stalls everyone for 480 ms, and a longer delay would still get through.",
    },
  ],
};
