import { once } from "node:events";
import { createServer } from "node:net";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { spawnSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { post, useProbe } from "./probe.fixture.ts";

const service = join(import.meta.dirname, "testdata/service.mjs");
const quirky = join(import.meta.dirname, "testdata/quirky.mjs");
const subtle = join(import.meta.dirname, "testdata/subtle.mjs");
const family = join(import.meta.dirname, "testdata/family.mjs");
const shop = join(import.meta.dirname, "../../../../../docs/examples/sim");
const schema = `create table notes (id serial, text text, at timestamptz default now()); create table ticks (id serial);
  create table stock (count int); insert into stock values (0); create table jobs (attempts int);
  create table settings (key text primary key, value bigint); insert into settings values ('seen', 0), ('visits', 0)`;

const probe = useProbe(schema);

describe("without a database", { timeout: 290_000 }, () => {
  const files = { "requests.http": post("checkout"), ".env.example": "PAYMENTS_URL=http://localhost:4000" };

  it("reruns one case with its diagram", async () => {
    const { exitCode, stdout } = await probe("case", files, "--case", "1.2", join(shop, "buggy.mjs"));
    expect(stdout).toMatch(/DUPLICATE.*\(2 times\).*FAULT: lost/s);
    expect(exitCode).toBe(1);
  });

  it("keeps the report if the accepted file can't be written", async () => {
    const args = ["--case", "1.2", "--write-accepted", "--accepted", "too-long".repeat(40)];
    const { exitCode, stdout, stderr, report } = await probe("unwritable", files, ...args, join(shop, "buggy.mjs"));
    expect(stdout + stderr).toMatch(/DUPLICATE.*Can't write too-long/s);
    expect([exitCode, report.verdict]).toEqual([2, "failed"]);
  });

  it("passes a service that retries with an idempotency key", async () => {
    const { exitCode, stdout } = await probe("fixed", files, join(shop, "fixed.mjs"));
    expect(stdout).toMatch(/Tried 10 of 10 cases.*isn't proof/s);
    expect(exitCode).toBe(0);
  });

  it("gets through a quirky startup and sign-in, and waits for late work", async () => {
    const signIn = `# @setup\n# @name login\n${post("login")}# @setup\n${post("{{login.response.body.$.next}}")}`;
    const given = { "requests.http": signIn + post("first", "late"), ".env.example": "CALIBRATE=1\nTRACE=1" };
    const accepted = { "probe-accepted.txt": "lost POST /late @8a4c03 (mail.example) for review" };
    const { exitCode, stdout } = await probe("quirky", { ...given, ...accepted }, quirky);
    expect(stdout).toContain("Not available at startup: git log -1, git describe, .pm2/interactor.sock");
    expect(exitCode, stdout).toBe(0);
  });

  it.each([
    ["command", { ".env.example": "COMMAND=ffmpeg -version" }, "add --ignore ffmpeg"],
    ["protocol", { ".env.example": "BINARY=1" }, "a protocol other than HTTP/1 on port 7000"],
    ["starts", { "requests.http": post("starts") }, "differ with each start"],
    ["rejected", { "requests.http": `# @setup\n${post("login", "late")}` }, 'POST /login got "403"'],
  ])("has no verdict if the setup is incomplete: %s", async (name, given, reason) => {
    const { exitCode, stdout } = await probe(name, { "requests.http": post("late"), ...given }, quirky);
    expect(stdout).toContain(reason);
    expect(exitCode).toBe(2);
  });

  const fake = `import { createServer } from "node:http";
    export const createFake = (count = 0) =>
      createServer((request, response) => request.on("end", () => response.end(\`{"id":"pi_\${++count}"}\`)));`;
  const customers = ["a", "b"].map((name) => `# @setup\n# @name ${name}\n${post("customer")}`).join("");

  it.each([
    ["a crash despite source-map-support", post("crash"), "crash POST /crash"],
    ["a lost email", post("mail"), "lost POST /mail (smtp)"],
    [
      "a double charge without a false loss",
      post("pay"),
      "duplicate POST /pay (pay.example)\npartial POST /pay (pay.example)",
    ],
    ["a duplicate after a long backoff", post("again"), "duplicate POST /again (sms.example)"],
    [
      "a mix-up of a fake's earlier IDs",
      `${customers}POST /bill?{{a.response.body.id}}&{{b.response.body.id}}`,
      "lost POST /bill (ledger.example)",
    ],
  ])("reports %s", async (name, requests, key) => {
    const given = { "requests.http": requests, "fake.mjs": fake };
    const { keys, stdout } = await probe(name, given, "--fake", "pay.example=fake.mjs", quirky);
    const failed = keys.filter((found) => found.startsWith("failed"));
    expect(failed.toSorted(), stdout).toEqual(key.split("\n").map((line) => `failed ${line}`));
  });

  it("runs cluster workers, forked processes, and threads", async () => {
    const { keys, stdout } = await probe("family", { "requests.http": "POST http://localhost:8080/a" }, family);
    expect(keys, stdout).toEqual(["failed crash POST /a"]);
  });

  it("shows the error of a service that can't start", async () => {
    const { exitCode, stdout } = await probe("broken", { ...files, ".env.example": "BROKEN=1" }, service);
    expect(stdout).toMatch(/JWT_SECRET is required.*--env FILE/s);
    expect(exitCode).toBe(2);
  });
});

describe.skipIf(spawnSync("postgres", ["--version"]).status !== 0)(
  "with a database (needs postgres)",
  { timeout: 290_000 },
  () => {
    it("finds each kind of bug", async () => {
      const requests = `${post("crash", "lost", "hang", "partial", "twice", "race")}curl localhost/leak`;
      const { exitCode, keys, stdout } = await probe(
        "bugs",
        { "requests.http": requests },
        "--schema",
        "schema.sql",
        service,
      );
      expect(keys.toSorted(), stdout).toEqual(
        [
          "failed crash POST /crash",
          "review lost POST /crash (notes)",
          "failed duplicate POST /twice (stock)",
          "failed hang POST /hang",
          "failed lost POST /lost (notes)",
          "failed race POST /race with itself (stock)",
          "failed race POST /race with POST /twice (stock)",
          "failed stuck GET /leak (no recovery)",
          "failed partial POST /partial (notes)",
        ].toSorted(),
      );
      expect([exitCode, stdout.includes("No verdict")]).toEqual([1, false]);
    });

    it("finds bugs that are easy to miss, and passes their fixes", async () => {
      const writes = post("sign-up", "private", "one-statement", "status", "prepared", "masked", "early-return", "job");
      const run = (env: string) => {
        const files = { "requests.http": `# @setup\n${writes}curl localhost/quiet-leak`, ".env.example": env };
        return probe("subtle", files, "--schema", "schema.sql", subtle);
      };
      const [buggy, fixed] = [await run("JWT_SECRET="), await run("JWT_SECRET=\nFIXED=1")];
      expect(
        buggy.keys.filter((key) => key.startsWith("failed")),
        buggy.stdout,
      ).toEqual([
        "failed lost POST /private (notes)",
        "failed race POST /one-statement with itself (notes)",
        "failed lost POST /status (ship.example)",
        "failed lost POST /prepared (stock)",
        "failed race POST /masked with itself (settings)",
        "failed stuck POST /early-return (open transaction)",
        "failed stuck GET /quiet-leak (no recovery)",
      ]);
      // A count of attempts looks like a repeated increment.
      const reviews = ["review duplicate POST /job (jobs)", "review lost POST /job (jobs)"];
      expect([fixed.exitCode, fixed.keys], fixed.stdout).toEqual([2, reviews]);
    });

    it("handles a slow scheduler, an expiring session, a rate limit, and an accepted finding", async () => {
      const files = {
        "requests.http": `# @setup\n${post("login", "private", "limited", "lost")}`,
        ".env.example": "SCHEDULER=1",
        "probe-accepted.txt": "lost POST /lost (notes)  # Notes are optional.",
      };
      const { exitCode, keys, stdout } = await probe("quirks", files, "--schema", "schema.sql", service);
      expect(stdout).toContain("change with no request: ticks");
      expect([exitCode, keys], stdout).toEqual([0, ["accepted lost POST /lost (notes)"]]);
    });

    it("never connects to the addresses in .env, and has no verdict for a write that changes nothing", async () => {
      let connections = 0;
      const listener = createServer((socket) => socket.destroy(void connections++)).listen(0, "127.0.0.1");
      await once(listener, "listening");
      const { port } = listener.address() as AddressInfo;
      const files = {
        "requests.http": post("noop"),
        ".env": `DATABASE_URL=postgres://me@127.0.0.1:${port}/real\nHOOK_URL=http://127.0.0.1:${port}/\nPGSERVICE=undefined-service\n`,
        "db/.env": `HOOK_URL=http://127.0.0.1:${port}/\n`,
        "db/check.sh": `for file in "$(dirname "$(readlink -f "$0")")/../.env" db/.env; do
          . "$file" && test "$HOOK_URL" = http://blocked.invalid/ || exit 1; done
          test -n "$(find schema.sql -type f)"`,
        "migrate.cjs": `const { parseEnv } = require("node:util");
        const env = parseEnv(require("node:fs").readFileSync(__dirname + "/.env", "utf8"));
        require("node:assert").equal(env.DATABASE_URL, process.env.DATABASE_URL);
        const { Client } = require("node:module").createRequire(${JSON.stringify(service)})("pg");
        const client = new Client({ host: "127.0.0.1", port: 5432, user: "shop", password: "shop", database: "shop" });
        client.connect().then(() => client.end());
        require("node:net").connect(${port}, "127.0.0.1").on("connect", () => process.exit(1))
          .on("error", ({ code }) => require("node:assert").equal(code, "ECONNREFUSED"));`,
      };
      try {
        const migrate =
          'node migrate.cjs && sh db/check.sh && . ./.env && psql "$DATABASE_URL" -f schema.sql && test "$HOOK_URL" = http://blocked.invalid/';
        const { exitCode, stdout } = await probe("env", files, "--migrate", migrate, service);
        expect(stdout).toContain("No verdict for POST /noop: it changed nothing");
        expect([exitCode, connections]).toEqual([2, 0]);
      } finally {
        listener.close();
      }
    });
  },
);
