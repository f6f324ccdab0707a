import { readServiceGraph } from "@fieldbook/load";
import { describe, expect, it } from "vitest";
import { listCallSites } from "../topology.ts";
import { applyEdits } from "./edit.ts";
import { removePart } from "./restructure.ts";

const text = `# A shop
name: Shop
duration: 1 min
sources:
  users: { arrivals: poisson 5/s, calls: web }
services:
  web:
    instances: 2 # one per rack
    concurrency: 4 # guessed
    steps:
      - call: db
      - call: &db { to: db, timeout: 1 s }
      - parallel: [db, *db]
      - fan-out: { <<: *db }
        count: 2
  db: { instances: 1, concurrency: 1, queue: 10, steps: [{ work: 1 ms }] }
`;

const read = (yaml: string) => readServiceGraph(yaml, "graph.yaml");

describe("applyEdits", () => {
  it.each(listCallSites(read(text)).map(({ path }) => path))("changes only %s, however it's written", (path) => {
    const edited = listCallSites(read(applyEdits(text, [[`${path}.timeout`, "7 ms"]])));
    const expected = listCallSites(read(text)).map((site) =>
      site.path === path ? { ...site, call: { ...site.call, timeout: 7_000 } } : site,
    );
    expect(edited).toEqual(expected);
  });

  it("expands a short form", () => {
    const { queue } = read(applyEdits(text, [["services.db.queue.order", "lifo"]])).services["db"]!;
    expect(queue).toEqual({ bound: 10, order: { kind: "lifo" } });
  });

  it("keeps comments, except the mark on a replaced guess", () => {
    const edited = applyEdits(text, [
      ["services.web.instances", 3],
      ["services.web.concurrency", 8],
    ]);
    expect(edited).toMatch(/^# A shop\n.*instances: 3 # one per rack\n +concurrency: 8\n/s);
  });
});

it("edits a one-of step, and gives a removed call's traffic to the others", () => {
  const routes = `name: Routes
duration: 1 min
sources: { users: { arrivals: poisson 5/s, calls: edge } }
services:
  edge: { instances: 1, concurrency: 1, steps: [{ one-of: [a, { to: b, share: 30% }] }] }
  a: &leaf { instances: 1, concurrency: 1, steps: [{ work: 1 ms }] }
  b: *leaf`;
  const edited = applyEdits(routes, [["services.edge.steps[0].calls[1].timeout", "1 s"]]);
  const removed = removePart(edited, readServiceGraph(edited, "a.yaml"), "a");
  expect(readServiceGraph(removed, "a.yaml").services["edge"]!.steps).toEqual([
    { kind: "one-of", calls: [{ to: "b", timeout: 1_000_000 }] },
  ]);
});
