import type { Incident } from "@fieldbook/content/browser";
import { readServiceGraph, simulateGraph } from "@fieldbook/load";
import { countRequests } from "@fieldbook/playground";
import { expect, it } from "vitest";
import { buildPlayback, findFirstFrame, summarize } from "./incident-playback.ts";
import { runIncident } from "./incidents.ts";

const text = `name: Shop
duration: 1 min
sources:
  users: { arrivals: poisson 8/s, calls: { to: shop, timeout: 2 s, retry: { attempts: 3, backoff: fixed 100 ms } } }
services:
  shop: { instances: 1, concurrency: 1, queue: 500, steps: [{ work: exponential 100 ms }] }
incidents:
  - { traffic: users, factor: 3, at: 5 s, for: 20 s }
`;

const run = (fields: Partial<Incident>) =>
  runIncident({
    type: "incident",
    graph: { path: "shop.yaml", text },
    fault: undefined,
    fix: undefined,
    location: { path: "outage.md", line: 7 },
    children: [],
    ...fields,
  });

it("runs the graph's incident with and without a fix, given as edits or as a file", () => {
  const { original, fixed } = run({ fix: "services.shop.queue=3; services.shop.concurrency=2" });
  expect(summarize(original).detail).toContain("still failing when the run ends");
  expect(summarize(fixed!).detail).toMatch(/^None fail after \d+ s/);
  const file = { path: "fixed.yaml", text: text.replace("concurrency: 1, queue: 500", "concurrency: 2, queue: 3") };
  expect(summarize(run({ fix: file }).fixed!)).toEqual(summarize(fixed!));
});

const longOutage = `name: Sign-in
duration: 12 min
sources:
  devices: { arrivals: poisson 30/s, keys: { count: 50, skew: 0 }, calls: { to: gateway, timeout: 2 s } }
services:
  gateway:
    instances: 2
    concurrency: 32
    steps:
      - work: 2 ms
      - call: { to: auth, timeout: 300 ms, cache: { capacity: 100, timeToLive: 5 s, warm: 100%, staleIfError: 1 min } }
  auth: { instances: 1, concurrency: 16, steps: [{ work: 5 ms }] }
incidents:
  - { errors: auth, share: 100%, at: 1 min, for: 10 min }
`;

it.each(["", "warmUp: 11 min\n"])("counts the failures that a cache only postpones (%j)", (warmUp) => {
  const { original } = run({ graph: { path: "long.yaml", text: warmUp + longOutage } });
  expect(summarize(original).headline).toBe("With these numbers, 16,308 of 21,806 requests fail.");
  const { chart, frames } = buildPlayback(original, undefined);
  expect(chart.bands).toEqual([{ from: 60e6, to: 660e6 }]);
  expect([14, 15, 164, 165].map((index) => frames[index]!.map.nodes[2]!.flag)).toEqual([
    undefined,
    "fault",
    "fault",
    undefined,
  ]);
  expect(frames[90]!.note).toMatch(/^At 6 min: 0 requests per second succeed, and [23]\d\b/);
  expect(frames[90]!.map.edges[0]!.rate).toBeCloseTo(30, -1);
});

it.each([
  [undefined, 164],
  ["incident:2", 20],
])("runs all incidents together, as fieldbook simulate does, with fault=%s", (fault, frame) => {
  const both = `${longOutage}  - { cache-flush: auth, at: 80 s }\n`;
  const runs = run({ graph: { path: "both.yaml", text: both }, fault });
  expect(countRequests(runs.original.run)).toEqual(
    countRequests(simulateGraph(readServiceGraph(both, "both.yaml"), 1)),
  );
  expect(findFirstFrame(runs)).toBe(frame);
});

it("runs a standard fault for 30 s, without the declared incidents", () => {
  const { original } = run({ graph: { path: "long.yaml", text: longOutage }, fault: "slow:auth" });
  expect(countRequests(original.run).failed).toBe(0);
  expect(buildPlayback(original, undefined).chart.bands).toEqual([{ from: 10e6, to: 40e6 }]);
});

it.each<[Partial<Incident>, RegExp]>([
  [{ fault: "slow:shp" }, /no fault "slow:shp".*slow:shop/],
  [{ fault: "incident:2" }, /one of: incident:1, traffic/],
  [{ graph: { path: "shop.yaml", text: text.replace("8/s", "90000/s") } }, /too costly.*no verdict/],
  [{ fix: "duration=30 s" }, /changes the incident itself/],
  [{ fix: { path: "fixed.yaml", text: text.replace("for: 20 s", "for: 2 s") } }, /changes the incident itself/],
  [{ graph: { path: "shop.yaml", text: text.replace("to: shop", "to: shp") } }, /shop\.yaml:4/],
  [{ fix: { path: "fixed.yaml", text: text.replace("factor: 3", "factor: 1.1") } }, /changes the incident itself/],
])("reports a mistake at the directive's line (%#)", (fields, message) => {
  expect(() => run(fields)).toThrow(new RegExp(`^outage\\.md:7: .*${message.source}`, "s"));
});
