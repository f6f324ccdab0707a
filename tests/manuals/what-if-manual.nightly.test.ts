import { runProgram } from "@fieldbook/cli";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { makeWhatIfExample } from "../../tools/make-what-if-example.ts";
import { repoPath } from "../../tools/shared/paths.mjs";

const manual = readFileSync(repoPath("docs/guides/whatif.md"), "utf8");
const records = "editions/beacon-wireless/objectives/radius.csv";
const dir = mkdtempSync(join(tmpdir(), "fieldbook-what-if-"));
afterAll(() => rmSync(dir, { recursive: true }));

async function run(command: string): Promise<{ code: number; out: string; err: string }> {
  let out = "";
  let err = "";
  const terminal = { out: (text: string) => (out += text), err: (text: string) => (err += text), interactive: false };
  const paths: Readonly<Record<string, string>> = {
    [records]: repoPath(records),
    "radius.yaml": join(dir, "radius.yaml"),
  };
  const code = await runProgram(
    command.split(" ").map((arg) => paths[arg] ?? arg),
    terminal,
  );
  return { code, out, err };
}

it("the example's records match its generator's output", () => {
  const getFirstLines = (text: string): readonly string[] => text.split("\n").slice(0, 25);
  expect(getFirstLines(readFileSync(repoPath(records), "utf8"))).toEqual(getFirstLines(makeWhatIfExample(30)));
});

it(
  "the manual's command prints what the manual shows, and writes a graph that runs",
  { timeout: 120_000 },
  async () => {
    const command = /^fieldbook (whatif .*)$/m.exec(manual)![1]!;
    const documented = /It prints:\n\n```\n(.*?)```/s.exec(manual)![1]!;
    const { code, out } = await run(command);
    expect(out).toBe(documented);
    expect(code).toBe(1);
    const simulated = await run("simulate radius.yaml --runs 1");
    expect([simulated.code, simulated.err]).toEqual([0, ""]);
    expect(simulated.out).toContain("radius, ");
  },
);

it("the manual lists the real options", async () => {
  const help = (await run("whatif --help")).out;
  const flags = new Set(manual.match(/(?<=`)--[a-z]+/g));
  expect([...flags].filter((flag) => !help.includes(flag))).toEqual([]);
});
