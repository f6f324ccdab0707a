import { runProgram } from "@fieldbook/cli";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { makeDeliveryExample } from "../../tools/manuals/make-delivery-example.ts";
import { repoPath } from "../../tools/shared/paths.mjs";

const read = (path: string): string => readFileSync(repoPath(path), "utf8");
const manual = read("docs/guides/delivery.md") + read("docs/reference/delivery.md");

const repository = mkdtempSync(join(tmpdir(), "fieldbook-beacon-"));
const records = makeDeliveryExample(repository);
afterAll(() => rmSync(repository, { recursive: true }));

async function run(command: string): Promise<{ code: number; out: string; err: string }> {
  let out = "";
  let err = "";
  const terminal = { out: (text: string) => (out += text), err: (text: string) => (err += text), interactive: false };
  const tokens = [...command.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, token]) => quoted ?? token!);
  const args = tokens.map((token) =>
    token === "../beacon" ? repository : /\.(?:csv|jsonl)$/.test(token) ? repoPath(token) : token,
  );
  const code = await runProgram(args, terminal);
  return { code, out, err };
}

const example = /^fieldbook (delivery --repo \.\.\/beacon.*)$/m.exec(manual)![1]!;

describe("the example company", () => {
  it("matches the records stored in its edition", () => {
    expect(read("docs/examples/beacon-commits.txt")).toBe(records.history);
    expect(read("editions/beacon-wireless/delivery/deploys.jsonl")).toBe(records.deploys);
    expect(read("editions/beacon-wireless/delivery/incidents.csv")).toBe(records.incidents);
  });

  it("works with the manual's command", async () => {
    const { code, out, err } = await run(example);
    expect([code, err]).toEqual([0, ""]);
    for (const excerpt of /```text\n(.*?)…\n```/s.exec(manual)![1]!.split("…\n")) expect(out).toContain(excerpt);
  });
});

it("finds the example company's true numbers of deployments and failures", async () => {
  const { out } = await run(`${example.replace(/ --service \w+/, "")} --json`);
  const { services } = JSON.parse(out) as {
    services: { deploymentFrequency: { deployments: number }; changeFailRate: { repaired: { hits: number } } }[];
  };
  const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
  // Each failure has exactly one fix, deployed to one or two regions.
  const repairs = records.deploys
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line) as { id: string; environment: string; result: string })
    .filter(({ environment, result }) => environment.startsWith("production") && result === "success")
    .filter(({ id }) => /-(?:hotfix|rollback)/.test(id))
    .map(({ id }) => id.replace(/-(?:eu|us)$/, ""));
  expect(new Set(repairs).size).toBe(20);
  expect(sum(services.map(({ changeFailRate }) => changeFailRate.repaired.hits))).toBe(20);
  expect(sum(services.map(({ deploymentFrequency }) => deploymentFrequency.deployments))).toBe(172);
});

it("the manual lists the real flags", async () => {
  const help = (await run("delivery --help")).out;
  const otherCommands = /\b(?:g(?:h|lab) api|git init|git -C) [^`\n]*/g;
  const flags = new Set(manual.replaceAll(otherCommands, "").match(/--[a-z]+/g));
  expect([...flags].filter((flag) => !help.includes(flag))).toEqual([]);
});

it("a single release reports almost nothing", async () => {
  const result = await run(`delivery --deploys docs/examples/own-releases.csv --repo ${repoPath(".")}`);
  // A shallow clone of the project can't produce a report.
  expect(`${result.out}${result.err}`).toMatch(
    /Deployment frequency: once in|is a shallow clone|it isn't a Git repository/,
  );
});
