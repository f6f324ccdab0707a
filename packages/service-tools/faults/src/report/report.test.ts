import { toExitCode } from "@fieldbook/kernel/verdict";
import { readServiceGraph, simulateGraph } from "@fieldbook/load";
import { describe, expect, it } from "vitest";
import type { CheckFinding } from "../finding.ts";
import { createFinding, makeRun } from "../records.fixture.ts";
import { formatEvidence } from "./evidence.ts";
import { applyGate, getVerdict, readBaseline } from "./gate.ts";
import { formatGraph } from "./graph.ts";
import { formatHtml } from "./html.ts";
import { formatJson, formatMarkdown, formatText } from "./text.ts";

const buildReport = (...findings: CheckFinding[]) => applyGate(makeRun(findings), { accept: [] });
const failing = makeRun([createFinding("timeout", "failed")]);

describe("the gate", () => {
  const makeBaseline = (earlier: CheckFinding) => readBaseline(formatJson(buildReport(earlier)), "last.json");

  it.each([
    [createFinding("timeout", "passed"), 1],
    [createFinding("budget", "failed"), 1],
    [createFinding("timeout", "failed"), 0],
    [createFinding("timeout", "unknown"), 1],
  ])("fails unless the baseline has the failure: case %#", (earlier, code) => {
    expect(toExitCode(getVerdict(applyGate(failing, { accept: [], baseline: makeBaseline(earlier) })))).toBe(code);
  });

  it("accepts a failure through its last day, and not after, even if the baseline has it", () => {
    const baseline = makeBaseline(createFinding("timeout", "failed"));
    const applyGateUntil = (until: string) =>
      applyGate(failing, { accept: [{ check: "timeout", reason: "Soon.", until }], baseline });
    expect(
      [applyGateUntil("2026-12-01"), applyGateUntil("2026-11-30")].map((gated) => toExitCode(getVerdict(gated))),
    ).toEqual([0, 1]);
    expect(formatText(applyGateUntil("2026-11-30"))).toContain("Acceptance expired on 2026-11-30: Soon.");
  });

  it("fails on one failure among passes", () => {
    const report = buildReport(createFinding("budget", "passed"), createFinding("timeout", "failed"));
    expect([toExitCode(getVerdict(report)), report.hasBaseline]).toEqual([1, false]);
  });

  it.each([
    ["POST /checkout", 0, 0],
    ["GET /cart", 1, 1],
  ])("applies an acceptance for %s only to that request", (request, code, warnings) => {
    const run = makeRun([createFinding("budget", "passed"), createFinding("timeout", "failed")]);
    const gated = applyGate(run, { accept: [{ check: "timeout", request, reason: "a", until: "2030-01-01" }] });
    expect([toExitCode(getVerdict(gated)), gated.warnings.length]).toEqual([code, warnings]);
  });

  it("warns about an acceptance that matches nothing", () => {
    const gated = applyGate(failing, {
      accept: [{ check: "timeout", dependency: "db", reason: "a", until: "2030-01-01" }],
    });
    expect([toExitCode(getVerdict(gated)), gated.warnings.length]).toEqual([1, 1]);
  });

  it("has no verdict in any format if a result is unknown, and prints the entries that accept it", () => {
    const partial = buildReport(
      createFinding("timeout", "passed"),
      createFinding("jitter", "unknown"),
      createFinding("recovery", "unknown"),
    );
    expect(formatText(partial)).toMatch(
      /No verdict.*\naccept:\n {2}- \{ check: "jitter", dependency: "payments", request: "POST \/checkout".*\n {2}- \{ check: "recovery"/,
    );
    expect(JSON.parse(formatJson(partial))).toMatchObject({ verdict: "unknown" });
    expect(formatText(buildReport(...failing.findings))).not.toContain("No verdict");
  });

  it.each(["", "null", "{}", '{"format":"fieldbook-faults/1","findings":[null]}'])(
    "rejects the baseline %j",
    (text) => {
      expect(() => readBaseline(text, "last.json")).toThrow(/^last\.json.*--json/s);
    },
  );
});

describe("evidence", () => {
  const passes = [
    createFinding("timeout", "passed"),
    createFinding("recovery", "passed"),
    createFinding("lost-reply", "passed"),
  ];
  const complete = { complete: true, deadline: 3000 };
  const listItems = (text: string) =>
    [...text.matchAll(/"item":"(.*?)","result":"(.*?)"/g)].map((match) => `${match[1]} ${match[2]}`);

  it("records a pass only if the samples are complete and prove the item", () => {
    expect(formatEvidence(makeRun(passes), { complete: false })).toBe("");
    expect(listItems(formatEvidence(makeRun(passes), { complete: true }))).toEqual(["recovery-was-tested passed"]);
    expect(listItems(formatEvidence(makeRun(passes), complete))).toContain("every-call-has-a-limit passed");
  });

  it("records no pass if something wasn't checked", () => {
    const unused = createFinding("timeout", "unknown", { dependency: "db" });
    expect(formatEvidence(makeRun([...passes, unused]), complete)).toBe("");
    expect(formatEvidence(makeRun(passes.slice(0, 1), { experiments: ["timeout"] }), complete)).toBe("");
    const outages = [
      createFinding("fallback", "noted"),
      createFinding("reconnect", "passed"),
      createFinding("reconnect", "unknown", { dependency: "db" }),
    ];
    const edges = ["payments", "db"].map((dependency) => ({ ...failing.edges[0]!, dependency }));
    expect(formatEvidence(makeRun(outages, { edges }), complete)).toBe("");
  });

  it("keeps a failure until it's retested, and keeps other services' records", () => {
    const earlier = formatEvidence(failing, complete);
    expect(listItems(earlier)).toEqual(["every-call-has-a-limit failed"]);
    expect(formatEvidence(makeRun([], { experiments: ["cancel"] }), complete, earlier)).toBe(earlier);
    expect(formatEvidence(makeRun(passes, { service: "other" }), { complete: false }, earlier)).toBe(earlier);
    expect(formatEvidence(makeRun(passes), { complete: false }, earlier)).toBe("");
  });
});

describe("the graph", () => {
  const hang = createFinding("timeout", "passed", {
    facts: { timeoutMs: 500, attempts: 4, pausesMs: [100, 200, 400] },
  });
  const recovers = (...findings: CheckFinding[]): boolean => {
    const run = simulateGraph(readServiceGraph(formatGraph(makeRun(findings), 2000)!, "graph.yaml"), 1);
    return !run.warnings.some((warning) => warning.includes("steady state"));
  };

  it("stays down with unlimited retries and recovers with the measured budget", () => {
    expect(recovers(hang, createFinding("budget", "failed", { facts: { callsPerRequest: 4 } }))).toBe(false);
    expect(recovers(hang, createFinding("budget", "passed", { facts: { callsPerRequest: 1.1 } }))).toBe(true);
  });

  it.each(["payments", "constructor", "7 Läden: #1", "…"])("is valid for a service called %s", (service) => {
    expect(readServiceGraph(formatGraph(makeRun([hang], { service }), 2000)!, "graph.yaml").name).toBe(service);
  });
});

it("keeps text from the service as text in every format", () => {
  const call = "GET /<script>|[a](b)@team\u001B[2J";
  const hostile = buildReport(
    createFinding("timeout", "failed", { call, timeline: { requests: [[0, 9, false]], calls: [] } }),
  );
  expect(formatHtml(hostile, "name: a")).not.toContain("<script");
  expect(formatMarkdown(hostile)).toContain(String.raw`GET /\<script\>\|\[a\](b)@<!---->team`);
  expect(formatText(hostile)).not.toContain("\u001B");
  expect(formatText(hostile)).toContain(
    "http://localhost:4321/robust/timeouts-retries-idempotency/#choosing-a-timeout",
  );
});
