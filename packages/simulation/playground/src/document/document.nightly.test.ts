import { describe, expect, it } from "vitest";
import { recordExperiment } from "../experiment/record-experiment.ts";
import { listCallSites } from "../topology.ts";
import { parseGraph } from "./graph-document.ts";
import { listParts, setField } from "./parts.ts";
import { computeAdjustableLoad, removePart, rename, setLoad } from "./restructure.ts";
import { sketch } from "./sketch.ts";

const draw = (line: string, text = ""): string => sketch(text, line).text;
const toGraph = (text: string) => parseGraph(text)!;
const listCalls = (text: string): string[] =>
  listCallSites(toGraph(text)).map(({ from, call }) => `${from}>${call.cache === undefined ? "" : "cache>"}${call.to}`);
const listFields = (text: string, id: string) => listParts(text, toGraph(text)).find((part) => part.id === id)!.fields;
const getField = (text: string, id: string, label: string) =>
  listFields(text, id).find((candidate) => candidate.label === label)!;
const set = (text: string, id: string, label: string, input: string | boolean): string =>
  setField(text, toGraph(text), getField(text, id, label).id, input);

const handwritten = `# Our shop
name: db
duration: 1 min
sources:
  users: { arrivals: poisson 30/s, calls: { to: web, request: buy } }
  admins: { arrivals: constant 10/s, calls: web }
services:
  web:
    instances: 2 # one per rack
    concurrency: 4
    steps:
      - work: 2 ms
      - parallel: [db, search]
    requests:
      buy: [{ work: exponential 3 ms }, { call: db }, { fan-out: db, count: 2 }]
  db: { instances: 1, concurrency: 4, queue: 10, steps: [{ kind: work, time: 1 ms }] }
  search: { instances: 1, concurrency: 4, steps: [{ work: 1 ms }] }
incidents:
  - { slow: search, factor: 2, at: 10 s, for: 10 s, description: search }
`;

describe("the sketch line", () => {
  it.each([
    [
      "users > gateway > cache > postgres, gateway > search",
      ["users>gateway", "gateway>cache", "gateway>cache>postgres", "gateway>search"],
    ],
    ["Order Service -> db; order service → redis", ["users>Order-Service", "Order-Service>db", "Order-Service>redis"]],
    ["web > db, search, mail", ["users>web", "web>db", "web>search", "web>mail"]],
    ["cdn > web", ["users>cache>web"]],
    ["users > web, users > api, users > api", ["users>web", "users-2>api"]],
    ["web > db, web > cache > db", ["users>web", "web>cache", "web>cache>db"]],
    ["web > local cache > db", ["users>web", "web>cache>db"]],
  ])("draws %s", (line, expected) => {
    expect(listCalls(draw(line))).toEqual(expected);
  });

  it.each([
    ["a > b > a", /cycle|circle/],
    ["a > b (fast)", /parentheses/],
    ["a > b x3 (2 shards)", /multiple of 2/],
    ["a > a", /itself/],
    ["a > b x0", /instances/],
    ["a >", /missing a name/],
    ["users", /Name the service/],
    ["users > a > users", /only sends/],
    ["a > [b]", /valid name/],
    ["a > constructor", /reserved/],
  ])("rejects %s", (line, message) => {
    expect(() => draw(line)).toThrow(message);
  });

  it("adds a call to every request type and keeps comments", () => {
    const text = draw("web > mail", handwritten);
    expect(listCalls(text).filter((call) => call === "web>mail")).toHaveLength(2);
    expect(text).toContain("# one per rack");
  });

  it("reads instance counts, and doesn't mark them as guesses", () => {
    const text = draw("web > ex2 ×7", draw("nginx x3 > web X 25 > ex2"));
    expect(Object.entries(toGraph(text).services).map(([name, { instances }]) => [name, instances])).toEqual([
      ["nginx", 3],
      ["web", 25],
      ["ex2", 7],
    ]);
    expect(text).not.toMatch(/instances.*guessed/);
    expect(sketch("", "cdn x6 > web").notes.join()).toContain("instance count was ignored");
  });

  it("says when an unknown caller adds traffic", () => {
    expect(sketch(draw("web > db"), "wbe > search").notes.join()).toContain("a new source, users-2");
  });

  it("doesn't make producers wait for a queue's consumers", () => {
    const { verdict, outcome } = recordExperiment(toGraph(draw("api > kafka > worker")), ["unresponsive:worker"]);
    expect(verdict.headline).toBe("Requests succeed, but worker falls behind.");
    expect(outcome.backlog!.peakLagSeconds).toBe(31);
  });

  it("reads roles, shards, and health checks in parentheses", () => {
    const line =
      "web (health check 10s) > hot (local cache) > ledger x4 (database, 2 shards), web > events (queue) > mail";
    expect(toGraph(draw("events > audit", draw(line))).services).toMatchObject({
      web: { healthCheck: { unhealthyAfter: 10_000_000 }, steps: [{}, { call: { cache: { perInstance: true } } }, {}] },
      ledger: { instances: 4, shards: 2, database: true },
      events: { steps: [{}, { call: { async: true } }, { call: { async: true } }] },
    });
  });

  it.each([
    draw("users > gateway > orders > cache > postgres"),
    draw("users > web"),
    draw("web x5 > local cache > db, web > kafka > jobs > db"),
    set(draw("web > db"), "users", "Requests per second", "250"),
  ])("runs the bottleneck near its target utilization (%#)", (text) => {
    const { run } = recordExperiment(toGraph(text), []);
    const means = Object.values(run.services).map(
      ({ use }) => use.utilisation.subarray(60, 160).reduce((sum, value) => sum + value) / 100,
    );
    expect(Math.abs(Math.max(...means) - 0.6)).toBeLessThan(0.07);
  });

  it("guesses enough capacity for twelve services", () => {
    const line = Array.from({ length: 12 }, (_, index) => `s${index}`).join(" > ");
    expect(recordExperiment(toGraph(draw(line)), []).verdict.kind).toBe("healthy");
  });

  it("gives the same graph for one line as for several", () => {
    let state = 7;
    const random = (bound: number): number => (state = (state * 48_271) % 2_147_483_647) % bound;
    for (let round = 0; round < 10; round += 1) {
      const chains = Array.from({ length: 5 }, () => {
        const to = 1 + random(5);
        return `s${random(to)} > ${random(3) === 0 ? "cache > " : ""}s${to}`;
      });
      expect(toGraph(chains.reduce((text, chain) => draw(chain, text), ""))).toEqual(toGraph(draw(chains.join(","))));
    }
  });
});

describe("fields", () => {
  it("marks a number as a guess until it's entered", () => {
    const listGuesses = (text: string) =>
      listFields(text, "web").flatMap(({ label, isGuess }) => (isGuess ? [label] : []));
    const text = draw("users > web");
    expect(listGuesses(text)).toHaveLength(4);
    expect(listGuesses(set(set(text, "web", "Instances", "2"), "web", "Processing time, p50 (ms)", "80"))).toEqual([
      "Workers per instance",
    ]);
  });

  it.each([handwritten, draw("users > web > cache > db")])("reads back every value that's set (%#)", (text) => {
    for (const { id, fields: partFields } of listParts(text, toGraph(text))) {
      for (const { label, value } of partFields) {
        const next = typeof value === "boolean" ? !value : 90;
        expect(getField(set(text, id, label, next === 90 ? "90" : next), id, label).value, label).toBe(next);
      }
    }
  });

  it("scales a list of measured times to a new mean", () => {
    const text = draw("users > web").replace(/log-normal.*/, "empirical 1 ms, 9 ms");
    expect(set(text, "web", "Processing time, mean (ms)", "10")).toContain("empirical 2 ms, 18 ms");
  });

  it("keeps the p99 when the p50 changes, unless the p50 would pass it", () => {
    const p50 = "Processing time, p50 (ms)";
    const p99 = "Processing time, p99 (ms)";
    const text = set(draw("users > web"), "web", p99, "200");
    expect(getField(set(text, "web", p50, "50"), "web", p99).value).toBe(200);
    expect(getField(set(text, "web", p50, "300"), "web", p99).value).toBe(3_000);
  });

  it("clears an optional value and accepts thousands separators", () => {
    expect(
      toGraph(set(handwritten, "db", "Queue limit per instance", "")).services["db"]!.queue?.bound,
    ).toBeUndefined();
    expect(toGraph(set(handwritten, "db", "Instances", "1,000")).services["db"]!.instances).toBe(1_000);
  });

  it.each(["2.5", "0", "-1", "", "2,5", "many"])('rejects "%s" instances', (input) => {
    expect(() => set(handwritten, "web", "Instances", input)).toThrow(/number|integer/);
  });
});

describe("restructuring", () => {
  it("renames references but not prose", () => {
    const once = rename(handwritten, toGraph(handwritten), "db", "store");
    const renamed = toGraph(rename(once, toGraph(once), "search", "index"));
    expect(Object.keys(renamed.services)).toEqual(["web", "store", "index"]);
    expect(renamed).toMatchObject({ name: "db", incidents: [{ service: "index", description: "search" }] });
    expect(() => rename(handwritten, toGraph(handwritten), "db", "users")).toThrow("already taken");
  });

  it("removes a service with the calls to it, a call, or a source", () => {
    const without = (id: string): string[] => listCalls(removePart(handwritten, toGraph(handwritten), id));
    expect(without("db")).toEqual(["users>web", "admins>web", "web>search"]);
    expect(without("services.web.requests.buy[1].call")).toHaveLength(listCalls(handwritten).length - 1);
    expect(without("admins")).not.toContain("admins>web");
    expect(() => without("web")).toThrow("no traffic");
  });

  it("renames and removes a cache server", () => {
    const text = draw("web > redis > db");
    expect(listCalls(rename(text, toGraph(text), "redis", "hot"))).toContain("web>hot");
    expect(listCalls(removePart(text, toGraph(text), "redis"))).toEqual(["users>web", "web>db"]);
  });

  it("scales sources in proportion", () => {
    const scaled = toGraph(setLoad(handwritten, toGraph(handwritten), 400));
    expect(computeAdjustableLoad(scaled)).toBe(400);
    expect(scaled.sources["admins"]!.arrivals).toEqual({ kind: "constant", rate: 100 });
  });
});
