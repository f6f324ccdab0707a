import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { post, useProbe } from "./probe.fixture.ts";

const service = join(import.meta.dirname, "testdata/shop.mjs");
const probe = useProbe(`create table orders (id serial primary key, state text default 'new');
  create table stock (sold int); insert into stock values (0)`);
const isMissing = ["postgres", "redis-server"].some((name) => spawnSync(name, ["--version"]).status !== 0);

const buy = (name: string) => `# @name ${name}\ncurl localhost/orders --json '{"at":{{$timestamp}}}'
curl localhost/pay --json '{"id":{{${name}.response.body.$.id}}}'\n`;
const files = {
  oversell: buy("ann") + buy("bob"),
  session: `# @setup\n${post("login", "save", "logout")}`,
  swallowed: post("import"),
  hook: post("hook"),
  conflict: post("take"),
  late: [2, 1].map((sold) => `curl localhost/count --json '{"sold":${sold}}'\n`).join(""),
  declared: [2, 1].map((sold) => `curl localhost/count --json '{"sold":${sold}}'\n`).join("# @read\n"),
};
const oversold = "failed race POST /pay with another POST /pay (stock)";

const lastLine = (text: string): string => text.trimEnd().split("\n").at(-1)!;
const realProcess = ["--run", `"${process.execPath}" "${service}"`, "--instances", "1", "--settle", "1"];

function run(name: keyof typeof files, env: string, ...args: string[]) {
  const project = { "requests.http": files[name], "probe.env": env };
  return probe(`${name}-${env}-${args.length}`, project, "--schema", "schema.sql", "--env", "probe.env", ...args);
}

describe.skipIf(isMissing)("a shop (needs postgres and redis-server)", { timeout: 290_000 }, () => {
  it.each([
    ["oversell", "4.2001", oversold, []],
    ["session", "3.2001", "review race POST /logout with POST /save (redis:session)", []],
    ["swallowed", "1.1", "failed lost POST /import (orders)", ["review lost POST /import (orders)"]],
  ] as const)("finds the %s bug, and passes its fix", async (name, id, key, left) => {
    const buggy = await run(name, "", "--case", id, service);
    expect(buggy.keys, buggy.stdout).toEqual([key]);
    const fixed = await run(name, "FIXED=1", "--case", id, service);
    expect([fixed.exitCode, fixed.keys], fixed.stdout).toEqual([left.length > 0 ? 2 : 0, left]);
  });

  it("has no verdict for a late event that changes nothing, until it's declared", async () => {
    const { exitCode, stdout } = await run("late", "FIXED=1", "--quick", service);
    expect(stdout).toMatch(/No verdict for POST \/count: it changed nothing.*"# @read".*requests.http:2/);
    expect(exitCode, stdout).toBe(2);
    expect((await run("declared", "FIXED=1", "--quick", service)).exitCode).toBe(0);
  });

  it.each([
    ["hook", ["--quick", service]],
    ["hook", ["--case", "1.1", ...realProcess]],
    ["conflict", ["--quick", service]],
  ] as const)("has no verdict for a lost write behind an error body: %s %j", async (name, args) => {
    const { exitCode, report, stdout } = await run(name, "", ...args);
    expect([exitCode, report.findings.map(({ status }) => status)], stdout).toEqual([2, ["review"]]);
    expect(stdout).toContain("responds with a 2xx and an error in its body");
  });

  it("reaches a verdict with either line that a finding for review offers", async () => {
    const { key, toFail } = (await run("hook", "", "--quick", service)).report.findings[0]!;
    const settle = async (name: string, project: Record<string, string>) =>
      (await probe(name, project, "--schema", "schema.sql", "--quick", service)).exitCode;
    expect(await settle("accepted", { "requests.http": files.hook, "probe-accepted.txt": key })).toBe(0);
    expect(await settle("strict", { "requests.http": `${toFail}\n${files.hook}` })).toBe(1);
  });

  it("passes if the error gets a 500", async () => {
    expect(lastLine((await run("hook", "FIXED=1", "--quick", service)).stdout)).toContain("isn't proof");
  });

  it("sends a real process the real time, and both orders before the payments overlap", async () => {
    const { keys, stdout } = await run("oversell", "", "--case", "4.2001", ...realProcess);
    expect(keys, stdout).toEqual([oversold]);
    expect(stdout).toMatch(/To reproduce.*\/orders.*\/orders.*\/pay/s);
  });
});
