import { checkLinearizable, checkListAppend, models, readHistory } from "@fieldbook/check";
import type { History, Operation } from "@fieldbook/check";
import { spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync } from "node:fs";
import { repoPath } from "../../tools/shared/paths.mjs";
import { measureElle } from "./elle.ts";
import type { Bench, BenchOptions, Listener, Row } from "./measure.ts";
import { repeat, summarize, measureTime } from "./measure.ts";
import { makeTransactions } from "./transactions.ts";

const peerDir = repoPath("bench/peers/porcupine");

/**
 * Measures parsing and checking separately, and then the whole command with a million operations.
 *
 * Ten clients run list-append transactions of one to four operations, half of them reads, on a simulated serializable
 * database. Both tools check strict serializability in memory, without parsing. Elle gets one warm-up run and an 8 GB
 * heap. The etcd histories are from Porcupine's tests. Each peer runs its repetitions in one batch, and each of those
 * is compared with Fieldbook's median.
 */
export const check: Bench = async (options, listener) => [
  ...(await measureTransactions(options, listener)),
  ...(await measureEtcd(options, listener)),
  ...(await measureCommand(options, listener)),
];

async function measureTransactions(options: BenchOptions, listener: Listener): Promise<readonly Row[]> {
  const transactions = Math.ceil(100_000 / options.divisor);
  listener.progress(`${transactions} transactions`);
  const text = makeTransactions(transactions, 10, 7);
  const read = async (): Promise<number> =>
    (await measureTime(() => readHistory(text, { model: "list-append" }))).seconds;
  const { history } = readHistory(text, { model: "list-append" });
  const runCheck = async (): Promise<number> => {
    const { seconds, result } = await measureTime(() => checkListAppend(history));
    if (result.levels["strict-serializable"] !== "holds") throw new Error("A serializable history was rejected.");
    return seconds;
  };
  for (let run = 0; run < options.warmUp; run += 1) await runCheck();
  const megabytes = Math.round(text.length / 1_000_000);
  const ours = await repeat(options.repetitions, runCheck);
  const description = `check ${transactions} list-append transactions`;
  const elle = measureElle(text, Math.min(3, options.repetitions), 1);
  if (typeof elle === "string") listener.missing(`Elle, because ${elle}.`);
  return [
    typeof elle === "string"
      ? { bench: "check", description, unit: "s", ours, bar: { kind: "max", value: 0.38 / options.divisor } }
      : {
          bench: "check",
          description,
          unit: "s",
          ours,
          peer: { name: "Elle", measured: summarize(elle) },
          ratio: summarize(elle.map((seconds) => seconds / ours.median)),
          bar: { kind: "min", value: 10 },
        },
    {
      bench: "check",
      description: `parse them from ${megabytes} MB of EDN`,
      unit: "s",
      ours: await repeat(options.repetitions, read),
    },
  ];
}

/** Returns the etcd histories from Porcupine's test suite, or the reason they're unavailable. */
function findEtcdLogs(): readonly string[] | string {
  const { stdout, status, error } = spawnSync(
    "go",
    ["list", "-m", "-f", "{{.Dir}}", "github.com/anishathalye/porcupine"],
    {
      cwd: peerDir,
      encoding: "utf8",
    },
  );
  if (error !== undefined) return `Go didn't start (${error.message})`;
  const dir = `${stdout.trim()}/test_data/jepsen`;
  if (status !== 0 || stdout.trim() === "")
    return "its module couldn't be loaded. Run `go mod download` in bench/peers/porcupine";
  const logs = readdirSync(dir).filter((name) => name.endsWith(".log"));
  return logs.map((name) => readFileSync(`${dir}/${name}`, "utf8")).filter((text) => text.includes("jepsen.util"));
}

const operations = ["read", "write", "cas"];

/** An operation in the format that `peers/porcupine` reads. */
function toCall({ process, f, input, output, called, returned, outcome }: Operation): object {
  const pair = Array.isArray(input) ? (input as readonly number[]) : [-1, (input as number | null) ?? -1];
  const isKnown = outcome !== "open" && output !== undefined;
  const result = f === "read" ? ((output as number | null) ?? -1) : output === false ? 0 : 1;
  return {
    Client: process,
    Op: operations.indexOf(f),
    Expected: pair[0],
    Next: pair[1],
    Called: called,
    Returned: Math.min(returned, 1_000_000_000),
    Result: isKnown ? result : -2,
  };
}

async function measureEtcd(options: BenchOptions, listener: Listener): Promise<readonly Row[]> {
  const logs = findEtcdLogs();
  if (typeof logs === "string") {
    listener.missing(`Porcupine, because ${logs}.`);
    return [];
  }
  const histories = logs.map((text): History => {
    const { history } = readHistory(text, { model: "cas-register" });
    return history.filter(({ outcome }) => outcome !== "fail");
  });
  listener.progress(`${histories.length} etcd histories`);
  const program = repoPath(".cache/bench/porcupine");
  mkdirSync(repoPath(".cache/bench"), { recursive: true });
  spawnSync("go", ["build", "-o", program, "."], { cwd: peerDir, stdio: ["ignore", 2, 2] });
  const input = histories.map((history) => JSON.stringify(history.map(toCall))).join("\n");
  const { stdout } = spawnSync(program, [String(options.repetitions)], { input, encoding: "utf8" });
  const peer = JSON.parse(stdout) as { readonly seconds: readonly number[]; readonly holds: readonly boolean[] };
  const checkAll = (): readonly boolean[] =>
    histories.map(
      (history) => checkLinearizable(history, models["cas-register"], { reduce: false }).verdict === "holds",
    );
  if (checkAll().join() !== peer.holds.join()) throw new Error("Porcupine's verdicts differ from ours.");
  // A pass only takes milliseconds, so a single one is too noisy on a shared machine.
  const passes = 20;
  const runCheck = (): number => {
    const before = process.cpuUsage();
    for (let pass = 0; pass < passes; pass += 1) checkAll();
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1e6 / passes;
  };
  // The JIT keeps optimizing this code for several hundred passes.
  for (let run = 0; run < 5 * options.warmUp; run += 1) runCheck();
  const ours = await repeat(options.repetitions, runCheck);
  const measured = summarize(peer.seconds);
  const ratio = summarize(peer.seconds.map((seconds) => seconds / ours.median));
  const description = `check ${histories.length} etcd histories, CPU time`;
  return [
    {
      bench: "check",
      description,
      unit: "s",
      ours,
      peer: { name: "Porcupine", measured },
      ratio,
      bar: { kind: "min", value: 50 },
    },
  ];
}

/** Generates a history of clients that write and read one register sequentially. */
function makeRegisterHistory(count: number): string {
  const lines: string[] = [];
  for (let index = 0; index < count; index += 1) {
    const process = index % 10;
    const value = index - (index % 2);
    const [f, input] = index % 2 === 0 ? ["write", value] : ["read", "nil"];
    lines.push(`{:process ${process}, :type :invoke, :f :${f}, :value ${input}}`);
    lines.push(`{:process ${process}, :type :ok, :f :${f}, :value ${value}}`);
  }
  return lines.join("\n");
}

async function measureCommand(options: BenchOptions, listener: Listener): Promise<readonly Row[]> {
  const count = Math.ceil(1_000_000 / options.divisor);
  listener.progress(`the CLI on ${count} register operations`);
  const input = makeRegisterHistory(count);
  const usage: { readonly seconds: number; readonly megabytes: number }[] = [];
  const run = (): void => {
    const script = `const { resourceUsage } = process; process.on("exit", () => { const used = resourceUsage();
      process.stderr.write(JSON.stringify({ seconds: (used.userCPUTime + used.systemCPUTime) / 1e6, megabytes: used.maxRSS / 1e3 })); });`;
    const preload = `data:text/javascript,${encodeURIComponent(script)}`;
    const args = ["--import", preload, repoPath("packages/cli/bin/fieldbook.mjs"), "check", "-", "--model", "register"];
    const { stderr, status } = spawnSync(process.execPath, args, { input, encoding: "utf8", maxBuffer: 1e9 });
    if (status !== 0) throw new Error(`The command failed: ${stderr}`);
    usage.push(JSON.parse(stderr) as (typeof usage)[number]);
  };
  for (let repetition = 0; repetition < Math.min(3, options.repetitions); repetition += 1) run();
  const description = `the CLI on ${count} register operations`;
  return [
    {
      bench: "check",
      description: `${description}, CPU time`,
      unit: "s",
      ours: summarize(usage.map(({ seconds }) => seconds)),
      bar: { kind: "max", value: 6 },
    },
    {
      bench: "check",
      description: `${description}, peak RSS`,
      unit: "MB",
      ours: summarize(usage.map(({ megabytes }) => megabytes)),
      bar: { kind: "max", value: 800 },
    },
  ];
}
