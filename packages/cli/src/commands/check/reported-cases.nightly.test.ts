import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { fieldbookScript, runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";

const { writeTempFile } = useTempDir();
const inputs = fileURLToPath(new URL("../../../../../../shared/inputs/verdicts/", import.meta.url));

const reportedCases: readonly (readonly [file: string, args: readonly string[], code: number, output: string])[] = [
  ["log-tail-never-received.edn", [], 2, "no consumer polled it"],
  ["log-read-before-commit.edn", [], 1, "Anomaly: G1c"],
  ["log-repeats-after-assign.edn", [], 1, "Anomaly: nonmonotonic-poll"],
  ["log-send-shown-as-read.edn", ["--model", "log"], 1, "send 10 to key 1 at offset 0"],
  ["half-a-transaction-seen.edn", ["--consistency", "read-atomic"], 1, "not read atomic"],
  ["postgres-registers.jsonl.gz", ["--consistency", "snapshot-isolation"], 0, "snapshot isolation"],
  ["polysi.txt", [], 1, "format: PolySI"],
  ["dbcop.json", [], 1, "format: dbcop"],
  ["records-in-an-object.json", ["--model", "kv"], 2, "A whole operation needs process, f, called, returned"],
];

const missing = existsSync(inputs) ? "" : " (../shared is missing)";

it.skipIf(missing !== "").each(reportedCases)(`checks %s${missing}`, async (file, args, code, output) => {
  const result = await runFieldbook("check", `${inputs}check-${file}`, ...args);
  expect(result.out + result.err).toContain(output);
  expect(result.code).toBe(code);
});

/** Runs the command in a separate process, because the limit applies to the whole process. */
function checkWithMemoryLimit(
  megabytes: number,
  path: string,
): { code: number | null; out: string; peakMegabytes: number } {
  const script = `import { isMainThread } from "node:worker_threads";
    if (isMainThread) process.on("exit", () => process.stderr.write("peak " + process.resourceUsage().maxRSS));`;
  const args = ["--import", `data:text/javascript,${encodeURIComponent(script)}`, fieldbookScript, "check", path];
  // On Linux, a child's peak starts at its parent's size, so the parent has to be smaller than the test runner.
  const shell = ["-c", '"$@"; exit $?', "sh", process.execPath];
  const { status, stdout, stderr } = spawnSync("sh", [...shell, ...args, "--memory", String(megabytes)], {
    encoding: "utf8",
  });
  return { code: status, out: stdout, peakMegabytes: (Number(/peak (\d+)/.exec(stderr)![1]) * 1_024) / 1e6 };
}

const generateAppends = (count: number): string =>
  Array.from({ length: 2 * count }, (_, line) => {
    const type = line % 2 === 0 ? "invoke" : "ok";
    const key = line >> 1;
    return `{:process 0, :type :${type}, :f :txn, :value [[:append ${key} 1] [:append ${key} 2]]}\n`;
  }).join("");

it.each([
  ["to load", 600_000],
  ["to parse", 300_000],
  ["to check", 100_000],
])("stays within --memory if the history is too large %s", (_, count) => {
  const { code, out, peakMegabytes } = checkWithMemoryLimit(300, writeTempFile("long.edn", generateAppends(count)));
  expect([code, out]).toEqual([2, expect.stringContaining("Raise --memory")]);
  expect(peakMegabytes).toBeLessThan(330);
});
