import { readFileSync } from "node:fs";
import { dirname } from "node:path";
import { expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";
import { addChecksum, prepareOutputDir } from "./output-dir.ts";

const { writeTempFile } = useTempDir();
const graph = addChecksum("summary: fieldbook faults measured the timeouts.\nduration: 48 s\n");

it.each([
  ["edited/graph.yaml", graph.replace("48 s", "10 min")],
  ["extended/graph.yaml", `${graph}warmUp: 1 s\n`],
  ["tests/junit.xml", '<testsuites name="vitest tests"/>'],
  ["coverage/report.html", "<h1>Coverage</h1>"],
  ["scanner/findings.json", "[]"],
])("doesn't overwrite %s", async (name, text) => {
  const path = writeTempFile(name, text);
  const flags = ["--request", "GET /", "--dependency", "API_URL", "--output", dirname(path)];
  const { code, err } = await runFieldbook("faults", ...flags, "--", "false");
  expect([code, err, readFileSync(path, "utf8")]).toEqual([2, expect.stringContaining("would overwrite"), text]);
});

it.each([graph, graph.replaceAll("\n", "\r\n")])("replaces its own unedited graph: %#", (text) => {
  expect(() => prepareOutputDir(dirname(writeTempFile("own/graph.yaml", text)))).not.toThrow();
});
