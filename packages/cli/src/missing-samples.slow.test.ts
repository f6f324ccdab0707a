import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";
import { fieldbookCommand, useTempDir } from "./fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();
writeTempFile("docs/examples/retry-storm.yaml", "not a service graph");

it.each([
  ["check docs/examples/stale-read.jsonl", true],
  ["ready payments --folder editions/beacon-wireless/readiness", true],
  ["check docs/examples/not-one-of-ours.jsonl", false],
  ["simulate docs/examples/retry-storm.yaml", false],
])("only says how to copy the sample files if one is missing: %s", (line, hasHint) => {
  const [command, script] = fieldbookCommand;
  const { status, stderr } = spawnSync(command, [script, ...line.split(" ")], { cwd: dir, encoding: "utf8" });
  expect([status, stderr.includes("reference/package#sample-files")], stderr).toEqual([2, hasHint]);
});
