import { keyedRandom } from "@fieldbook/kernel";
import { readServiceGraph } from "@fieldbook/load";
import { describe, expect, it } from "vitest";
import { recordExperiment } from "../experiment/record-experiment.ts";
import { runJob } from "./job.ts";
import { findWeakSpots, searchWeakSpots } from "./search.ts";

const buildGraph = (arrivals: string, call: string, service: string): string => `name: Test
duration: 1 min
sources:
  users: { arrivals: ${arrivals}, calls: { to: api, ${call} } } # the app
services:
  api: { ${service} }
`;

const retries = "timeout: 2 s, retry: { attempts: 3, backoff: fixed 10 ms }";
const api = "instances: 4, concurrency: 2, steps: [{ work: exponential 200 ms }]";
const storm = buildGraph("poisson 18/s", retries, `${api}, queue: 200`);

describe("the weak-spot search", () => {
  const report = findWeakSpots(storm);
  const spot = report.weakSpots[0]!;

  it("finds the limit, a retry storm, and its cause", () => {
    expect(report).toMatchObject({ status: "complete", capacity: { bottleneck: "api" } });
    // The service can handle at most 40 requests per second.
    expect(report.capacity!.limit).toSatisfy((limit: number) => limit > 20 && limit < 40);
    expect(spot).toMatchObject({ kind: "slow-recovery", service: "api" });
    expect(spot.cause).toContain("amplified by retries (users → api)");
  });

  it("reports the same outcome as a recorded experiment", () => {
    expect(recordExperiment(readServiceGraph(storm, "a.yaml"), [spot.faults[0]!.id]).outcome).toEqual(spot.outcome);
  });

  it("returns a fixed file that keeps its comments and has no weak spot", () => {
    const { text } = spot.fixes.find(({ fixedFaults }) => fixedFaults === spot.faults.length)!;
    expect(text).toContain("# the app");
    expect(findWeakSpots(text)).toMatchObject({ status: "complete", weakSpots: [] });
  });

  it("gives the same report when runs are copied to workers and finish out of order", () => {
    const search = searchWeakSpots(storm);
    let step = search.next();
    while (step.done !== true) {
      const jobs = JSON.parse(JSON.stringify(step.value.jobs)) as typeof step.value.jobs;
      step = search.next(jobs.toReversed().map(runJob).toReversed());
    }
    expect(step.value).toEqual(report);
  });

  it("keeps its findings when the budget runs out", () => {
    expect(findWeakSpots(storm, { maxEvents: 1_000 })).toMatchObject({ status: "out-of-budget", weakSpots: [] });
    const late = findWeakSpots(storm, { maxEvents: 0.8 * report.events });
    expect(late).toMatchObject({ status: "out-of-budget", weakSpots: [{ title: spot.title }] });
  });

  it.each([
    [buildGraph("poisson 80/s", "timeout: 2 s", api), "overloaded", "The bottleneck is api"],
    [buildGraph("poisson 10/s", "timeout: 50 ms", api), "overloaded", "Check the call users → api (timeout)"],
    [
      buildGraph("poisson 10/s, tenants: 9, unusualTenants: [{ tenant: 0, poison: true }]", retries, api),
      "overloaded",
      "poison",
    ],
    [buildGraph("poisson 1/min", "timeout: 2 s", api), "unsupported", "less than 1 request per second"],
    [buildGraph("job of 9 requests with 1 at a time from 1 s", "timeout: 2 s", api), "unsupported", "background jobs"],
  ])("doesn't pass a graph that it can't test (%#)", (text, status, reason) => {
    const result = findWeakSpots(text);
    expect(result.status).toBe(status);
    expect(`${result.summary} ${result.capacity?.detail ?? ""}`).toContain(reason);
  });

  it("adds caveats if it finds nothing", () => {
    const single = buildGraph("poisson 2/s", "timeout: 2 s", "instances: 1, concurrency: 4, steps: [{ work: 100 ms }]");
    const { summary, notes } = findWeakSpots(
      `${single}credentials: { tls: { lifetime: 1 h, renewAt: 99%, retryAfter: 5 min } }`,
    );
    expect(summary).toContain("no weak spots, but api is a single point of failure.");
    expect(summary).toContain("didn't test this graph's credential expiration");
    expect(notes.join()).toMatch(/headroom can hide weak spots.*doesn't check bad deploys/);
  });

  it("adds workers for a bulkhead if there are too few to split", () => {
    const steps = "[{ work: 50 ms }, { call: { to: ads, optional: true } }]";
    const web = buildGraph("poisson 8/s", "timeout: 2 s", `instances: 2, concurrency: 4, queue: 4, steps: ${steps}`);
    const { weakSpots } = findWeakSpots(
      `${web}  ads: { instances: 2, concurrency: 40, steps: [{ work: exponential 400 ms }] }`,
    );
    const effectiveFixes = weakSpots.flatMap(({ fixes }) => fixes).filter(({ fixedFaults }) => fixedFaults > 0);
    expect(effectiveFixes.map(({ title }) => title).join()).toMatch(
      /bulkhead with \d+ extra workers per instance \(api → ads\)/,
    );
  });

  it("shortens the queue that holds the backlog, even if it's in a caller", () => {
    const proxy = "instances: 2, concurrency: 4, steps: [{ work: 1 ms }, { call: db }]";
    const db = "  db: { instances: 2, concurrency: 2, steps: [{ work: exponential 200 ms }] }";
    const { weakSpots } = findWeakSpots(`${buildGraph("poisson 12/s", "timeout: 3 s", proxy)}${db}`);
    const slow = weakSpots.find(({ kind, service }) => kind === "slow-recovery" && service === "db")!;
    expect(slow.title).toContain("A backlog in api keeps db overloaded");
    expect(slow.fixes.map(({ title }) => title).join()).toContain("Limit the api queue");
  });

  it.each([1, 2, 3])("finishes with a readable report on random graph %i", (seed) => {
    const random = keyedRandom(seed);
    let draws = 0;
    const pick = (...choices: string[]): string => choices[random.below(choices.length, 0, (draws += 1))]!;
    const call = (): string =>
      pick(retries, "hedge: 1 s", "pool: 8", "balance: least-requests", "balance: consistent-hash 10", "timeout: 3 s");
    const pickSize = (): string =>
      `instances: ${pick("2", "3")}, concurrency: ${pick("4", "4, queue: 100", "4, queue: { order: lifo }", "processor-sharing")}`;
    const step = `{ ${pick("call", "count: 2, fan-out")}: { to: db, ${call()} } }`;
    const text = `${buildGraph("poisson 6/s", call(), `${pickSize()}, steps: [{ work: 50 ms }, ${step}]`)}  db: { ${pickSize()}, steps: [{ work: exponential 100 ms }] }`;
    const { status, capacity, weakSpots } = findWeakSpots(text);
    expect(["complete", "overloaded"]).toContain(status);
    const fixes = weakSpots.flatMap((weakSpot) => weakSpot.fixes);
    const sentences = [
      capacity!.detail,
      ...[...weakSpots, ...fixes].flatMap((item) => Object.values(item).filter((value) => typeof value === "string")),
    ];
    expect(sentences.join("\n")).not.toMatch(/NaN|undefined|Infinity|∞/);
  });
});

it("is incomplete if the budget runs out after the declared timeline, while it checks the fixes", () => {
  const graph = buildGraph("poisson 15/s", retries, `${api}, queue: 40`);
  const text = `${graph}incidents: [{ errors: api, share: 100%, at: 10 s, for: 10 s }]\n`;
  const search = searchWeakSpots(text);
  let step = search.next();
  while (step.done !== true) {
    const { jobs, report } = step.value;
    step = search.next(jobs.map((job) => runJob(report.timeline === undefined ? job : { ...job, maxEvents: 0 })));
  }
  expect(step.value.timeline).toBeDefined();
  expect([step.value.status, step.value.isTimelineSkipped]).toEqual(["out-of-budget", undefined]);
});
