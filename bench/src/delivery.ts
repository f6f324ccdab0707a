import { runProgram } from "@fieldbook/cli";
import { requireGit } from "@fieldbook/processes/git";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Bench } from "./measure.ts";
import { compare, measureTime } from "./measure.ts";

const commitCount = 100_000;
/** The number of changes per deployment. */
const batchSize = 20;
const startTime = 1_400_000_000;
/** Seconds between commits. */
const commitInterval = 3_000;

const runGit = (args: readonly string[], input = ""): string => String(requireGit(".", args, { input }));

/** Creates a branch in which every fifth commit is a merge, along with its deployment records. */
function makeHistory(dir: string, commits: number): string {
  runGit(["init", "--quiet", dir]);
  const stream = Array.from({ length: commits }, (_, index) => {
    const number = index + 1;
    const at = `A <a@shop.example> ${startTime + number * commitInterval} +0000`;
    const subject = `Change ${number}`;
    const merge = number % 5 === 0 && number > 10 ? `merge :${number - 4}\n` : "";
    return `commit refs/heads/main\nmark :${number}\nauthor ${at}\ncommitter ${at}\ndata ${subject.length}\n${subject}\n${merge}M 644 inline f\ndata 1\n${number % 10}\n`;
  });
  runGit(["-C", dir, "symbolic-ref", "HEAD", "refs/heads/main"]);
  runGit(["-C", dir, "fast-import", "--quiet", "--export-marks=.git/marks"], stream.join(""));
  const records = readFileSync(join(dir, ".git", "marks"), "utf8")
    .trim()
    .split("\n")
    .map((line) => line.split(" "))
    .map(([mark = "", commit]) => ({ number: Number(mark.slice(1)), commit }))
    .filter(({ number }) => number % batchSize === 0)
    .map(
      ({ number, commit }) =>
        `${JSON.stringify({ at: startTime + number * commitInterval + commitInterval / 2, commit })}\n`,
    );
  const file = join(dir, "deploys.jsonl");
  writeFileSync(file, records.join(""));
  return file;
}

/** Compares the time to report on a long history with the time git takes to print it. */
export const benchmarkDelivery: Bench = async (options, listener) => {
  const commits = Math.ceil(commitCount / options.divisor);
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-bench-"));
  try {
    listener.progress(`a history of ${commits} commits`);
    const deploys = makeHistory(dir, commits);
    const write = { out: () => "", err: (text: string) => listener.progress(text), interactive: false };
    const measureReport = async (): Promise<number> => {
      const { seconds, result } = await measureTime(() =>
        runProgram(["delivery", "--repo", dir, "--deploys", deploys], write),
      );
      if (result !== 0) throw new Error("The report failed.");
      return seconds;
    };
    const measureGitLog = async (): Promise<number> =>
      (await measureTime(() => runGit(["-C", dir, "log", "--topo-order"]))).seconds;
    const { ours, peer, ratio } = await compare(options.repetitions, measureReport, measureGitLog);
    const description = `report on ${commits} commits in ${commits / batchSize} deployments`;
    const baseline = { name: "git log", measured: peer };
    return [{ bench: "delivery", description, unit: "s", ours, peer: baseline, ratio, bar: { kind: "max", value: 5 } }];
  } finally {
    rmSync(dir, { recursive: true });
  }
};
