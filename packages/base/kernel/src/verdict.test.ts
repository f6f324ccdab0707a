import { expect, it } from "vitest";
import { decideVerdict, toExitCode } from "./verdict.ts";
import type { CheckResult } from "./verdict.ts";

it.each<[CheckResult[], number]>([
  [["passed"], 0],
  [["passed", "excused"], 0],
  [["excused"], 0],
  [["passed", "unknown", "failed", "excused"], 1],
  [["passed", "unknown"], 2],
  [["excused", "unknown"], 2],
  [[], 2],
])("gives %j the exit code %d", (results, exitCode) => {
  expect(toExitCode(decideVerdict(results))).toBe(exitCode);
});
