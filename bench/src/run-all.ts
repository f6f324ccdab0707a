// Runs the benchmarks one at a time.
import { queryGit } from "@fieldbook/processes/git";
import { fork } from "node:child_process";
import { cpus, loadavg } from "node:os";
import { fileURLToPath } from "node:url";
import { version } from "@fieldbook/installation/release";
import { root } from "../../tools/shared/paths.mjs";
import type { BenchName } from "./benches.ts";
import { benchNames } from "./benches.ts";
import type { BenchOptions } from "./measure.ts";
import { meetsTarget } from "./measure.ts";
import type { BenchResult, BenchRequest } from "./run-one.ts";
import { formatResults } from "./table.ts";
import type { Results } from "./table.ts";

const full: BenchOptions = { repetitions: 7, warmUp: 3, divisor: 1 };
/** A smoke test. Its numbers are unreliable. */
const quick: BenchOptions = { repetitions: 3, warmUp: 1, divisor: 10 };

const usage = `node bench/run.ts [--json] [--quick] [name…], where name is one of ${benchNames.join(", ")} (default: all).`;

/** Each benchmark gets its own process, so JIT state and heap don't carry over between benchmarks. */
function runBench(request: BenchRequest): Promise<BenchResult> {
  const child = fork(fileURLToPath(new URL("run-one.ts", import.meta.url)), [JSON.stringify(request)], {
    // Results arrive over IPC. Progress goes to stderr.
    stdio: ["ignore", 2, 2, "ipc"],
  });
  return new Promise((resolve, reject) => {
    let result: BenchResult | undefined;
    child.on("message", (message) => {
      result = message as BenchResult;
    });
    child.on("error", reject);
    child.on("exit", (code) => {
      if (result !== undefined && code === 0) resolve(result);
      else resolve({ rows: [], missing: [`${request.name} exited with code ${code} before it finished.`] });
    });
  });
}

function describeCommit(): string {
  const head = queryGit(root, "rev-parse", "--short=8", "HEAD");
  if (head === undefined) return "unknown";
  // Redirecting the output to results.json truncates that file before we start.
  const isClean = queryGit(root, "diff", "--quiet", "HEAD", "--", ".", ":!bench/results.json") !== undefined;
  return `${head}${isClean ? "" : "-dirty"}`;
}

function describeMachine(): Results["machine"] {
  const cores = cpus();
  return {
    processor: cores[0]?.model ?? "unknown processor",
    cores: cores.length,
    node: process.version,
    load: loadavg()[0] ?? 0,
  };
}

const args = process.argv.slice(2);
const flags = args.filter((arg) => arg.startsWith("-"));
const names = args.filter((arg) => !arg.startsWith("-"));
const unknown = [
  ...flags.filter((flag) => flag !== "--json" && flag !== "--quick"),
  ...names.filter((name) => !benchNames.includes(name as BenchName)),
];
if (unknown.length > 0) {
  process.stderr.write(`Unknown argument: ${unknown.join(" ")}. Usage: ${usage}\n`);
  process.exit(2);
}

const machine = describeMachine();
const commit = describeCommit();
const options = flags.includes("--quick") ? quick : full;
const benchResults: BenchResult[] = [];
for (const name of benchNames.filter((bench) => names.length === 0 || names.includes(bench))) {
  benchResults.push(await runBench({ name, options }));
}
const rows = benchResults.flatMap((benchResult) => benchResult.rows);
const missing = benchResults.flatMap((benchResult) => benchResult.missing);
const results: Results = { machine, version, commit, date: new Date().toISOString().slice(0, 10), rows, missing };
if (flags.includes("--json")) {
  const checked = rows.map((row) => ({ ...row, met: meetsTarget(row) ?? null }));
  process.stdout.write(`${JSON.stringify({ ...results, effort: options, rows: checked }, null, 2)}\n`);
} else {
  process.stdout.write(formatResults(results));
}
process.exitCode = missing.length > 0 ? 2 : rows.some((row) => meetsTarget(row) === false) ? 1 : 0;
