import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { post, useProbe } from "./probe.fixture.ts";

const service = join(import.meta.dirname, "testdata/states.mjs");
const probe = useProbe(`create table orders (id text primary key, is_paid boolean);
  create table carts (id text, title text); insert into carts values ('pi_a', 'old');
  create table users (id serial, email text unique); create table members (id int primary key, slot int unique)`);
const isMissing = ["postgres", "redis-server"].some((name) => spawnSync(name, ["--version"]).status !== 0);

const paid = (retries: boolean) => `# @idempotent\ncurl localhost/paid --json '{"order":"pi_a","retries":${retries}}'`;
const files = {
  wallet: post("spend"),
  kill: post("save"),
  early: post("checkout") + paid(true),
  caused: post("charge") + paid(false),
  cache: `${post("rename")}curl localhost/title`,
  "cache outage": `${post("rename-patiently")}curl localhost/title`,
  redelivery: `# @idempotent\ncurl localhost/event --json '{"id":"a"}'`,
  limit: `# @setup\n# @name ann\ncurl localhost/signup --json '{"email":"ann@example.com"}'
curl localhost/join --json '{"user":{{ann.response.body.$.id}}}'`,
};

/** Runs one case, because the rest of the search has its own tests. */
async function runCase(name: keyof typeof files, id: string, env: string, args = [service], requests = files[name]) {
  const project = { "requests.http": requests, "probe.env": env };
  const options = [
    "--schema",
    "schema.sql",
    "--env",
    "probe.env",
    "--case",
    id,
    ...(name.startsWith("cache") ? ["--redis"] : []),
  ];
  return probe(`${name}-${env}-${args.length}`, project, ...options, ...args);
}

describe.skipIf(isMissing)("states beyond the samples (needs postgres and redis-server)", { timeout: 290_000 }, () => {
  it.each([
    ["early", "1.6001", "review lost POST /paid (orders)"],
    ["caused", "1.6001", "review lost POST /paid (orders)"],
    ["cache", "1.5002", "review lost POST /rename (redis:title)"],
    ["cache outage", "1.5003", "review lost POST /rename-patiently (redis:title)"],
    ["redelivery", "1.9001", "review duplicate POST /event (users)"],
    ["limit", "2.7001", "failed race POST /join with itself (members)"],
  ] as const)("finds the %s bug, and passes its fix", async (name, id, key) => {
    const buggy = await runCase(name, id, "");
    expect(buggy.keys, buggy.stdout).toEqual([key]);
    const fixed = await runCase(name, id, "FIXED=1");
    expect([fixed.exitCode, fixed.keys], fixed.stdout).toEqual([0, []]);
  });

  it.each([
    ["early", "1.6001"],
    ["cache", "1.5002"],
  ] as const)("fails the %s bug with the line that it offers", async (name, id) => {
    const plain = await runCase(name, id, "");
    const [, line, declaration] = /To fail, add above requests\.http:(\d+): (.*)/.exec(plain.stdout)!;
    const requests = files[name].split("\n").toSpliced(Number(line) - 1, 0, declaration!);
    const declared = await runCase(name, id, "", [service], requests.join("\n"));
    expect([plain, declared].map(({ exitCode }) => exitCode)).toEqual([2, 1]);
  });

  it("leaves a lost update to a key with a short TTL for review", async () => {
    const { keys, stdout } = await runCase("wallet", "1.7001", "");
    expect(keys, stdout).toEqual(["review race POST /spend with itself (redis:wallet)"]);
  });

  it.each([
    ["the simulator", [service]],
    ["a real process", ["--run", `"${process.execPath}" "${service}"`, "--instances", "1", "--settle", "1"]],
  ])("kills %s right after a response that's ahead of its write", async (_name, args) => {
    const { keys, stdout } = await runCase("kill", "1.3001", "", args);
    expect(keys, stdout).toEqual(["failed lost POST /save (orders)"]);
  });
});
