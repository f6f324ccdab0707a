import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { runFieldbook, useTempDir } from "./fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();
const getTempPath = (name: string): string => join(dir, name);

/** A system from docs/reference/system-api.md, as a newcomer would write it from the manual alone. */
function readManualExample(index = 0): string {
  const page = fileURLToPath(new URL("../../../docs/reference/system-api.md", import.meta.url));
  const [, code] = [...readFileSync(page, "utf8").matchAll(/```ts run\n(.*?)```/gs)][index]!;
  return code!.replaceAll(/^console\.log.*$/gm, "");
}

const tickets = writeTempFile("tickets.ts", readManualExample());

describe("fieldbook campaign", () => {
  it("reports verdicts, recovery time, and coverage", async () => {
    const { code, out } = await runFieldbook("campaign", "lamport-mutual-exclusion", "--runs", "30", "--threads", "1");
    expect(code).toBe(0);
    expect(out).toMatch(/✓ holds: violated in 0 of 30 runs; [\d,]+ events/);
    expect(out).toMatch(/Recovery time after the last fault: mean \d+ ms \(\d+ ms to \d+ ms, 99% confidence\)/);
    expect(out).toMatch(/[✓✕] .*: in \d+ of 30 runs/);
  });

  it("lists a mutant's failing seeds and the command that shrinks the first", async () => {
    const args = ["campaign", "lamport-mutual-exclusion", "--mutant", "no-tie-break", "--runs", "12", "--threads", "1"];
    const { code, out } = await runFieldbook(...args);
    expect(code).toBe(1);
    expect(out).toMatch(/✕ violated in \d+ of 12 runs/);
    const seed = /seed (\d+): one-at-a-time/.exec(out)![1]!;
    expect(out).toContain(`fieldbook shrink lamport-mutual-exclusion --mutant no-tie-break\n`);
    const report = JSON.parse((await runFieldbook(...args, "--json")).out) as { violations: { seed: number }[] };
    expect(String(report.violations[0]!.seed)).toBe(seed);
  });

  it("gives the same result for any thread count", async () => {
    const args = ["campaign", "phi-accrual", "--runs", "60", "--json", "--threads"];
    expect((await runFieldbook(...args, "1")).out).toBe((await runFieldbook(...args, "2")).out);
  });

  it("runs a feedback-guided search", async () => {
    const { out } = await runFieldbook(
      "campaign",
      tickets,
      "--mutant",
      "forgets",
      "--search",
      "feedback",
      "--runs",
      "200",
    );
    expect(out).toMatch(/✕ violated in run \d+: once-each\. Ticket \d+ was handed out twice\./);
    expect(out).toMatch(/\d+ states covered/);
    const withoutView = writeTempFile("no-view.ts", readManualExample().replace(/^ {2}view: .*$/m, ""));
    const { out: undetected } = await runFieldbook("campaign", withoutView, "--search", "feedback", "--runs", "5");
    expect(undetected).toContain("this system's nodes don't define a `view`.");
  });

  it("runs scripted faults and reports missing fields", async () => {
    const faults = writeTempFile(
      "faults.json",
      JSON.stringify([{ kind: "crash", at: 100_000, until: 200_000, node: "n1" }]),
    );
    const args = ["campaign", tickets, "--mutant", "forgets", "--runs", "20", "--threads", "1", "--faults"];
    const { out } = await runFieldbook(...args, faults);
    expect(out).toMatch(/✕ violated in \d+ of 20 runs/);
    expect(out).toContain(`--mutant forgets --faults ${faults}\n`);
    for (const [fault, message] of [
      [{ kind: "crush" }, "Fault 0 (crush): unknown fault kind. Use crash."],
      [{ kind: "crash", at: 1, until: 2, nodes: ["n1"] }, 'Fault 0 (crash): it has no field "nodes"'],
    ] as const) {
      writeFileSync(faults, JSON.stringify([fault]));
      const invalid = await runFieldbook(...args, faults);
      expect([invalid.code, invalid.err]).toEqual([2, expect.stringContaining(`${faults}: ${message}`)]);
    }
  });

  it("loads a system from a file", async () => {
    expect((await runFieldbook("campaign", tickets, "--runs", "40", "--threads", "1")).code).toBe(0);
  });
});

describe("fieldbook shrink and replay", () => {
  const saved = getTempPath("forgets.json");

  it("print the minimal run, why each part is required, and the correct system's verdict", async () => {
    const { code, out, err } = await runFieldbook("shrink", tickets, "--mutant", "forgets", "--save", saved);
    expect(code).toBe(1);
    expect(out).toContain("✕ violated: once-each. Ticket 1 was handed out twice.");
    expect(out).toContain("2 operations, 1 fault. Shrunk to 5 events in");
    expect(out).toMatch(/ms {2}n1 {2}crashes/);
    expect(out).toMatch(/ms {2}n1 {2}receives take from c\d → last ticket 1\n/);
    expect(out).toMatch(/ms {2}c\d {2}receives reply: take → 1\n/);
    expect(out).toMatch(/Without the crash of n1 from .* the failure goes away\./);
    expect(out).toMatch(/The correct system with the same faults and requests: ✓ holds\.\n$/);
    expect(err).toContain(`fieldbook replay ${saved} --system ${tickets}\n`);
  });

  it("print node logs", async () => {
    const logging = writeTempFile(
      "logging.ts",
      readManualExample().replaceAll("ctx.reply(", 'ctx.log("issued a ticket"), ctx.reply('),
    );
    const { out } = await runFieldbook("shrink", logging, "--mutant", "forgets");
    expect(out).toMatch(/receives take from c\d, logs “issued a ticket” → last ticket 1\n/);
  });

  it("show unanswered requests and collapse repeated events", { timeout: 60_000 }, async () => {
    const reply = 'ctx.reply(message, { type: "take_ok", ticket: state.last });';
    const silent = writeTempFile("silent.ts", readManualExample().replace(reply, ""));
    expect((await runFieldbook("shrink", silent, "--budget", "100")).out).toMatch(
      /ms {2}c\d {2}requests “take”: n1 receives the request but doesn't reply\n/,
    );
    const busy = writeTempFile(
      "busy.ts",
      readManualExample().replace(reply, 'ctx.reply(message, { type: "error", code: 11, text: "busy" });'),
    );
    const { out } = await runFieldbook("shrink", busy, "--budget", "100");
    expect(out).toMatch(/got no response except “busy” for \d\.\d s, although n1 was up\./);
    expect(out).toMatch(
      /ms {2}c\d {2}requests “take”: n1 rejects it: busy\n.* \d+ more attempts failed: n1 rejects it: busy\n/,
    );
    expect(out.split("\n").length).toBeLessThan(40);
  });

  it("don't overwrite an existing file", async () => {
    const before = readFileSync(saved, "utf8");
    const { code, err } = await runFieldbook("shrink", tickets, "--mutant", "forgets", "--save", saved);
    expect(code).toBe(2);
    expect(err).toContain("already exists. Use --force to overwrite it");
    expect(readFileSync(saved, "utf8")).toBe(before);
  });

  it("require the file of a system that isn't built in", async () => {
    const { code, err } = await runFieldbook("replay", saved);
    expect([code, err]).toEqual([2, expect.stringContaining("Pass its file with --system PATH")]);
  });

  it("reproduce the same run from the file", async () => {
    const { code, out } = await runFieldbook("replay", saved, "--system", tickets);
    expect(code).toBe(1);
    expect(out).toContain(
      "The run is identical, event for event. The code hasn't changed since this counterexample was saved. It still violates",
    );
  });

  it("report changed code after a custom system's file is edited", async () => {
    const changed = writeTempFile("changed.ts", readManualExample().replace("state.last += 1", "state.last += 2"));
    const { out } = await runFieldbook("replay", saved, "--system", changed);
    expect(out).toContain("The code has changed since");
  });

  it("replay with a fault removed or moved, and show where the traces diverge", async () => {
    const { code, out } = await runFieldbook("replay", saved, "--system", tickets, "--without", "1");
    expect(code).toBe(0);
    expect(out).toContain("✕ violated. The run is identical");
    expect(out).toMatch(/With the changed faults: ✓ holds\n {2}The traces match for [\d,]+ lines and diverge at/);
    const list = (await runFieldbook("replay", saved, "--system", tickets)).out;
    expect(list).toMatch(/Faults\n {2}1\. crash of n1 from [\d.]+ ms to [\d.]+ ms\n$/);
    const moved = await runFieldbook("replay", saved, "--system", tickets, "--move", "1=0.5-0.6");
    expect(moved.out).toContain("1. crash of n1 from 0.5 ms to 0.6 ms");
  });

  it("compare with the correct system under the same faults", async () => {
    const { code, out } = await runFieldbook("replay", saved, "--system", tickets, "--beside", "correct");
    expect(code).toBe(1);
    expect(out).toMatch(
      /With the correct system: ✓ holds\n {2}The traces match for [\d,]+ lines and diverge at [\d.]+ ms: originally, n1 holds last ticket 0; with the correct system, n1 holds last ticket 1\./,
    );
  });

  it.each([
    [["--without", "2"], "--without takes a fault number, from 1 to 1"],
    [["--move", "1=9-3"], "--move takes number=from-to in ms"],
    [["--beside", "none"], "--beside takes correct, "],
  ])("reject %j and suggest a fix", async (args, message) => {
    const { code, err } = await runFieldbook("replay", saved, "--system", tickets, ...args);
    expect([code, err]).toEqual([2, expect.stringContaining(message)]);
  });

  it("report when the code no longer fails", async () => {
    const fixed = writeTempFile("fixed.ts", readManualExample().replace("durable: [] }", 'durable: ["last"] }'));
    const { code, out } = await runFieldbook("replay", saved, "--system", fixed);
    expect(code).toBe(0);
    expect(out).toContain('It no longer violates "once-each".');
  });

  it("report which nodes are down", async () => {
    const election = writeTempFile("election.ts", readManualExample(1));
    const { out } = await runFieldbook("shrink", election, "--mutant", "a-third", "--nodes", "5", "--budget", "100");
    expect(out).toMatch(/5 nodes \(n\d is down\)/);
  });

  it("have nothing to shrink when nothing fails", async () => {
    const { code, out } = await runFieldbook("shrink", tickets, "--runs", "20");
    expect(code).toBe(0);
    expect(out).toContain("no run violates a property");
  });
});

describe("fieldbook mutants", () => {
  it("prints a table, or the same data as JSON", async () => {
    const { code, out } = await runFieldbook("mutants", tickets);
    expect(code).toBe(0);
    expect(out).toMatch(/✓ tickets +forgets +\d+ +\d+\.\d\d +5 /);
    expect(out).toContain("1 of 1 found; median counterexample: 5 events");
    const rows = JSON.parse((await runFieldbook("mutants", tickets, "--json")).out) as Record<string, unknown>[];
    expect(rows).toMatchObject([{ system: "tickets", mutant: "forgets", found: true, events: 5 }]);
    expect(Object.keys(rows[0]!)).toEqual([
      "system",
      "mutant",
      "found",
      "correct",
      "property",
      "runs",
      "seconds",
      "events",
      "shrinkSeconds",
    ]);
  });

  it("doesn't count a failure that the correct system shares", async () => {
    const faulty = writeTempFile("faulty.ts", readManualExample().replace('durable: ["last"]', "durable: []"));
    const { code, out } = await runFieldbook("mutants", faulty);
    expect(code).toBe(1);
    expect(out).toMatch(/✕ tickets +forgets/);
    expect(out).toContain(
      "tickets: the correct system fails in the same way as forgets. Fix the system or its property first.",
    );
    const { out: shrunk } = await runFieldbook("shrink", faulty, "--mutant", "forgets");
    expect(shrunk).toContain("So the injected bug isn't the cause. Fix the system or its property.");
  });

  it("fails when a mutant isn't found", async () => {
    const undetected = writeTempFile("blind.ts", readManualExample().replace('"crash", ', ""));
    const { code, out } = await runFieldbook("mutants", undetected, "--timeout", "1");
    expect(code).toBe(1);
    expect(out).toMatch(/✕ tickets +forgets/);
    expect(out).toContain("0 of 1 found");
  });
});

describe("fieldbook export", () => {
  it("writes a run for another program", async () => {
    const out = getTempPath("run.json");
    const exportResult = await runFieldbook("export", "swim", "--format", "perfetto", "--seed", "3", "--output", out);
    expect(exportResult).toMatchObject({ code: 0, out: "" });
    expect(existsSync(out)).toBe(true);
    expect(JSON.parse(readFileSync(out, "utf8"))).toHaveProperty("traceEvents");
    expect((await runFieldbook("export", "swim", "--format", "jepsen")).out).toContain(":type :invoke");
  });
});

describe("invalid input", () => {
  it.each([
    [["campaign", "rafft"], 'Unknown system "rafft". Did you mean raft? For a full list, run: fieldbook list'],
    [["campaign", "./none.ts"], "No such file: ./none.ts. Pass the path of a file that exports a system."],
    [
      ["shrink", "swim", "--mutant", "none"],
      'The system "swim" has no mutant "none". For a full list, run: fieldbook run swim --help',
    ],
    [["campaign", "swim", "--runs", "many"], '--runs takes an integer from 1 to 100000000; got "many".'],
    [["campaign", "swim", "--nodes", "900"], "--nodes takes an integer from "],
    [
      ["campaign", "swim", "--faults", "bad"],
      '--faults takes swarm, calm, a file, or fault types; got "bad". "swim" tolerates: ',
    ],
    [["export", "swim", "--format", "pdf"], 'Unknown format "pdf". Formats: otlp, perfetto, shiviz, jepsen.'],
    [["replay", "none.json"], "Can't read none.json: no such file."],
  ])("%j gets a one-sentence error and exit code 2", async (args, message) => {
    const { code, err } = await runFieldbook(...args);
    expect(code).toBe(2);
    expect(err).toContain(message);
    expect(err).not.toContain("    at ");
  });

  it("in a file: no system, a file that can't be loaded, a handler that throws", async () => {
    writeFileSync(getTempPath("empty.ts"), "export const nothing = 1;\n");
    writeFileSync(getTempPath("broken.ts"), "export const = 1;\n");
    writeFileSync(getTempPath("throws.ts"), readManualExample().replace("state.last += 1;", "throw new Error('oh');"));
    expect((await runFieldbook("campaign", getTempPath("empty.ts"))).err).toContain(
      "exports no system. Export one: export const",
    );
    expect((await runFieldbook("campaign", getTempPath("broken.ts"))).err).toContain("can't be loaded: ");
    writeFileSync(getTempPath("imports.ts"), '\nimport { System } from "@fieldbook/lab";\n');
    expect((await runFieldbook("campaign", getTempPath("imports.ts"))).err).toMatch(
      /can't be loaded: .*'System' \(.*imports\.ts:2\)\. Import types with `import type`/,
    );
    const thrown = await runFieldbook("campaign", getTempPath("throws.ts"), "--runs", "5", "--threads", "1");
    expect(thrown.code).toBe(1);
    expect(thrown.out).toMatch(/seeds 1, 2, 3, 4, 5: no-error\. n1 \(booth\) at \d+\.\d+ s: oh \(.*throws\.ts:17\)/);
  });

  it("in a property: reports its line", async () => {
    writeFileSync(
      getTempPath("checker.ts"),
      readManualExample().replace("const seen =", "throw new Error('oh');\nconst seen ="),
    );
    const line = /Seed 1: the check for property "once-each" threw an error: oh \(.*checker\.ts:\d+\)/;
    expect((await runFieldbook("campaign", getTempPath("checker.ts"), "--runs", "5", "--threads", "1")).err).toMatch(
      line,
    );
    expect((await runFieldbook("shrink", getTempPath("checker.ts"))).err).toMatch(line);
  });

  it("in a scripted run: reports the call that matches no operation", async () => {
    const counterexamples =
      'counterexamples: { forgets: { nodes: 1, until: 100_000, calls: [{ at: 10_000, f: "sell" }] } },\n  mutants:';
    writeFileSync(getTempPath("scripted.ts"), readManualExample().replace("mutants:", counterexamples));
    const { code, err } = await runFieldbook("shrink", getTempPath("scripted.ts"), "--mutant", "forgets");
    expect(code).toBe(2);
    expect(err).toMatch(
      /^fieldbook: .*: c1 has no "sell", scripted at 10 ms; the workload generates "take" for n1\.\n$/,
    );
  });

  it("in a counterexample: reports the invalid field", async () => {
    const bad = writeTempFile("bad.json", '{"format": "fieldbook counterexample 2"}');
    expect((await runFieldbook("replay", bad)).err).toContain('"system" must be a string; got nothing.');
  });
});
