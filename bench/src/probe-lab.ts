// Times the probe's lab on both back ends, and checks that every run reports the same keys.
// Usage: npm run prelab:python --prefix docs/examples/probe/lab && node bench/src/probe-lab.ts [RUNS]
import { spawnSync } from "node:child_process";
import { join } from "node:path";

interface Report {
  readonly findings: readonly { readonly key: string }[];
  readonly coverage: readonly { readonly tried: number; readonly total: number }[];
}

const root = join(import.meta.dirname, "../..");
const runs = Number(process.argv[2] ?? 1);
if (!Number.isInteger(runs) || runs < 1)
  throw new Error(`RUNS has to be a positive integer; got "${process.argv[2]}".`);

function probe(args: readonly string[]): { seconds: number; keys: string; cases: string } {
  const command = [join(root, "packages/cli/src/main.ts"), "probe", "requests.http", "--schema", "schema.sql"];
  const startedAt = performance.now();
  const { status, stdout, stderr } = spawnSync(process.execPath, [...command, ...args, "--json"], {
    cwd: join(root, "docs/examples/probe/lab"),
    encoding: "utf8",
  });
  const seconds = (performance.now() - startedAt) / 1000;
  if (status !== 1) throw new Error(`The probe didn't find the lab's bugs:\n${stdout}${stderr}`);
  const { findings, coverage } = JSON.parse(stdout) as Report;
  const keys = findings.map(({ key }) => key).sort();
  return { seconds, keys: keys.join("\n"), cases: coverage.map(({ tried, total }) => `${tried}/${total}`).join(" ") };
}

const simulated = probe([]);
console.log(`${simulated.keys}\n\nSimulator: ${simulated.seconds.toFixed(1)} s, cases ${simulated.cases}`);
const python = ".venv/bin/gunicorn -b 127.0.0.1:$PORT server:app";
for (const command of ["node server.mjs", ...Array.from({ length: runs }, () => python)]) {
  const { seconds, keys, cases } = probe(["--run", command]);
  const time = `${seconds.toFixed(1)} s (${(seconds / simulated.seconds).toFixed(1)} times the simulator)`;
  console.log(`${command}: ${time}, cases ${cases}, ${keys === simulated.keys ? "same keys" : `other keys:\n${keys}`}`);
  if (keys !== simulated.keys) process.exitCode = 1;
}
