import { afterAll, expect, it } from "vitest";
import { useTempDir } from "../../../packages/cli/src/fieldbook.fixture.ts";
import { repoPath } from "../../../tools/shared/paths.mjs";
import { listDifferences } from "../compare.ts";
import { dirPlaceholder } from "./invocation.ts";
import { readInputs } from "./read-inputs.ts";
import { recordCall } from "./record-call.ts";
import { startReplayer } from "./replayer.ts";
import { summarizeOutput } from "./summarize-output.ts";

const { dir, writeTempFile } = useTempDir();
const replayer = startReplayer(repoPath());
afterAll(() => replayer[Symbol.dispose]());

const compose = writeTempFile("compose.yaml", `# ${dir}\nservices:\n  web: { image: web, ports: ["80:80"] }\n`);
writeTempFile("unrelated.txt", "Another test's file.");

async function record(args: readonly string[], seen: { exit: number; stderr: string }) {
  const inputs = readInputs(args, repoPath(), dir);
  if ("skipped" in inputs) return [inputs];
  return recordCall({ ...inputs, source: "a test", seen }, replayer, "2026-12-01T00:00:00Z");
}

it("records a call as JSON, with only its own files and no local path", async () => {
  const outcomes = await record(["import", compose], { exit: 0, stderr: "" });
  expect(outcomes).toMatchObject([
    {
      args: ["import", `${dirPlaceholder}/compose.yaml`, "--json"],
      result: { exit: 0, keys: { "": { $: "object" } } },
    },
  ]);
  expect(JSON.stringify(outcomes)).not.toMatch(new RegExp(`${dir}|unrelated`));
});

it.each([
  ["another exit code", ["import", compose], { exit: 1, stderr: "" }],
  ["another error", ["import", `${dir}/missing.json`], { exit: 2, stderr: "fieldbook: not a trace\n" }],
  ["a file outside the test", ["import", "../shared/traces.json"], { exit: 2, stderr: "" }],
])("skips a call with %s", async (_, args, seen) => {
  expect(await record(args, seen)).toEqual([{ skipped: expect.any(String) as string }]);
});

it("gives each of two overlapping invocations its own output", async () => {
  const run = (file: string) => replayer.run({ args: ["import", file], files: {}, now: "2026-12-01T00:00:00Z" });
  const [first, second] = await Promise.all([run("first.json"), run("second.json")]);
  expect(first.stderr).toContain("first.json");
  expect(second.stderr).toContain("second.json");
});

it("notices when two items swap verdicts, though the exit code stays", () => {
  const report = (probe: string, limit: string) => {
    const results = [
      { item: "probe", result: probe },
      { item: "limit", result: limit },
    ];
    return summarizeOutput({
      exit: 1,
      stdout: JSON.stringify({ services: [{ service: "web", results }] }),
      stderr: "",
    });
  };
  expect(listDifferences(report("passed", "failed"), report("failed", "passed"))).toEqual([
    'verdicts lost "web limit: failed"',
    'verdicts lost "web probe: passed"',
  ]);
});
