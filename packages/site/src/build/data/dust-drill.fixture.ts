/** A minimal drill file, for tests of an edition's own drills. */
export const dustDrill = `drill: The shop & the bank are down.
graph:
  sources: { people: { arrivals: poisson 1/s, calls: shop } }
  services: { shop: { instances: 1, concurrency: 1, steps: [{ work: 1 ms }] } }
customers: people
pagedAt: 1 min
ends: 3 min
changes: []
actions: { wait: { name: Hope, done: Hoped, means: It may help., takes: 1 min, does: [], because: It did not. } }
question: { text: Why?, answers: [{ text: Dust, correct: true, reply: Right. }, { text: Rain, reply: No. }] }
story: There was dust.
whyTonight: It collected.
clue: { look: services, description: All fails. }
leavesOut: Rain.
chapter: operate/dust
`;
