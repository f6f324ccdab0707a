import { parseIncidentFile } from "@fieldbook/content/incident-file";
import type { Timeline } from "@fieldbook/content/runbook-steps";
import { keyedRandom } from "@fieldbook/kernel";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { Recorder } from "../contract/timeline/recorder.ts";
import { extendStreak, readClock } from "../contract/timeline/requests.ts";
import type { ClientRequest } from "../contract/timeline/requests.ts";
import { createFileIncident } from "../incidents/file/file-incident.ts";
import { block, withFault } from "../incidents/file/play.fixture.ts";
import { Control, failsAlone, findMatchingTime, judgeControl, planPlayedControl } from "./control.ts";
import { getComplication, Rehearsal } from "./rehearsal.ts";

const plan = (text: string, recoveredAt: number, at = 5) =>
  planPlayedControl({ commands: [{ at, text }], recoveredAt } as Partial<Timeline> as Timeline);

it("has the control wait until the time that service came back", () => {
  expect([plan("fix-it", 20), plan("ls", 90), plan("fix-it", 600, 590)]).toEqual([20, 90, 600]);
});

it("allows for a few lucky requests just before the fix", () => {
  expect(plan("fix-it", 20, 21)).toBe(20);
});

it("gives no verdict if the player only waited, or service came back first", () => {
  expect([plan("status; sleep 600\nhint; exit", 600), plan("fix-it", 600, 700)]).toMatchObject([
    { name: "control", ok: undefined },
    { name: "control", ok: undefined },
  ]);
});

it("outlasts a fault's timer, wherever its script starts it and however slowly each script runs", () => {
  const random = keyedRandom(1);
  for (let round = 0; round < 200; round += 1) {
    const draw = (key: number): number => random.unit(round, key);
    const [fixed, control] = [0, 1].map((run) => {
      const [startedAt, length] = [100 * draw(run), 30 * draw(2 + run)];
      return { startedAt, endedAt: startedAt + length, healsAt: startedAt + length * draw(4 + run) + 60 };
    });
    expect(findMatchingTime(fixed!.healsAt, fixed!, control!)).toBeGreaterThanOrEqual(control!.healsAt);
  }
});

/** Each character is a request that takes a second, and "x" is a failure. */
const toRequests = (results: string): readonly ClientRequest[] =>
  results
    .split("")
    .map((result, at) => ({ startedAt: at, endedAt: at + 1, ...(result === "x" && { error: "timed out" }) }));

const [up, down] = [".".repeat(20), "x".repeat(20)];

it.each([
  ["while the fixed run serves", down + down, down + up, true],
  ["only before the deadline", "x".repeat(10) + up, up + up, false],
  ["only while the fixed run did too", down + up, down + up, false],
  ["while the fixed run does too", down + down, up + down, false],
  ["while the fixed run fails now and then", down + down, "....x.....".repeat(4), false],
  ["while the fixed run hangs", up + down, up, false],
])("judges a control that fails %s", (_, control, fixed, expected) => {
  const streak = toRequests(fixed).reduce(extendStreak, undefined);
  expect(failsAlone(toRequests(control), 10, streak)).toBe(expected);
});

it("doesn't count a control that recovered, and only lacks data that its fault removed", () => {
  const text = { name: "", saw: "", consequence: "", preventedBy: "", isDamage: false };
  const lost = { ...text, verdict: "failed", isUnrepaired: true } as const;
  expect(judgeControl([{ ...text, verdict: "passed" }, lost], 30).ok).toBeUndefined();
  expect(judgeControl([{ ...text, verdict: "failed" }, lost], 30).ok).toBe(true);
});

describe("a control", () => {
  const shop = withFault("true");
  const ours = withFault("true", "on=ours") + block("setup", "true") + block("request", "true");

  /** Returns a run whose fault ran at `start`, and whose requests have all ended. */
  function createRun(start: number, results: string, verdict = "passed"): Rehearsal {
    const requests = toRequests(results).map((request) => ({
      ...request,
      startedAt: start + request.startedAt,
      endedAt: start + request.endedAt,
    }));
    const run = {
      recorder: new Recorder(start, requests),
      streak: requests.reduce(extendStreak, undefined),
      faultSpan: { startedAt: start, endedAt: start },
      grade: () => Promise.resolve([{ verdict }]),
      stop: () => Promise.resolve(),
    };
    return run as unknown as Rehearsal;
  }

  /** The fix took five seconds. Returns the control's verdict. */
  async function check(markdown: string, fixed: string, unfixed: string, grade: string): Promise<string> {
    vi.useFakeTimers({ toFake: ["performance"] });
    // A control that the requests don't settle waits for more, so the clock has to run fast.
    const clock = setInterval(() => vi.advanceTimersByTime(10_000), 10);
    const start = readClock() - 100;
    const spy = vi.spyOn(Rehearsal, "start").mockResolvedValue(createRun(start, unfixed, grade));
    onTestFinished(() => {
      clearInterval(clock);
      spy.mockRestore();
      vi.useRealTimers();
    });
    const control = new Control(createFileIncident(parseIncidentFile(markdown, "ours.md")), 0, {});
    return (await control.check(createRun(start, fixed), 5)).verdict;
  }

  const [fixed, outage] = ["x".repeat(5) + ".".repeat(90), "x".repeat(90)];

  it.each([
    ["keeps failing in the shop", shop, outage, "passed"],
    ["keeps failing on the team's own system", ours, outage, "passed"],
    ["has only failed for as long as the grade would wait", shop, "x".repeat(14), "unknown"],
    ["recovered once", shop, "x".repeat(20) + "....." + "x".repeat(20), "unknown"],
    ["has just served a request", shop, `${outage}.`, "unknown"],
    ["may be draining a backlog", ours + block("stored", "true"), outage, "unknown"],
  ])("only skips its grade if that has to fail: it %s", async (_, markdown, unfixed, verdict) => {
    expect(await check(markdown, fixed, unfixed, "passed")).toBe(verdict);
  });

  it("isn't graded until it's as old as the fixed run was", async () => {
    const start = readClock();
    const unfixed = createRun(start, "");
    unfixed.grade = () => createRun(start, "", readClock() > start + 0.2 ? "passed" : "failed").grade();
    const spy = vi.spyOn(Rehearsal, "start").mockResolvedValue(unfixed);
    onTestFinished(() => spy.mockRestore());
    const control = new Control(
      createFileIncident(parseIncidentFile(withFault("true", "on=checkout"), "ours.md")),
      0,
      {},
    );
    expect((await control.check(createRun(start, ""), 0.3)).saw).toContain("ends by itself");
  });

  it("runs the same variation as the run that it confirms", async () => {
    const spy = vi.spyOn(Rehearsal, "start").mockResolvedValue(createRun(0, ""));
    onTestFinished(() => spy.mockRestore());
    const markdown = withFault("true", "variation=a") + block("variation=b", "true");
    await new Control(createFileIncident(parseIncidentFile(markdown, "ours.md")), 3, {}).start();
    expect(spy.mock.calls.map(([incident, seed]) => getComplication(incident, seed).name)).toEqual(["b"]);
  });

  it("only counts its failed grade if the fixed run was serving", async () => {
    expect(await check(shop, fixed, "x....x", "failed")).toBe("passed");
    expect(await check(shop, outage, "x....x", "failed")).toBe("unknown");
  });
});
