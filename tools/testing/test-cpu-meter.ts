// A Vitest setup file that logs each test file's CPU time. It reads the whole process's, so it needs a single worker.
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { relative } from "node:path";
import { afterAll, afterEach, beforeEach, expect } from "vitest";
import { root } from "../shared/paths.mjs";
import type { FileCost } from "./test-costs.ts";

/** Returns the CPU seconds of this process and, on Linux, of the child processes that have exited. */
function readCpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  if (!existsSync("/proc/self/stat")) return (user + system) / 1e6;
  const fields = readFileSync("/proc/self/stat", "utf8").split(") ")[1]!.split(" ");
  const childTicks = Number(fields[13]) + Number(fields[14]);
  return (user + system) / 1e6 + childTicks / 100;
}

const file = relative(root, expect.getState().testPath!);
const fileStart = readCpuSeconds();
const tests: { name: string; seconds: number }[] = [];
let testStart = 0;

beforeEach(() => {
  testStart = readCpuSeconds();
});
afterEach(({ task }) => {
  // Concurrent tests overlap, so only their file's time is meaningful.
  if (task.concurrent !== true) tests.push({ name: task.name, seconds: readCpuSeconds() - testStart });
});
afterAll(() => {
  const cost: FileCost = { file, seconds: readCpuSeconds() - fileStart, tests };
  appendFileSync(process.env["TEST_CPU_LOG"]!, `${JSON.stringify(cost)}\n`);
});
