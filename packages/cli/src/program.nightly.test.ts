import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { claims } from "@fieldbook/book";
import { runCommandLine } from "./command-line.ts";
import { verifyClaims } from "./commands/verify.ts";
import { runFieldbook, useTempDir } from "./fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();

describe("fieldbook", () => {
  it("lists commands and examples in the help", async () => {
    const { code, out } = await runFieldbook("help", "--all");
    expect(code).toBe(0);
    for (const word of ["run", "verify", "check", "list", "Examples:"]) expect(out).toContain(word);
  });

  it("reports the line of an error in a user's file and rethrows internal errors", async () => {
    const buggyFile = writeTempFile("buggy.mjs", "export const setup = () => nothing;\n");
    const { setup } = (await import(/* @vite-ignore */ buggyFile)) as { setup: () => void };
    let err = "";
    const terminal = { out: () => undefined, err: (text: string) => (err += text), interactive: false };
    const runAction = (action: () => void): Promise<unknown> =>
      runCommandLine(
        {
          go: { description: "", group: "other", load: async () => (program) => program.command("go").action(action) },
        },
        ["go"],
        terminal,
      );
    expect(await runAction(setup)).toBe(2);
    expect(err).toBe(`fieldbook: nothing is not defined (${buggyFile}:1)\n`);
    await expect(runAction(() => void JSON.parse("{"))).rejects.toThrow(SyntaxError);
  });

  it("prints help when run without arguments", async () => {
    const { code, out, err } = await runFieldbook();
    expect([code, err]).toEqual([0, ""]);
    expect(out).toContain("Examples:");
  });

  it("omits uninformative defaults", async () => {
    expect((await runFieldbook("run", "--help")).out).not.toContain("{}");
  });

  it("shows the parameters of an experiment and of a chapter's scenario", async () => {
    const { code, out } = await runFieldbook("run", "quorum-register", "--help");
    expect([code, out]).toEqual([0, expect.stringContaining("Usage: fieldbook run [options] <experiment>")]);
    expect(out).toContain("  nodes: an integer from 1 to 7 (default: 3)\n");
    const scenario = claims.find(({ id }) => id === "a-deaf-leader-stops-all-writes")!.experiment.id;
    expect((await runFieldbook("run", scenario, "--help")).out).toContain("  quorumTimeout: ");
    expect((await runFieldbook("run", "raft", "--help")).out).toMatch(
      /^ {6}vote-not-durable: A server forgets its vote /m,
    );
  });

  it.each([
    [["frobnicate"], "unknown command 'frobnicate'"],
    [["run"], "missing required argument 'experiment'"],
    [["check", "x", "--modle", "kv"], "unknown option '--modle'\n(Did you mean --model?)"],
    [["run", "quorum-register", "--sed", "1"], "unknown option '--sed'"],
  ])("rejects %j with exit code 2 and points to the help", async (args, message) => {
    const { code, err } = await runFieldbook(...args);
    expect(code).toBe(2);
    expect(err).toContain(message);
    expect(err).toContain("--help");
  });
});

describe("fieldbook list", () => {
  it("names every experiment with its parameters, and every claim", async () => {
    const { out } = await runFieldbook("list");
    expect(out).toContain("ordered-register – A register with ordered writes");
    expect(out).toContain("applyInOrder=on  apply writes in order; on or off");
    expect(out).toContain("abd-is-linearizable");
    expect(out).toMatch(/raft – Raft.*; \d+ known bugs/);
    expect(out).toContain("  deaf-leader – A leader that can send but not receive (raft)\n");
    expect(out).toMatch(/ {2}chain-replication – .*\n {6}claims: any-copy-shows-new-then-old\n/);
    const data = JSON.parse((await runFieldbook("list", "--json")).out) as {
      experiments: { id: string }[];
      claims: { id: string }[];
    };
    expect(data.experiments.map(({ id }) => id)).toEqual(expect.arrayContaining(["retry-storm", "deaf-leader"]));
    expect(data.claims).toContainEqual(expect.objectContaining({ experiment: "deaf-leader", system: "raft" }));
    expect(data.claims.length).toBeGreaterThan(10);
  });
});

describe("fieldbook run", () => {
  it("prints the verdict, metrics, trace, and model limitations", async () => {
    const { code, out } = await runFieldbook(
      "run",
      "quorum-register",
      "--param",
      "nodes=5",
      "-p",
      "read=3",
      "--param",
      "write=3",
    );
    expect(code).toBe(0);
    expect(out).toMatch(/✓ holds: linearizable\. All \d+ operations fit a single order/);
    expect(out).toContain("nodes = 5   (an integer from 1 to 7)");
    expect(out).toMatch(/events, trace [0-9a-f]{16}/);
    expect(out).toContain("What the model leaves out:");
  });

  it("prints each metric with a confidence interval", async () => {
    const knee = ["run", "utilisation-knee", "--param", "seconds=20"];
    expect((await runFieldbook(...knee)).out).toMatch(
      /^wait: [\d.]+ service times in this run; [\d.]+ ± [\d.]+ over 5 runs/m,
    );
    expect((await runFieldbook(...knee, "--runs", "1")).out).toMatch(
      /^wait: [\d.]+ service times \(one run, so no interval\)/m,
    );
  });

  it("gives the same run for the same seed, as JSON", async () => {
    const args = ["run", "retry-storm", "--seed", "7", "--json"];
    const first = JSON.parse((await runFieldbook(...args)).out) as { traceHash: string; seed: number };
    const second = JSON.parse((await runFieldbook(...args)).out) as { traceHash: string };
    expect(first.seed).toBe(7);
    expect(second.traceHash).toBe(first.traceHash);
  });

  it.each([
    [["nosuch"], 'Unknown experiment "nosuch". For a full list, run: fieldbook list'],
    [["retry-strom"], 'Unknown experiment "retry-strom". Did you mean retry-storm, '],
    [["./nosuch.ts"], "No such file: ./nosuch.ts."],
    [["raft", "--param", "mistake=sleeps"], 'Parameter "mistake" takes one of none, '],
    [["quorum-register", "--param", "nodes=9"], 'Parameter "nodes" takes an integer from 1 to 7; got 9.'],
    [["quorum-register", "--param", "nodes=many"], 'Parameter "nodes" takes an integer from 1 to 7; got "many".'],
    [
      ["quorum-register", "--param", "color=red"],
      `Unknown parameter "color". This experiment's parameters: nodes, read`,
    ],
    [["quorum-register", "--param", "nodes"], '--param takes name=value, such as --param nodes=5; got "nodes".'],
    [["quorum-register", "--param", "read=4"], "A read quorum of 4 needs at least that many nodes; got 3."],
    [["quorum-register", "--seed", "-1"], '--seed takes an integer from 0 to 4294967295; got "-1".'],
    [["quorum-register", "--seed", "4294967296"], '--seed takes an integer from 0 to 4294967295; got "4294967296".'],
    [["quorum-register", "--seed", "1.5"], '--seed takes an integer from 0 to 4294967295; got "1.5".'],
  ])("rejects %j with a one-sentence error and exit code 2", async (args, message) => {
    const { code, out, err } = await runFieldbook("run", ...args);
    expect(code).toBe(2);
    expect(out).toBe("");
    expect(err).toContain(`fieldbook: ${message}`);
    expect(err).not.toContain("    at ");
  });
});

describe("fieldbook check", () => {
  const event = (process: number, type: string, f: string, value: number | null): string =>
    JSON.stringify({ process, type, f, value });
  const good = writeTempFile(
    "good.jsonl",
    [
      event(0, "invoke", "write", 1),
      event(0, "ok", "write", 1),
      event(1, "invoke", "read", null),
      event(1, "ok", "read", 1),
    ].join("\n"),
  );
  const bad = writeTempFile(
    "bad.jsonl",
    [
      event(0, "invoke", "write", 1),
      event(0, "ok", "write", 1),
      event(1, "invoke", "read", null),
      event(1, "ok", "read", null),
    ].join("\n"),
  );

  it("exits with 0 when the history is valid", async () => {
    const { code, out } = await runFieldbook("check", good, "--model", "register");
    expect(code).toBe(0);
    expect(out).toContain("✓ Holds: linearizable");
    expect(out).toContain("2 operations (format: JSON, model: register)");
  });

  it("exits with 1 on a violation, and lists the operations and their lines", async () => {
    const { code, out } = await runFieldbook("check", bad, "--model", "register");
    expect(code).toBe(1);
    expect(out).toContain("✕ Violated: not linearizable.");
    expect(out).toContain("line 1: process 0  write 1");
    expect(out).toContain("line 3: process 1  read → null");
    const data = JSON.parse((await runFieldbook("check", bad, "--model", "register", "--json")).out) as {
      verdict: string;
      contradiction: { line: number }[];
    };
    expect(data.verdict).toBe("violated");
    expect(data.contradiction.map(({ line }) => line)).toEqual([1, 3]);
  });

  it("exits with 2 when the search limit is reached", async () => {
    const { code, out } = await runFieldbook("check", good, "--model", "register", "--max-steps", "1");
    expect(code).toBe(2);
    expect(out).toContain("? Unknown: No verdict within the limit of 1 step. Raise --max-steps");
  });

  it("reports unknown with exit code 2 when nothing was checked, in text and JSON", async () => {
    const nemesis = writeTempFile("nemesis.edn", "{:process :nemesis, :type :info, :f :start, :value nil}");
    const { code, out } = await runFieldbook("check", nemesis, "--model", "register");
    expect(code).toBe(2);
    expect(out).toContain("? Unknown: Nothing to check");
    expect(out).not.toContain("--max-steps");
  });

  it("numbers clients that are named by keywords, and checks them", async () => {
    const stale = event(1, "ok", "read", null).replace('"process":1', '"process":":client-1"');
    const keywordClients = writeTempFile(
      "named.jsonl",
      [
        event(0, "invoke", "write", 1),
        event(0, "ok", "write", 1),
        event(1, "invoke", "read", null).replace('"process":1', '"process":":client-1"'),
        stale,
      ].join("\n"),
    );
    const { code, out } = await runFieldbook("check", keywordClients, "--model", "register");
    expect(code).toBe(1);
    expect(out).toContain("2 operations");
    expect(out).toContain("client-1  read → null");
  });

  it("reports an error in the JSON output and on stderr", async () => {
    const { code, out, err } = await runFieldbook("check", join(dir, "missing.edn"), "--model", "kv", "--json");
    expect(code).toBe(2);
    const response = JSON.parse(out) as { verdict: string; error: string; model: string };
    expect(response).toMatchObject({ verdict: "unknown", model: "kv" });
    expect(response.error).toMatch(/^Can't read .*missing\.edn: no such file\.$/);
    expect(err).toContain(response.error);
  });

  it.each([
    ["latin-1", [0x7b, 0x0a, 0x22, 0xe9, 0x22], /latin-1\.edn:2: This file isn't UTF-8 text\. Save it as UTF-8/],
    ["damaged gzip", [0x1f, 0x8b, 0x08], /can't be decompressed: unexpected end of file/],
    ["zip", [0x50, 0x4b, 3, 4, 0x14, 0], /If it's an archive other than gzip, unpack it first/],
    [
      "Jepsen's store",
      [...Buffer.from("JEPSEN"), 0, 1],
      /is Jepsen's binary store\. Check the history itself: .*history\.edn/,
    ],
  ])("rejects %s instead of conflating different values", async (name, bytes, message) => {
    const path = writeTempFile(`${name}.edn`, new Uint8Array(bytes));
    const { code, err } = await runFieldbook("check", path, "--model", "register");
    expect(code).toBe(2);
    expect(err).toMatch(message);
  });

  const truncated = writeTempFile(
    "cut.edn",
    "{:process 0, :type :invoke, :f :read, :value nil}\n{:process 0, :type :ok, :f :re",
  );
  const completedTwice = writeTempFile(
    "twice.jsonl",
    [event(0, "invoke", "read", null), event(0, "ok", "read", null), event(0, "ok", "read", null)].join("\n"),
  );
  const unknownOperation = writeTempFile("unsupported.jsonl", event(0, "invoke", "frob", 1));

  it.each([
    [truncated, "register", "cut.edn", /line 2/i],
    [completedTwice, "register", "twice.jsonl", /line 3/i],
    [unknownOperation, "register", "unsupported.jsonl", /frob/],
    [good, "nosuch", "", /Unknown model "nosuch". --model takes one of register, cas-register, kv/],
    [join(dir, "missing.edn"), "register", "missing.edn", /Can't read .*: no such file/],
    [dir, "register", "", /it's a directory; pass a file/],
  ])("rejects %s against %s with exit code 2, the location, and a fix", async (path, model, name, message) => {
    const { code, err } = await runFieldbook("check", path, "--model", model);
    expect(code).toBe(2);
    expect(err).toContain(name);
    expect(err).toMatch(message);
    expect(err).not.toContain("    at ");
  });
});

describe("fieldbook verify", () => {
  // The gap between the two sides is so wide that 30 runs refute an inverted expectation.
  const original = claims.find(({ id }) => id === "twenty-hard-dependencies")!;
  const claim = {
    ...original,
    expect: { ...original.expect, seeds: 30 },
    control: { ...original.control, expect: { ...original.control.expect, seeds: 30 } },
  };

  it("verifies a claim and its control, and prints the results", async () => {
    const { code, out } = await runFieldbook("verify", "a-cache-key-without-the-customer");
    expect(out).toContain("✓ verified  a-cache-key-without-the-customer");
    expect(out).toContain("1 of 1 claims verified");
    expect(out).not.toContain("fieldbook shrink");
    expect(code).toBe(0);
  });

  it("suggests a command that shows the claim's bug", async () => {
    const { out } = await runFieldbook("verify", "a-sum-heard-twice-counts-twice", "--threads", "1");
    expect(out).toMatch(/: fieldbook shrink crdt-counters --mutant merge-adds\n$/);
  });

  it("exits with 1 when a claim's expectation is inverted", async () => {
    const inverted = { ...claim, expect: claim.control.expect, control: { ...claim.control, expect: claim.expect } };
    let out = "";
    const terminal = { out: (text: string) => (out += text), err: () => {}, interactive: false };
    expect(await verifyClaims([inverted], {}, terminal)).toBe(1);
    expect(out).toContain("✕ FALSE     twenty-hard-dependencies");
    expect(out).toContain("← not as expected");
    expect(out).toContain("0 of 1 claims verified");
  });

  it("reports a claim with only one side inverted as false, with the reason, and no stack trace", async () => {
    const halfInverted = { ...claim, expect: claim.control.expect };
    let out = "";
    const terminal = { out: (text: string) => (out += text), err: () => {}, interactive: false };
    expect(await verifyClaims([halfInverted], {}, terminal)).toBe(1);
    expect(out).toContain("✕ FALSE     twenty-hard-dependencies");
    expect(out).toContain("a claim that can't fail proves nothing");
    expect(out).not.toContain("    at ");
  });

  it("rejects an unknown claim and an invalid thread count", async () => {
    const unchanged = await runFieldbook("verify", "twenty-hard-dependencies", "--changed");
    expect(unchanged.code).toBe(0);
    expect(unchanged.out).toContain("Nothing to verify");
    expect((await runFieldbook("verify", "nosuch")).err).toContain('Unknown claim "nosuch". For a full list, run: ');
    expect((await runFieldbook("verify", "--threads", "0")).err).toContain("--threads takes an integer from 1 to 256");
  });
});
