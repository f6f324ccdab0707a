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
  mixed: post("import", "hook") + [1, 1].map((sold) => `curl localhost/count --json '{"sold":${sold}}'\n`).join(""),
  late: [2, 1].map((sold) => `curl localhost/count --json '{"sold":${sold}}'\n`).join(""),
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
    expect([fixed.exitCode, fixed.keys], fixed.stdout).toEqual([0, left]);
  });

  it("passes a late event that's ignored, and says that it changed nothing", async () => {
    const { exitCode, stdout } = await run("late", "FIXED=1", "--quick", service);
    expect(stdout).toContain("Skipped for POST /count: it changed nothing");
    expect(lastLine(stdout)).toContain("POST /count (requests.http:2) changed nothing");
    expect(exitCode, stdout).toBe(0);
  });

  it.each([
    ["hook", ["--quick", service]],
    ["hook", ["--quick", "--strict", service]],
    ["hook", ["--case", "1.1", ...realProcess]],
    ["conflict", ["--quick", service]],
  ] as const)("passes a lost write behind an error body, and names it last: %s %j", async (name, args) => {
    const { exitCode, keys, stdout } = await run(name, "", ...args);
    expect([exitCode, keys], stdout).toEqual([0, []]);
    expect(lastLine(stdout)).toMatch(/POST \/\w+ \(requests.http:1\) lost a write behind a 2xx/);
  });

  it("has no such line if the error gets a 500", async () => {
    expect(lastLine((await run("hook", "FIXED=1", "--quick", service)).stdout)).toContain("isn't proof");
  });

  it("names both kinds on the last line of a failed run", async () => {
    const { exitCode, stdout } = await run("mixed", "", "--quick", "--strict", service);
    expect(exitCode, stdout).toBe(1);
    expect(lastLine(stdout)).toMatch(/POST \/count \(requests.http:4\) changed nothing.*POST \/hook .* lost a write/);
    expect(lastLine(stdout)).not.toContain("/import");
  });

  it("sends a real process the real time, and both orders before the payments overlap", async () => {
    const { keys, stdout } = await run("oversell", "", "--case", "4.2001", ...realProcess);
    expect(keys, stdout).toEqual([oversold]);
    expect(stdout).toMatch(/To reproduce.*\/orders.*\/orders.*\/pay/s);
  });
});
