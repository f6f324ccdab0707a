// Times `probe --run` on the Django service in bench/probe against the previous release, and checks that the findings
// are the same. The service has three requests of about 30 queries, with one planted bug each.
// Usage: node bench/src/probe-speed.ts [--fixed] [--runs N] [--only quick|full] [--jobs N]
//   --fixed  probe the service without its bugs
//   --runs   repeat each of our runs, and compare their keys and case counts
//   --only   make one kind of run, without the previous release
import { execFileSync, spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { text } from "node:stream/consumers";
import { isDeepStrictEqual, parseArgs } from "node:util";
import { repoPath, root } from "../../tools/shared/paths.mjs";
import { checkOutRelease, release } from "./release.ts";

interface Finding {
  readonly key: string;
  readonly status: string;
}

interface Report {
  readonly unusedKeys: readonly string[];
  readonly findings: readonly Finding[];
  readonly unknown: readonly string[];
  readonly coverage: readonly { readonly tried: number; readonly unknown: readonly string[] }[];
}

interface Run extends Pick<Report, "unusedKeys"> {
  readonly seconds: number;
  readonly cases: number;
  readonly findings: readonly Finding[];
}

const planted = ["race POST /orders", "partial POST /wishlists", "lost POST /quotes"];
const [service, venv] = [repoPath("bench", "probe"), repoPath(".cache", "bench", "django")];

const { values: options } = parseArgs({
  options: {
    fixed: { type: "boolean" },
    runs: { type: "string", default: "1" },
    only: { type: "string" },
    jobs: { type: "string" },
  },
});
const modes = (["quick", "full"] as const).filter((mode) => mode === (options.only ?? mode));
if (modes.length === 0) throw new Error(`--only takes quick or full; got "${options.only}".`);
if (!/^[1-9]\d*$/.test(options.runs)) throw new Error(`--runs takes a positive integer; got "${options.runs}".`);

const listKeys = ({ findings }: Run): string[] => findings.map(({ key }) => key).sort();

function check(claim: string, problems: readonly string[]): void {
  console.log([`  ${problems.length === 0 ? "✓" : "✕"} ${claim}`, ...problems].join("\n      "));
  if (problems.length > 0) process.exitCode = 1;
}

async function probe(name: string, checkout: string, args: readonly string[]): Promise<Run> {
  const command = `${options.fixed ? "FIXED=1 " : ""}gunicorn -b 127.0.0.1:$PORT shop.wsgi`;
  const words = ["probe", "requests.http", "--migrate", "python migrate.py", "--run", command, ...args, "--json"];
  const startedAt = performance.now();
  const readSeconds = (): number => (performance.now() - startedAt) / 1000;
  const child = spawn(process.execPath, [join(checkout, "packages/cli/src/main.ts"), ...words], {
    cwd: service,
    env: { ...process.env, PATH: join(venv, "bin") + delimiter + process.env["PATH"] },
  });
  let [errors, firstFinding] = ["", ""];
  child.stderr.setEncoding("utf8").on("data", (chunk: string) => {
    errors += chunk;
    if (/^Found/m.test(chunk)) firstFinding ||= `, first finding after ${readSeconds().toFixed(1)} s`;
  });
  const output = await text(child.stdout);
  if (output === "") throw new Error(`${name} wrote no report:\n${errors}`);
  const { findings, coverage, unknown, unusedKeys } = JSON.parse(output) as Report;
  const run = {
    unusedKeys,
    seconds: readSeconds(),
    cases: coverage.reduce((sum, { tried }) => sum + tried, 0),
    findings,
  };
  const keys = listKeys(run);
  console.log([`${name}: ${run.seconds.toFixed(1)} s, ${run.cases} cases${firstFinding}`, ...keys].join("\n    "));
  check("has a verdict for every request", [...unknown, ...coverage.flatMap((counts) => counts.unknown)]);
  if (options.fixed) check("finds nothing", keys);
  else
    check(
      "finds the planted bugs",
      planted.filter((bug) => !keys.some((key) => key.startsWith(bug))),
    );
  return run;
}

/** Keys can change between releases, so a full run gets the release's keys as its accepted file. */
const listDifferences = ({ findings, unusedKeys }: Run): string[] => [
  ...unusedKeys.map((key) => `missing: ${key}`),
  ...findings.filter(({ status }) => status !== "accepted").map(({ key }) => `new: ${key}`),
];

execFileSync("python3", ["-m", "venv", venv], { stdio: "inherit" });
execFileSync(join(venv, "bin", "pip"), ["install", "-qr", join(service, "requirements.txt")], { stdio: "inherit" });
const released = options.only ? undefined : await probe(release, checkOutRelease(), []);
const accepted = join(venv, "accepted.txt");
writeFileSync(accepted, released ? listKeys(released).join("\n") : "");
for (const mode of modes) {
  const args = [
    ...(mode === "quick" ? ["--quick"] : ["--accepted", accepted]),
    ...(options.jobs ? ["--jobs", options.jobs] : []),
  ];
  let first: Run | undefined;
  for (let count = 1; count <= Number(options.runs); count++) {
    const run = await probe(`${mode} run ${count}`, root, args);
    if (first !== undefined) {
      const isSame = run.cases === first.cases && isDeepStrictEqual(listKeys(run), listKeys(first));
      check("has the first run's keys and case count", isSame ? [] : ["Compare the lists above."]);
    }
    first ??= run;
    if (released === undefined) continue;
    if (mode === "full") check(`has the same findings as ${release}`, listDifferences(run));
    console.log(`  ${(released.seconds / run.seconds).toFixed(2)} times as fast as ${release}'s full run`);
  }
}
