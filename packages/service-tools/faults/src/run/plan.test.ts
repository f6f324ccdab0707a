import { expect, it } from "vitest";
import { experimentNames } from "../catalog.ts";
import { resolveConfig } from "../config/resolve.ts";
import type { Edge } from "../finding.ts";
import { makeRun } from "../records.fixture.ts";
import { applyGate } from "../report/gate.ts";
import { formatHtml } from "../report/html.ts";
import { formatJson, formatMarkdown, formatText } from "../report/text.ts";
import { planJobs } from "./plan.ts";

const config = resolveConfig(undefined, { command: ["x"], request: ["GET /"], dependency: ["API"], deadline: "3s" });
const edge: Edge = { request: "GET /", dependency: "api", protocol: "http", times: 1 };

it.each<[Partial<Edge>, number, number]>([
  [{}, 11, 0],
  [{ protocol: "tcp" }, 7, 0],
  [{ protocol: "tcp", commits: 1 }, 8, 0],
  [{ call: "HEAD /" }, 10, 0],
  [{ times: 2 }, 9, 2],
  [{ background: "detached" }, 2, 1],
  [{ background: "queued" }, 0, 1],
  [{ background: "unprompted" }, 0, 1],
])("a call with %j gets %i experiments and %i unknown results, and the rest are listed", (changes, count, unknown) => {
  const { jobs, skipped, gaps } = planJobs(config, [{ ...edge, ...changes }], experimentNames);
  expect([jobs.length, gaps.length]).toEqual([count, unknown]);
  expect([...jobs, ...skipped].map(({ experiment }) => experiment).toSorted()).toEqual(experimentNames.toSorted());
});

it("lists skips in every format", () => {
  const { skipped } = planJobs(config, [{ ...edge, protocol: "tcp" }], ["timeout", "lost-reply"]);
  const report = applyGate(makeRun([], { skipped }), config);
  for (const text of [formatText(report), formatMarkdown(report), formatJson(report), formatHtml(report, undefined)])
    expect(text).toMatch(/lost-reply.*Only for HTTP.*recovery.*Not selected/s);
});
