drill: The shop is down.
graph:
  name: Shop
  duration: 1 min
  sources: { people: { arrivals: poisson 3/s, calls: shop } }
  services: { shop: { instances: 1, concurrency: 4, steps: [{ work: 10 ms }] } }
customers: people
evening: 3
rings: 2 min
ends: 12 min
faults:
  dust: { errors: shop, share: 100 %, at: 1 min, for: 1 h, says: dust in the fan }
looks:
  mara: { name: Call Mara, says: The fan is loud. }
actions:
  clean: { name: Clean, done: Cleaned, means: It may help., takes: 1 min, does: [{ end: dust }], because: It's dust. }
  move: { name: Move, done: Moved, means: It may help., takes: 1 min, does: [{ end: dust, after: 1 min }], because: No dust there. }
  pray: { name: Pray, done: Prayed, means: It may help., takes: 1 min, does: [{ slow: shop, factor: 2, says: a prayer }], because: It doesn't. }
question: { asks: Why?, answers: [{ says: Dust, right: true, reply: Right. }, { says: Rain, reply: No. }] }
clue: { look: services, says: Everything is failing. }
after: { incident: The dust of 2020, says: A fan stopped., url: "https://example.com/dust" }
