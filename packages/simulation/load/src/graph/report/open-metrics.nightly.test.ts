import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { seconds } from "@fieldbook/kernel";
import { describeMissingTool } from "@fieldbook/test-servers";
import { describe, expect, it } from "vitest";
import { makeGraph, poisson } from "../graph.fixture.ts";
import { simulateGraph } from "../simulate-graph.ts";
import { openMetrics } from "./open-metrics.ts";

function importWithPromtool(text: string): { readonly status: number | null; readonly stderr: string } {
  const directory = mkdtempSync(join(tmpdir(), "fieldbook-openmetrics-"));
  writeFileSync(join(directory, "run.om"), text);
  const args = ["tsdb", "create-blocks-from", "openmetrics", "run.om", "blocks"];
  const { status, stderr } = spawnSync("promtool", args, { cwd: directory, encoding: "utf8" });
  rmSync(directory, { recursive: true });
  return { status, stderr };
}

const missing = describeMissingTool(["promtool"]);

describe.skipIf(missing !== undefined)(`promtool ${missing ?? ""}`.trim(), () => {
  const graph = makeGraph({ errorShare: 0.1 }, { duration: seconds(5), users: { arrivals: poisson(20) } });
  const text = openMetrics(simulateGraph(graph, 1, { slice: seconds(1) }));

  it("imports a run's OpenMetrics export", () => {
    expect(importWithPromtool(text)).toEqual({ status: 0, stderr: "" });
  });

  it("rejects a truncated export, which shows that the check can fail", () => {
    expect(importWithPromtool(text.replace("# EOF\n", "")).status).not.toBe(0);
  });
});
