import { keyedRandom } from "@fieldbook/kernel";
import { readServiceGraph } from "@fieldbook/load";
import { describe, expect, it } from "vitest";
import { listCallSites } from "../topology.ts";
import { importGraph } from "./import-graph.ts";
import type { Flat, Tree } from "./traces.fixture.ts";
import { buildResource, flatten, repeat, span, toJaeger, toOtlp } from "./traces.fixture.ts";

function load(trees: readonly Tree[]) {
  const imported = importGraph(toOtlp(flatten(trees)), "traces.json");
  const graph = readServiceGraph(imported.text, "graph.yaml");
  return { ...imported, graph, calls: listCallSites(graph).map(({ from, call }) => `${from} > ${call.to}`) };
}

const query: Tree = { ...span("orders", 45, 55), kind: "client", tags: { "db.system": "postgresql" } };
const checkout = span("web", 0, 100, span("stock", 10, 30), span("prices", 10, 40), span("orders", 40, 60, query));

describe("importing traces", () => {
  it("measures self time, parallel calls, and untraced databases", () => {
    const { graph, calls } = load(repeat(20, checkout));
    expect(calls).toEqual(["users > web", "web > stock", "web > prices", "web > orders", "orders > postgresql"]);
    expect(graph.services["web"]!.steps).toMatchObject([
      { kind: "work", time: { kind: "constant", value: 50_000 } },
      { kind: "parallel" },
      { kind: "call" },
    ]);
  });

  it("measures call ratios, fan-outs, and repeated calls", () => {
    const shards = repeat(3, span("index", 1, 9));
    const twice = [span("auth", 10, 12), span("auth", 12, 14)];
    const typical = span("web", 0, 30, ...shards, ...twice);
    const { graph } = load([...repeat(3, typical), span("web", 0, 30, ...shards, ...twice, span("ads", 20, 25))]);
    expect(graph.services["web"]!.steps.slice(1)).toMatchObject([
      { kind: "fan-out", count: 3, call: { to: "index" } },
      { kind: "call", call: { to: "auth" } },
      { kind: "call", call: { to: "auth" } },
      { kind: "call", call: { to: "ads", share: 0.25 } },
    ]);
  });

  it("writes calls that never occur together as a choice", () => {
    const via = (...backends: string[]): Tree =>
      span(
        "proxy",
        0,
        30,
        span("auth", 1, 3),
        ...backends.map((name, index) => span(name, 5 + 5 * index, 9 + 5 * index)),
      );
    const { graph } = load([...repeat(6, via("shop")), ...repeat(2, via("blog")), via("blog", "blog"), via()]);
    expect(graph.services["proxy"]!.steps.slice(1)).toMatchObject([
      { call: { to: "auth" } },
      { kind: "one-of", calls: [{ to: "shop" }, { to: "blog", share: 0.3 }], skip: 0.1 },
      { call: { to: "blog", share: 0.1 } },
    ]);
  });

  it("reads a Collector file that starts with metrics", () => {
    const metrics = JSON.stringify({ resourceMetrics: [{ scopeMetrics: [] }] });
    const { text } = importGraph(`${metrics}\n${toOtlp(flatten([span("shop", 0, 9, span("stock", 1, 5))]))}`, "a");
    expect(text).toContain("to: stock");
    expect(text).toContain("2 records: 1 with spans, 1 with metrics, logs, or other data.");
  });

  it("keeps operations separate if they call different services", () => {
    const items = [7, 8, 9].map((id) => ({ ...span("web", 0, 9, span("catalog", 1, 5)), name: `GET /items/${id}` }));
    const { graph } = load([...items, { ...checkout, name: "POST /pay" }]);
    expect(Object.keys(graph.services["web"]!.requests!)).toEqual(["GET-items-7", "POST-pay"]);
    const [browse, pay] = Object.values(graph.sources).map(({ arrivals }) => ("rate" in arrivals ? arrivals.rate : 0));
    expect(pay! / (browse! + pay!)).toBeCloseTo(0.25, 1);
  });

  it("corrects for clock skew between hosts", () => {
    const client: Tree = { ...span("web", 10, 30, span("api", 5_000, 5_020)), kind: "client" };
    const { graph } = load(repeat(20, span("web", 0, 40, client)));
    expect(graph.services["web"]!.steps[0]).toMatchObject({ time: { value: 20_000 } });
  });

  it("says what it left out", () => {
    const consumer: Tree = { ...span("mailer", 5, 900), kind: "consumer" };
    const queries = Array.from({ length: 100 }, (_, index) => span("db", 10 + index, 11 + index));
    const { omitted, calls } = load([span("web", 0, 200, span("api", 1, 8, span("web", 2, 3)), consumer, ...queries)]);
    expect(calls).toEqual(["users > web", "web > api", "web > db"]);
    expect(omitted.join("\n")).toMatch(/Asynchronous.*mailer.*\n.*cycle.*api → web.*\n.*repeated calls.*db/);
  });

  it("uses the earliest span if the root wasn't exported", () => {
    const spans = flatten([span("balancer", 0, 101, checkout)]).slice(1);
    expect(importGraph(toOtlp(spans), "a").text).toBe(importGraph(toOtlp(flatten([checkout])), "a").text);
  });

  it("keeps awkward names valid and distinct", () => {
    const names = ["a.b", "a/b", "9", "constructor", "users", "支付", "x\nsources: 1"];
    const { graph } = load([span("web", 0, 20, ...names.map((name, index) => span(name, index, index + 1)))]);
    expect(Object.keys(graph.services)).toHaveLength(names.length + 1);
    expect(Object.keys(graph.sources)).toEqual(["users-2"]);
  });

  it("fails clearly without a usable span, or past its limits", () => {
    expect(() => load([span("web", 5, 1)])).toThrow("no usable trace. 1 span: 1 without");
    const many = Array.from({ length: 201 }, (_, index) => span(`s${index}`, 0, 1));
    expect(() => load(many)).toThrow("201 services; the limit is 200");
    const deep = Array.from({ length: 600 }).reduce<Tree>((child) => span("a", 0, 1, child), span("a", 0, 1));
    expect(() => load([deep])).toThrow("500 spans deep");
  });

  it("builds the same valid graph from random traces in every export format", () => {
    for (let seed = 0; seed < 20; seed += 1) {
      const random = keyedRandom(seed);
      let draws = 0;
      const randomBelow = (limit: number): number => random.below(limit, 0, (draws += 1));
      const grow = (depth: number): Tree => {
        const from = randomBelow(100);
        const children = Array.from({ length: randomBelow(4 - depth) }, () => grow(depth + 1));
        return {
          ...span(`s${randomBelow(5)}`, from, from + randomBelow(100), ...children),
          name: `op${randomBelow(3)}`,
        };
      };
      const spans = flatten(Array.from({ length: 10 }, () => grow(0)));
      const { text } = importGraph(toOtlp(spans), "a");
      const lines = [...spans.toReversed(), spans[0]!].map((item) => toOtlp([item]));
      const tempo = JSON.stringify({ batches: spans.map(buildResource) }, undefined, 2);
      for (const variant of [toJaeger(spans), `${lines.join("\r\n")}\r\n`, tempo]) {
        expect(importGraph(variant, "a").text.replace(/^# \d+ spans.*/m, "")).toBe(text.replace(/^# \d+ spans.*/m, ""));
      }
    }
  });
});

const client = (service: string, tags: Tree["tags"], name = "call"): Tree => ({
  ...span(service, 1, 5),
  kind: "client",
  name,
  tags,
});

describe("calls with no server span", () => {
  it.each([
    [{ "rpc.service": "shop.CartService", "net.peer.name": "10.0.0.7" }, "CartService"],
    [{ "rpc.method": "shop.StockService/Reserve" }, "stock"],
    [{ "url.full": "https://user:secret@pay.example:8443/charge" }, "pay-example"],
    [{ "server.address": "stock.shop.svc.cluster.local:80" }, "stock"],
  ])("are named by %j", (tags, target) => {
    expect(load([span("web", 0, 9, client("web", tags)), span("stock", 0, 3)]).calls).toContain(`web > ${target}`);
  });

  it("are reported as unknown if they only have an IP address", () => {
    const { unknown } = load([span("web", 0, 9, client("web", { "server.address": "10.0.0.7" }, "POST"))]);
    expect(unknown).toEqual([expect.stringContaining("POST in web")]);
  });

  it("don't include connection setup or background work", () => {
    const connect = (host: string): Tree => ({
      ...client("app", { "net.peer.name": host }, "tcp.connect"),
      kind: "internal",
    });
    const request = { ...client("app", {}), children: [connect("api"), connect("logs"), span("api", 2, 4)] };
    const { calls, text } = load([request, client("api", { "db.system": "redis" })]);
    expect(calls).toEqual(["users > api"]);
    expect(text).toContain("5 spans: 2 used, 2 for connection setup, 1 outside any request.");
  });
});

it("keeps both sides of a call that share a span ID", () => {
  const spans = flatten([span("web", 0, 9, { ...client("web", {}), children: [span("api", 2, 4)] })]);
  const shared = [spans[0]!, { ...spans[2]!, id: "2", parent: "1" }, spans[1]!];
  expect(importGraph(toJaeger(shared), "a").text).toBe(importGraph(toJaeger(spans), "a").text);
});

it("accounts for every span, however the trace is damaged", () => {
  for (let seed = 0; seed < 40; seed += 1) {
    const random = keyedRandom(seed);
    const damaged = Array.from({ length: 30 }, (_, index): Flat => ({
      ...span(`s${random.below(4, 0, index)}`, 1, random.below(9, 1, index)),
      trace: "f",
      id: String(random.below(20, 2, index)),
      parent: String(random.below(12, 3, index)),
      kind: (["internal", "server", "client", "consumer"] as const)[random.below(4, 4, index)]!,
    }));
    const { entries } = importGraph(toOtlp([...flatten([span("web", 0, 5)]), ...damaged]), "a").input![0]!;
    expect(entries.reduce((sum, { count }) => sum + count, 0)).toBe(31);
  }
});

describe("the model's fidelity", () => {
  const request = (...callees: string[]): Tree =>
    span("api", 0, 50, ...callees.map((name, index) => span(name, 5 * index, 5 * index + 4)));
  const listUnknown = (trees: readonly Tree[]): string => load(trees).unknown!.join("\n");

  it("is unknown for a store that each request reaches through one of four calls", () => {
    const carts = [0, 10, 20].map((from) => span("cart", from, from + 9));
    const order = span("api", 0, 50, ...carts, span("cart", 30, 39, span("store", 31, 33)));
    expect(listUnknown(repeat(20, order))).toContain("store (68% of requests from users instead of 100%)");
  });

  it.each([
    [["db", "db"], "db (100% of requests from users instead of 50%)"],
    [["db", "index"], "db or index (75% of requests from users instead of 50%)"],
  ])("is unknown if %j are only called together", (callees, note) => {
    expect(listUnknown([...repeat(10, request()), ...repeat(10, request(...callees))])).toContain(note);
  });

  it("isn't in doubt for independent calls or alternatives", () => {
    const alternatives = [request(), request("a"), request("b")];
    for (const trees of [alternatives, [...alternatives, request("a", "b")]])
      expect(listUnknown(trees.flatMap((tree) => repeat(20, tree)))).toBe("");
  });

  it("is unknown if services are slow together", () => {
    const chain = (ms: number): Tree =>
      span("api", 0, 6 * ms, ...[0, 1, 2, 3, 4, 5].map((step) => span(`s${step}`, step * ms, (step + 1) * ms)));
    expect(listUnknown([...repeat(32, chain(1)), ...repeat(8, chain(100))])).toMatch(/p50 .* instead of 6 ms/);
    expect(listUnknown([...repeat(95, chain(1)), ...repeat(5, chain(100))])).toMatch(/p99 .* instead of 600 ms/);
  });

  it.each([
    [18, 2],
    [9, 1],
    [398, 2],
  ])("includes the measured times of %i fast and %i slow requests", (fast, slow) => {
    const { graph } = load([...repeat(fast, span("api", 0, 1)), ...repeat(slow, span("api", 0, 2_000))]);
    expect(graph.services["api"]!.steps).toMatchObject([
      { time: { kind: "empirical", values: expect.arrayContaining([1_000, 2_000_000]) as unknown } },
    ]);
  });
});

describe.each([
  ["OTLP", toOtlp],
  ["Jaeger", toJaeger],
])("a trace in %s is one request", (_format, serialize) => {
  const asTrace = (...roots: Tree[]): Flat[] => flatten(roots).map((item) => ({ ...item, trace: "a" }));
  const web = span("web", 2, 14);
  const webConsumer: Tree = { ...web, kind: "consumer" };
  const prices = span("prices", 4, 5);
  const caller: Tree = { ...span("app", 0, 20), kind: "client" };

  it.each([
    ["parentless callees", asTrace(prices, web, span("prices", 6, 7)), "prices"],
    ["a callee whose clock is behind", asTrace(span("prices", 1, 3), web), "prices"],
    ["a long job afterward", asTrace(web, span("mail", 20, 90)), "mail"],
    ["a long consumer that overlaps it", asTrace(web, { ...span("mail", 12, 90), kind: "consumer" }), "mail"],
    ["a consumer that starts it", asTrace(webConsumer, prices), "prices"],
    ["two overlapping consumers", asTrace({ ...span("mail", 1, 3), kind: "consumer" }, webConsumer), "mail"],
    ["two roots in one service", asTrace(web, span("web", 4, 5)), "web"],
    ["a disconnected caller", asTrace(caller, web), "app"],
    ["an unexported parent", [...asTrace(prices), { ...web, trace: "a", id: "b", parent: "c" }], "prices"],
  ])("with %s", (_, spans, extra) => {
    const { text, latency, unknown } = importGraph(serialize(spans), "traces.json");
    expect(Object.keys(readServiceGraph(text, "graph.yaml").services)).toEqual(["web"]);
    expect(latency).toMatchObject([{ requests: 1, tracesMs: 12 }]);
    expect(unknown).toEqual([expect.stringMatching(`extra root spans.*: ${extra}`)]);
  });

  const attempt = (from: number, to: number, rest: Partial<Tree> = {}): Tree => ({ ...span("web", from, to), ...rest });
  const failed = attempt(0, 1, { name: "GET", tags: { error: "true" } });

  it.each([
    ["a proxy's retry", [attempt(0, 1), web]],
    ["two retries", [attempt(0, 1), attempt(1, 2), web]],
    ["a retry while the first attempt still runs", [attempt(0, 3), web]],
    ["a retry halfway through the first attempt", [attempt(0, 16), attempt(8, 20)]],
    ["a client span for each attempt", [attempt(0, 1), web].map((item) => ({ ...caller, children: [item] }))],
    ["an attempt that never arrived", [{ ...caller, to: 1, name: "GET", tags: { "peer.service": "web" } }, web]],
    ["an attempt that failed before it was routed", [failed, web]],
  ])("with %s", (_, attempts) => {
    const traces = [...repeat(19, { ...caller, children: [web] }), { ...caller, children: attempts }];
    const { text, latency, omitted } = importGraph(serialize(flatten(traces)), "traces.json");
    const { services, sources } = readServiceGraph(text, "graph.yaml");
    expect([Object.keys(sources), Object.keys(services)]).toEqual([["users"], ["web"]]);
    expect(latency).toMatchObject([{ requests: 20, tracesMs: 12 }]);
    expect(omitted).toContainEqual(expect.stringMatching(/retried.*: web/));
  });

  const importCalls = (children: Tree[], count: number, singles: number) => {
    const traces = [...repeat(singles, { ...caller, children: [web] }), ...repeat(count, { ...caller, children })];
    const { text, omitted } = importGraph(serialize(flatten(traces)), "traces.json");
    const services = Object.keys(readServiceGraph(text, "graph.yaml").services).toSorted();
    return { services, hasRetry: omitted.some((note) => note.includes("retried")) };
  };
  const paying = { children: [span("payments", 0, 1)] };

  it.each([
    ["parallel calls in every trace", repeat(5, web), 20, 0, []],
    ["parallel calls in one trace", repeat(5, web), 1, 19, []],
    ["a pair of parallel calls in one trace", repeat(2, web), 1, 19, []],
    ["sequential calls in every trace", [attempt(0, 1), web], 20, 0, []],
    ["sequential calls in half of the traces", [attempt(0, 1), web], 10, 10, []],
    ["a pair of calls that start almost together", [web, attempt(3, 14)], 5, 15, []],
    ["a failed call to another route", [{ ...failed, name: "POST /pay" }, web], 1, 19, []],
    ["a failed call to another service", [{ ...failed, name: "GET /", service: "old" }, web], 1, 19, ["old"]],
    ["a service that only the failed attempt reached", [{ ...failed, ...paying }, web], 1, 19, ["payments"]],
  ])("and keeps %s", (_, children, count, singles, others) => {
    expect(importCalls(children, count, singles)).toMatchObject({
      services: ["app", ...others, "web"],
      hasRetry: false,
    });
  });

  it("with a failed attempt in every trace", () => {
    expect(importCalls([failed, web], 20, 0)).toMatchObject({ services: ["web"], hasRetry: true });
  });

  it("and keeps the successful attempt if a later one failed", () => {
    const children = [attempt(0, 1, paying), { ...web, tags: { error: "true" } }];
    expect(importCalls(children, 1, 19)).toMatchObject({ services: ["payments", "web"], hasRetry: true });
  });

  it("with a client that calls two operations of one service", () => {
    const children = [attempt(0, 1, { name: "GET /login" }), web];
    const { latency } = importGraph(serialize(asTrace({ ...caller, children })), "traces.json");
    expect(latency).toMatchObject([{ requests: 1, tracesMs: 20 }]);
  });

  it("with a client that makes several calls", () => {
    const { latency } = importGraph(serialize(asTrace({ ...caller, children: [web, prices] })), "traces.json");
    expect(latency).toMatchObject([{ requests: 1, tracesMs: 20 }]);
  });
});
