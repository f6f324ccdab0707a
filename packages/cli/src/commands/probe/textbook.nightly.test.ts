import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { post, useProbe } from "./probe.fixture.ts";

const service = join(import.meta.dirname, "testdata/textbook.mjs");
const probe = useProbe(`-- migrate:up
  create table seats (taken boolean, holder text); insert into seats values (false);
  create table accounts (id int primary key, cents int); insert into accounts values (1, 100), (2, 0);
  create table plans (paid_until timestamptz); insert into plans values ('2040-01-01');
  create table trials (ends timestamptz); insert into trials values ('2020-01-01');
  create table documents (data jsonb); insert into documents values ('{}');
  create table events (id int primary key); create table notes (text text);
  -- migrate:down
  drop table seats, notes`);
const withDatabase = ["--schema", "schema.sql"];
const isMissing = ["postgres", "redis-server"].some((name) => spawnSync(name, ["--version"]).status !== 0);

describe.skipIf(isMissing)("textbook bugs (needs postgres and redis-server)", { timeout: 290_000 }, () => {
  it.each([
    {
      name: "a seat, a transfer, and two dates",
      requests: `curl localhost/book -d user=ann\n${post("transfer", "renew", "resume")}`,
      args: withDatabase,
      keys: [
        "race POST /book with itself (responses)",
        "partial POST /transfer (accounts)",
        "race POST /renew with itself (plans)",
        "race POST /resume with itself (trials)",
      ],
    },
    {
      name: "a changed copy, a kill, and an aborted transaction",
      requests: `curl localhost/set --json '{"key":"a"}'\n${post("event", "abort")}`,
      args: withDatabase,
      keys: [
        "race POST /set with itself (documents)",
        "partial POST /event (seats)",
        "stuck POST /abort (open transaction)",
      ],
    },
    {
      name: "a second worker",
      requests: post("withdraw"),
      env: "WORKERS=2",
      args: withDatabase,
      keys: ["race POST /withdraw with itself (accounts)"],
    },
    {
      name: "a redelivery, a query string, and a Redis pipeline",
      requests: `# @idempotent\n${post("hook", "remove", "pipeline")}`,
      args: ["--redis"],
      keys: [
        "duplicate POST /hook (usage.example)",
        "lost POST /remove (files.example)",
        "duplicate POST /pipeline (redis:keys)",
      ],
    },
    {
      name: "a Redis key that expires",
      requests: post("cart", "cached"),
      args: [...withDatabase, "--redis"],
      keys: ["race POST /cart with itself (redis:cart)"],
    },
    {
      name: "a limit, and a lock that's released by its rival",
      requests: post("locked", "reserve"),
      args: [...withDatabase, "--redis"],
      keys: ["race POST /locked with itself (accounts)", "race POST /reserve with itself (accounts)"],
    },
  ])("finds $name, and passes the fix", async ({ name, requests, env = "", args, keys }) => {
    const run = (rest: string) =>
      probe(
        `${name} ${rest}`.replaceAll(/\W/g, "-"),
        { "requests.http": requests, ".env.example": `${env}\n${rest}` },
        ...args,
        service,
      );
    const [buggy, fixed] = await Promise.all([run(""), run("FIXED=1")]);
    expect(
      buggy.keys.filter((key) => key.startsWith("failed")),
      buggy.stdout,
    ).toEqual(keys.map((key) => `failed ${key}`));
    // Only the user knows whether the cache may miss a write.
    const hasCache = requests.includes("/cached");
    expect(fixed.exitCode, fixed.stdout).toBe(hasCache ? 2 : 0);
    expect(fixed.stdout).not.toMatch(/^No verdict/m);
  });

  it.each([
    ["", ["review race GET /seat with POST /take (responses)"]],
    ["FIXED=1", []],
  ])("lists a stale cache fill for review: %s", async (env, expected) => {
    const files = { "requests.http": `curl localhost/seat\n${post("take")}`, ".env.example": env };
    const { keys, exitCode, stdout } = await probe(`cache-${expected.length}`, files, ...withDatabase, service);
    expect([exitCode, keys], stdout).toEqual([expected.length > 0 ? 2 : 0, expected]);
  });

  it.each([
    ["failed stuck POST /limited (redis:hits)", post("limited"), 0],
    ["review race GET /status with POST /evict (responses)", `${post("evict")}curl localhost/status`, 0],
    // The code's key isn't compared, so the fix has no verdict.
    [
      "failed race POST /redeem with itself (responses)",
      `# @setup\n${post("issue")}# @once\ncurl localhost/redeem -H 'token: a' -d a`,
      2,
    ],
  ])("reports a key with a short TTL as %s", async (key, requests, fixedExitCode) => {
    const run = (env: string) =>
      probe(
        `${key} ${env}`.replaceAll(/\W/g, "-"),
        { "requests.http": requests, ".env.example": env },
        ...withDatabase,
        "--redis",
        service,
      );
    const [buggy, fixed] = await Promise.all([run(""), run("FIXED=1")]);
    expect(buggy.keys, buggy.stdout).toEqual([key]);
    expect([fixed.exitCode, fixed.keys], fixed.stdout).toEqual([fixedExitCode, []]);
  });

  it("holds a write until a slow rival has finished", async () => {
    const { stdout } = await probe("slow", { "requests.http": post("slow") }, ...withDatabase, service);
    expect(stdout).toContain('When the second request runs just before "update seats');
  });

  it("finds a crash when the client disconnects", async () => {
    const files = { "requests.http": "curl localhost/hook -d abcd", ".env.example": "FRAGILE=1" };
    const { keys, stdout } = await probe("disconnect", files, service);
    expect(keys, stdout).toEqual(["failed crash POST /hook"]);
    expect(stdout).toContain("When the client disconnects halfway through the body");
  });

  it("compares a fake's own state, and seeds an extension that the service creates", async () => {
    const fake = `import { createServer } from "node:http";
      import { json } from "node:stream/consumers";
      export function createFake() {
        const orders = new Set(["seed"]);
        const server = createServer(async (request, response) => response.end(void orders.add((await json(request)).reference)));
        return Object.assign(server, { readState: () => ({ orders }) });
      }`;
    const requests = `# @setup\n# @name a\n${post("uuid", "order")}POST /copy\n\n{{a.response.body.text}}`;
    const files = { "requests.http": requests, "fake.mjs": fake, ".env.example": "EXTENSION=1" };
    const { exitCode, stdout } = await probe(
      "state",
      files,
      ...withDatabase,
      "--fake",
      "orders.example=fake.mjs",
      service,
    );
    expect(stdout).toContain("changes orders.example");
    // An unseeded UUID would differ with each start.
    expect(stdout).not.toContain("documents.data");
    expect(exitCode, stdout).toBe(0);
  });
});
