import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { post, useProbe } from "./probe.fixture.ts";

const dir = join(import.meta.dirname, "testdata/patterns");
const probeFiles = useProbe(readFileSync(join(dir, "schema.sql"), "utf8"));
const skip = ["postgres", "redis-server"].some((name) => spawnSync(name, ["--version"]).status !== 0);
let runs = 0;

const probe = (name: string, requests: string, files: Record<string, string> = {}, ...args: string[]) =>
  probeFiles(
    `${name}-${runs++}`,
    { "requests.http": requests, ...files },
    "--schema",
    "schema.sql",
    ...args,
    join(dir, `${name}.mjs`),
  );

const send = (route: string, body: object, header = "accept: */*"): string =>
  `${route}\n${header}\n\n${JSON.stringify(body)}\n###\n`;
const order = (header?: string): string => send("POST /orders", { item: "tea" }, header);
const attempts = ["review duplicate POST /orders (outbox)", "review lost POST /orders (outbox)"];
const token = "authorization: {{login.response.body.$.token}}";

describe("correct services (needs postgres and redis-server)", { skip, timeout: 290_000 }, () => {
  it.each<[name: string, requests: string, reviews: string[]]>([
    ["profile-edit", `${send("PATCH /user", { name: "Anna" })}GET /user`, []],
    ["optimistic-lock", send("PUT /page", { text: "Second", version: 1 }), []],
    ["serializable-retry", send("POST /transfers", { cents: 300 }), []],
    ["upsert", send("PUT /labels", { name: "tea" }), []],
    ["cache-aside", `GET /page\n###\n${send("PUT /page", { text: "Second" })}GET /page`, []],
    ["audit-log", send("PUT /role", { role: "editor" }), []],
    ["rate-limiter", order(), []],
    ["idempotency-table", order("idempotency-key: a1"), []],
    ["saga-reconciler", send("POST /rentals", { code: "a1" }), []],
    ["outbox-lease", order(), attempts],
    ["view-counter", post("views"), ["review race POST /views with itself (responses)"]],
    [
      "session-touch",
      `# @setup\n# @name login\n${post("login")}${order(token)}POST /logout\n${token}`,
      ["review race POST /logout with itself (responses)"],
    ],
  ])("finds no failure in %s", async (name, requests, reviews) => {
    const { exitCode, keys, stdout } = await probe(name, requests);
    expect([exitCode, keys], stdout).toEqual([reviews.length > 0 ? 2 : 0, reviews]);
  });
});

/** Reads the line that the report offers. */
const readOffer = (stdout: string, verb: string): string =>
  new RegExp(`To ${verb}, .*?: (.*)`).exec(stdout)?.[1] ?? expect.unreachable(stdout);

describe("verdicts (needs postgres and redis-server)", { skip, timeout: 290_000 }, () => {
  it.each([
    ["# @unique $.views", "view-counter", "views"],
    ["# @once", "intent", "close"],
    ["# @strict", "intent", "count"],
  ])("settles an item for review either way, with its key or %s", async (line, name, path) => {
    const { exitCode, stdout, report } = await probe(name, post(path));
    expect([exitCode, readOffer(stdout, "fail")], stdout).toEqual([2, line]);
    const only = ["--case", report.findings[0]!.causes[0]!.case];
    const failed = await probe(name, `${line}\n${post(path)}`, {}, ...only);
    expect([failed.exitCode, failed.report.findings.map(({ status }) => status)], failed.stdout).toEqual([
      1,
      ["failed"],
    ]);
    const passed = await probe(name, post(path), { "probe-accepted.txt": readOffer(stdout, "pass") }, ...only);
    expect([passed.exitCode, passed.report.findings[0]!.status], passed.stdout).toEqual([0, "accepted"]);
  });

  it("fails a unique value that an earlier request also got", async () => {
    const declared = `# @unique $.item\n${order()}`;
    const { report, stdout } = await probe("rate-limiter", declared + declared, {}, "--case", "2.9002");
    const causes = report.findings.flatMap((finding) => finding.causes.map(({ when }) => when));
    expect(causes, stdout).toContain("it follows the earlier requests");
  });

  it("passes a lost call once it's declared best effort", async () => {
    const { exitCode, stdout } = await probe("intent", post("notify"));
    const declared = await probe("intent", `${readOffer(stdout, "pass")}\n${post("notify")}`);
    expect([exitCode, declared.exitCode, declared.keys], declared.stdout).toEqual([1, 0, []]);
  });

  it("has no verdict if a declaration matches nothing, and warns about a misspelled one", async () => {
    const { exitCode, stdout } = await probe("view-counter", `# @unique $.veiws\n# @onec\n${post("views")}`);
    expect(stdout).toContain('"# @unique $.veiws" above requests.http:3 matches nothing. The response has: $.views');
    expect(stdout).toContain('requests.http:2: "# @onec" has no effect');
    expect(exitCode).toBe(2);
  });

  it.each([
    ["", 1, ["failed race POST /edit with itself (pages)"]],
    ["FIXED=1", 0, []],
  ])("compares the columns that a job leaves alone: %s", async (env, ...expected) => {
    const { exitCode, keys, stdout } = await probe("shared-table", post("edit"), { ".env.example": env });
    expect([exitCode, keys], stdout).toEqual(expected);
    expect(stdout).toContain("change with no request: pages.views");
  });

  it("finds a duplicate that only comes after a lease", async () => {
    const { keys, stdout } = await probe(
      "outbox-lease",
      order(),
      { ".env.example": "NO_KEY=1" },
      "--ignore",
      "outbox.attempts",
    );
    expect(keys, stdout).toEqual(["failed duplicate POST /orders (provider.example)"]);
  });

  it("doesn't call it a race if it needs no rival, and still accepts the race's key", async () => {
    const accepted = { "probe-accepted.txt": "race POST /early-job with itself (provider.example)" };
    const { report, stdout } = await probe("intent", post("early-job"), accepted);
    expect(
      report.findings.filter(({ check }) => check === "race"),
      stdout,
    ).toEqual([]);
    expect(report.findings.filter(({ status }) => status === "accepted")).toMatchObject([
      { check: "lost", summary: expect.stringContaining("no other request") as unknown },
    ]);
  });
});
