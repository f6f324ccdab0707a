import type { GraphRun } from "@fieldbook/load";
import type { Report } from "@fieldbook/playground";
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";
import { runProgram } from "../../program.ts";
import type { SearchVerdict } from "./verdict.ts";

const { writeTempFile } = useTempDir();

const file = writeTempFile(
  "storm.yaml",
  `name: Storm
duration: 1 min
sources:
  users:
    arrivals: poisson 15/s
    calls: { to: api, timeout: 2 s, retry: { attempts: 3, backoff: fixed 10 ms } }
services:
  api: { instances: 4, concurrency: 2, queue: 40, steps: [{ work: exponential 200 ms }] }
`,
);

const search = (...args: readonly string[]) =>
  runFieldbook("simulate", file, "--weak-spots", "--threads", "1", ...args);

describe("fieldbook simulate --weak-spots", () => {
  it.each([
    ["poisson 15/s", "sources.users.arrivals=poisson 15/s", "load (users)"],
    ["concurrency: 2", "services.api.concurrency=2", "capacity (api)"],
  ])("has no verdict until %s is no longer a guess", async (value, declaration, named) => {
    const text = readFileSync(file, "utf8").replace(new RegExp(`${value},?`), (found) => `${found} # guessed\n    `);
    const searchGuessed = (...args: readonly string[]) =>
      runFieldbook("simulate", writeTempFile("guessed.yaml", text), "--weak-spots", "--threads", "1", ...args);
    const { code, out } = await searchGuessed("--json");
    const report = JSON.parse(out) as Report & SearchVerdict;
    expect([code, report.verdict, report.weakSpots.length > 0]).toEqual([2, "unknown", true]);
    expect(report.toSettle).toContain(named);
    expect((await searchGuessed("--set", declaration)).code).toBe(1);
  });

  it("prints the limit, a weak spot, fixes, and side effects, and exits 1", async () => {
    const { code, out } = await search();
    expect(code).toBe(1);
    expect(out).toMatch(
      /^It saturates at \d+ requests per second.*1\. api takes \d+ s to recover.*Cause: .*Fix: Limit the api queue/s,
    );
    expect(out).toMatch(/retry budget.*Makes another fault worse\. One api instance returns errors/s);
  });

  it("exits 0 once it's fixed", async () => {
    const { code, out } = await search("--set", "services.api.queue=4");
    expect(out).toContain("found no weak spots");
    expect(code).toBe(0);
  });

  it("doesn't print a check mark for a single point of failure", async () => {
    const single = "services.api={ instances: 1, concurrency: 8, queue: 8, steps: [{ work: exponential 200 ms }] }";
    expect((await search("--set", single)).out).toMatch(/^! Tried .* but api is a single point of failure/m);
  });

  it("prints the same JSON with one thread and with two", async () => {
    const { out } = await search("--json");
    expect(JSON.parse(out)).toMatchObject({ status: "complete", capacity: { bottleneck: "api" } });
    expect((await search("--json", "--threads", "2")).out).toBe(out);
  });

  it("shows progress on a terminal and exits 2 if the budget runs out first", async () => {
    let err = "";
    const terminal = { out: () => {}, err: (text: string) => void (err += text), interactive: true };
    const args = ["simulate", file, "--weak-spots", "--threads", "1", "--budget", "100"];
    expect(await runProgram(args, terminal)).toBe(2);
    expect(err).toContain("Finding the saturation point");
  });

  it("rejects options that it would ignore", async () => {
    expect((await search("--seed", "2")).err).toContain("--weak-spots doesn't use --seed");
    expect((await runFieldbook("simulate", file, "--budget", "5")).err).toContain("--budget needs --weak-spots");
  });
});

describe("the declared timeline", () => {
  const set = (...changes: readonly string[]): string[] => changes.flatMap((change) => ["--set", change]);
  const outage = set(
    "duration=5 min",
    "incidents=[{ errors: api, share: 100%, at: 10 s, for: 2 min }, { slow: api, factor: 3, at: 1 min, for: 2 min }]",
  );
  const shortQueue = set("services.api.queue=4");

  async function simulate(...args: readonly string[]) {
    const { totals } = (JSON.parse((await runFieldbook("simulate", ...args, "--json")).out) as GraphRun).sources[
      "users"
    ]!;
    return { requests: totals.requests, failed: Object.values(totals.failures).reduce((a, b) => a + b) };
  }

  it("has the same counts as a plain simulation, with and without each fix", async () => {
    const { timeline, weakSpots } = JSON.parse((await search(...outage, "--json")).out) as Report;
    expect(timeline).toMatchObject(await simulate(file, ...outage));
    expect(weakSpots[0]!.fixes).not.toEqual([]);
    for (const fix of weakSpots[0]!.fixes) {
      const counts = await simulate(writeTempFile("fixed.yaml", fix.text));
      expect(fix.timeline).toMatchObject(counts);
      expect(fix.effect).toContain(`timeline, ${counts.failed.toLocaleString("en")} of`);
    }
  });

  it.each([
    ["5 min", 0, /^! .*On your declared timeline, 1,992 of 4,445 requests fail\.$/m],
    ["200 s", 2, /^\? .*ends too soon.*lengthen "duration"/ms],
  ])("gets no check mark with a duration of %s", async (duration, exitCode, summary) => {
    const { code, out } = await search(...outage, ...shortQueue, ...set(`duration=${duration}`));
    expect(out).toMatch(summary);
    expect(code).toBe(exitCode);
  });

  it.each([
    ["has too many requests", ["--set", "duration=100 h"]],
    ["exceeds the budget", ["--set", "duration=90 h", "--budget", "2000000"]],
  ])("has no verdict if it %s", async (_, args) => {
    const { code, out } = await search(...outage, ...shortQueue, ...args);
    expect([code, out]).toEqual([2, expect.stringMatching(/^\? .*too costly.*shorten "duration"/ms)]);
  });

  it("reports a backlog that fails no requests", async () => {
    const worker = set(
      "duration=8 min",
      "services.worker={ instances: 2, concurrency: 8, steps: [{ work: 10 ms }] }",
      "services.api.steps=[{ work: 1 ms }, { call: { to: worker, async: true } }]",
      "incidents=[{ down: worker, at: 10 s, for: 5 min }]",
    );
    expect((await search(...worker)).out).toMatch(/^[!✕] .*timeline, 0 of .* Messages wait up to (299|30\d) s/m);
  });

  it("doesn't call it a recovery when requests hang instead of failing", async () => {
    const design = set(
      "duration=4 min",
      "sources.users.calls={ to: api, timeout: 10 min }",
      "services.api.queue=5000",
      "incidents=[{ slow: api, factor: 10000, at: 1 min, for: 1 min }]",
    );
    const { timeline, summary } = JSON.parse((await search(...design, "--json")).out) as Report;
    expect(timeline).toMatchObject({ failed: 0, recovery: "unknown" });
    expect(summary).toMatch(/2,\d{3} more have no response yet/);
  });

  it("checks the recovery from each incident, not only the last", async () => {
    const two = "incidents=[{ slow: api, factor: 10, at: 10 s, for: 1 min }, { down: api, at: 170 s, for: 5 s }]";
    const { timeline } = JSON.parse(
      (await search(...set("duration=3 min", "services.api.queue=400", two), "--json")).out,
    ) as Report;
    expect(timeline?.recovery).toBe("slow");
  });

  it("fails a design that only survives short faults", async () => {
    // The queue takes minutes to fill, and its requests only time out once it has.
    const design = set(
      "duration=20 min",
      "sources.users.calls={ to: api, timeout: 90 s, retry: { attempts: 4, backoff: fixed 10 ms } }",
      "services.api.queue=5000",
      "incidents=[{ slow: api, factor: 10, at: 10 s, for: 10 min }]",
    );
    const { code, out } = await search(...design);
    expect(out).toMatch(/^✕ .*no weak spots.*still failing 15 s after an incident/m);
    expect(code).toBe(1);
  });
});
