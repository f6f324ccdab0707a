import type { Debrief, Move, Player, Scores } from "./index.ts";

/** A small shop that's down from 3:02 until its disk is cleared. */
export const shopDrillYaml = `drill: The shop is down.
graph:
  sources: { people: { arrivals: poisson 5/s, calls: { to: shop, timeout: 1 s } } }
  services: { shop: { instances: 2, concurrency: 2, steps: [{ work: 20 ms }] } }
customers: people
pagedAt: 4 min
ends: 12 min
faults:
  fault: { errors: shop, share: 100 %, at: 2 min, for: 30 min, description: a full disk }
returns: true
changes: [{ at: "2:00", what: new images, who: Ines }]
looks:
  mara: { name: Call Mara, comesAfter: 2 min, text: The disk is full. }
actions:
  clean: { name: Clean up the disk, done: Cleaned up the disk, means: Deletes old logs., takes: 2 min, does: [{ end: fault, after: 1 min }], because: The disk was full. }
  add: { name: Add a server, done: Added a server, means: Brings the total to three., takes: 1 min, does: [{ add-instances: shop, instances: 1 }], because: It shares the disk. }
question:
  text: What kept the shop down?
  answers: [{ text: A full disk, correct: true, reply: Right. }, { text: The images, reply: "No, they were fine." }]
story: The disk was full.
whyTonight: Logs had been piling up for a month.
clue: { look: services, description: Every request is failing. }
leavesOut: Disks fill slowly.
chapter: operate/on-call-incidents
`;

/** Plays moves that end in the debrief and runs all of its replays. */
export function playAndScore({ play, score }: Player, moves: readonly Move[]): Debrief & Scores {
  for (;;) {
    const scores = score(moves);
    if (scores !== undefined) return { ...play(moves).debrief!, ...scores };
  }
}
