import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { fieldbookScript, runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();

async function check(...args: readonly string[]) {
  const { code, out, err } = await runFieldbook("check", ...args);
  return { code, text: out + err };
}

/** Builds a sequential history with a different process for each operation. */
const buildHistory = (...operations: readonly (readonly [f: string, input: string, output: string])[]): string =>
  operations
    .map(([f, input, output], process) => {
      const start = `{:process ${process}, :f :${f}`;
      return `${start}, :type :invoke, :value ${input}}\n${start}, :type :ok, :value ${output}}`;
    })
    .join("\n");

const readsZero = buildHistory(["read", "nil", "0"]);

it("accepts an initial value for a register", async () => {
  const path = writeTempFile("zero.edn", readsZero);
  expect(await check(path, "-m", "register")).toMatchObject({ code: 1 });
  expect(await check(path, "-m", "register", "--initial", "0")).toMatchObject({ code: 0 });
});

it("reports the same results and errors with --memory, and stops if the history doesn't fit", async () => {
  const path = writeTempFile("limited.edn", readsZero);
  for (const args of [["--json"], ["--initial", "0"], ["-m", "mutex"]]) {
    expect(await check(path, ...args, "--memory", "100000")).toEqual(await check(path, ...args));
  }
  const { code, text } = await check(path, "--memory", "1", "--json");
  expect([code, JSON.parse(text)]).toMatchObject([
    2,
    { verdict: "unknown", message: expect.stringContaining("memory limit of 1 MB") as string },
  ]);
});

it("reads a compressed history", async () => {
  const path = writeTempFile("zero.edn.gz", gzipSync(readsZero));
  expect(await check(path, "-m", "register", "--initial", "0")).toMatchObject({ code: 0 });
});

it("checks weaker consistency models", async () => {
  const path = writeTempFile("stale.edn", buildHistory(["write", "1", "1"], ["read", "nil", "nil"]));
  expect(await check(path, "-m", "register")).toMatchObject({ code: 1 });
  for (const name of ["sequential", "causal"]) {
    expect(await check(path, "-m", "register", "--consistency", name)).toMatchObject({ code: 0 });
  }
  expect((await check(path, "-m", "register", "--consistency", "strong")).text).toContain("takes one of linearizable");
});

it("suggests the history file in a Jepsen store directory", async () => {
  const run = join(dir, "store", "etcd", "20240101T000000");
  mkdirSync(run, { recursive: true });
  writeFileSync(join(run, "history.edn"), readsZero);
  const { code, text } = await check(join(dir, "store"), "-m", "register");
  expect(code).toBe(2);
  expect(text).toContain(`pass a file in it: ${join(run, "history.edn")}`);
});

it("checks a recorded history against a model from a file and reports exceptions in the model", async () => {
  const buildModelSource = (step: string): string =>
    `export const mine = { initial: 0, stateKey: (last) => last, step: ${step} };\n`;
  const tickets = writeTempFile(
    "tickets.mjs",
    buildModelSource("(last, { output }) => output === last + 1 ? last + 1 : Symbol.for('no')"),
  );
  const failing = writeTempFile("failing.mjs", buildModelSource("(last, { output }) => output.number.value"));
  const path = writeTempFile("tickets.edn", buildHistory(["take", "nil", "1"], ["take", "nil", "2"]));
  expect(await check(path, "-m", tickets)).toMatchObject({ code: 0 });
  const { code, text } = await check(path, "-m", failing);
  expect(code).toBe(2);
  expect(text).toContain("failing.mjs failed: TypeError");
  const duplicate = writeTempFile("duplicate.edn", buildHistory(["take", "nil", "1"], ["take", "nil", "1"]));
  for (const lenient of [tickets, writeTempFile("no-return.mjs", buildModelSource("() => {}"))]) {
    expect(await check(duplicate, "-m", lenient)).toMatchObject({
      code: 2,
      text: expect.stringContaining("step returned") as string,
    });
  }
});

it("loads a TypeScript model and its imports in a CommonJS project, as `npm init` creates", async () => {
  writeTempFile("commonjs/package.json", '{ "type": "commonjs" }');
  writeTempFile("commonjs/next.ts", "export const next = (last: number): number => last + 1;\n");
  const source = `import { illegal } from "fieldbook/check";
import { next } from "./next.ts";
export const tickets = { initial: 0, stateKey: String, step: (last: number, { output }) => (output === next(last) ? output : illegal) };`;
  const model = writeTempFile("commonjs/tickets.ts", source);
  const path = writeTempFile("commonjs/twice.edn", buildHistory(["take", "nil", "1"], ["take", "nil", "1"]));
  expect(await check(path, "-m", model)).toMatchObject({ code: 1 });
});

it("reports a mistyped model, and a model file that never finishes loading", async () => {
  const path = writeTempFile("one-ticket.edn", buildHistory(["take", "nil", "1"]));
  expect(await check(path, "-m", "regster")).toMatchObject({
    code: 2,
    text: expect.stringContaining("register") as string,
  });
  const model = writeTempFile("stalled.mjs", "await new Promise(() => {});\n");
  const { status, stderr } = spawnSync(process.execPath, [fieldbookScript, "check", path, "-m", model], {
    encoding: "utf8",
  });
  expect([status, stderr]).toEqual([2, expect.stringContaining("never settles")]);
});

it("has no verdict if a violation depends on the order of events with equal times", async () => {
  const event = (process: number, type: string, f: string, value: number | null, time: number): string =>
    JSON.stringify({ process, type, f, value, time });
  const lines = [event(0, "invoke", "write", 1, 1), event(0, "ok", "write", 1, 2)];
  const path = writeTempFile(
    "ties.jsonl",
    [...lines, event(1, "invoke", "read", null, 2), event(1, "ok", "read", null, 3)].join("\n"),
  );
  const { code, text } = await check(path, "-m", "register");
  expect(code).toBe(2);
  expect(text).toContain("passes if events with equal times happened in another order");
});

it("infers the model and writes a self-contained HTML page", async () => {
  const steps = (process: number, input: string, output: string): string => {
    const start = `{:process ${process}, :f :txn`;
    return `${start}, :type :invoke, :value ${input}}\n${start}, :type :ok, :value ${output}}`;
  };
  const path = writeTempFile(
    "skew.edn",
    [
      steps(0, '[[:append "</script>" 1] [:append :y 1]]', '[[:append "</script>" 1] [:append :y 1]]'),
      steps(1, '[[:r "</script>" nil] [:r :y nil]]', '[[:r "</script>" [1]] [:r :y []]]'),
    ].join("\n"),
  );
  const page = join(dir, "skew.html");
  const { code, text } = await check(path, "--html", page);
  expect(code).toBe(1);
  expect(text).toContain("model: list-append");
  expect(text).toContain("T2 saw T1's append of 1 to </script>, but T2 didn't see T1's append of 1 to y.");
  expect((await check(path, "--consistency", "read committed")).code).toBe(0);
  const html = readFileSync(page, "utf8");
  expect(html.match(/<\/script>/g)).toHaveLength(1);
  expect(html).toContain("didn&#39;t see");
  expect(html).not.toMatch(/(?:src|href)=/);
});
