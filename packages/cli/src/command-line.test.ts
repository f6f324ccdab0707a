import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { renderCommandReference } from "./command-reference.ts";
import { commands, runProgram } from "./program.ts";

async function runCli(...args: string[]): Promise<{ code: number; text: string }> {
  let text = "";
  const write = (chunk: string): string => (text += chunk);
  return { code: await runProgram(args, { out: write, err: write, interactive: false }, {}), text };
}

const reference = await renderCommandReference();

it("matches docs/reference/commands.md (to regenerate it, run `npm run docs:commands`)", async () => {
  await expect(reference).toMatchFileSnapshot("../../../docs/reference/commands.md");
});

describe("the top-level help", () => {
  const listNames = (text: string): readonly string[] =>
    (text.match(/(?<=^ {2})(?!fieldbook)[a-z]+/gm) ?? []).toSorted();
  const names = Object.keys(commands).toSorted();

  it.each([[[]], [["--help"]], [["-h"]], [["help"]]])("fits an 80 by 24 terminal for %j", async (args) => {
    const { code, text } = await runCli(...args);
    const lines = text.trimEnd().split("\n");
    expect(code).toBe(0);
    expect(lines.length).toBeLessThan(24);
    expect(lines.filter((line) => line.length > 80)).toEqual([]);
    expect(listNames(text)).toEqual(names.filter((name) => commands[name]!.group === "handbook"));
    expect(text).toContain("fieldbook help --all");
  });

  it("has an example for each way to use the handbook", async () => {
    const { text } = await runCli("--help");
    expect(text.match(/(?<=^ {2}fieldbook )[a-z]+/gm)).toEqual(["docs", "rehearse", "edition"]);
  });

  it.each(["help --all", "--help --all"])("lists every command and the exit codes for %s", async (line) => {
    const { code, text } = await runCli(...line.split(" "));
    expect(code).toBe(0);
    expect(listNames(text)).toEqual([...names, "help"].toSorted());
    expect(text).toContain("Exit codes:");
  });

  it("still has help and suggestions for the commands that it leaves out", async () => {
    expect(await runCli("help", "shrink")).toEqual({ code: 0, text: expect.stringContaining("--mutant") as string });
    expect(await runCli("shrnk")).toEqual({ code: 2, text: expect.stringContaining("Did you mean shrink?") as string });
  });
});

it("lists exit codes once in every command's help", () => {
  const pages = reference.split("\n## ");
  expect(pages.length).toBeGreaterThan(40);
  for (const page of pages) expect(page.match(/Exit codes:/g), page).toHaveLength(1);
});

it.each([
  ["test --unknown", 254],
  ["completion tcsh", 2],
  ["run test", 2],
])("uses Maelstrom's exit code for invalid input only in `test`: %s", async (line, code) => {
  expect((await runCli(...line.split(" "))).code).toBe(code);
});

it.each(["--output", "-o"])("writes a file with %s", async (flag) => {
  const directory = mkdtempSync(join(tmpdir(), "fieldbook-flags-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = join(directory, "run.json");
  expect((await runCli("export", "raft", "--format", "perfetto", flag, file)).code).toBe(0);
  expect(existsSync(file)).toBe(true);
});

describe("run", () => {
  const raft = ["run", "raft", "--runs", "1", "--json"];

  it("treats --mutant as the mistake parameter", async () => {
    const expected = await runCli(...raft, "--param", "mistake=half-elects");
    expect(await runCli(...raft, "--mutant", "half-elects")).toEqual(expected);
  });

  it("exits with 1 on a violation", async () => {
    expect((await runCli(...raft, "--mutant", "half-elects")).code).toBe(1);
    expect((await runCli(...raft)).code).toBe(0);
  });
});

describe("bash completion", async () => {
  const { text: script } = await runCli("completion", "bash");

  it.each([
    ["sh", "shrink"],
    ["slo ba", "backtest"],
    ["run raft --ti", "--timeout"],
    ["drill check a.yaml --r", "--runs"],
    ["export raft --ou", "--output"],
    ["help sh", "shrink"],
    ["help --a", "--all"],
    ["slo help ba", "backtest"],
    ["completion z", "zsh"],
    ["check hist", ""],
  ])("completes %s", (typed, expected) => {
    const call = `COMP_WORDS=(fieldbook ${typed}); COMP_CWORD=${typed.split(" ").length}; _fieldbook; echo "\${COMPREPLY[*]}"`;
    expect(execFileSync("bash", ["-c", `${script}${call}`], { encoding: "utf8" }).trim()).toBe(expected);
  });
});
