import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { importFile } from "@fieldbook/lab/node";
import { findCode, exercises } from "./course.ts";
import type { AnyExercise, JudgeOptions, Verdict } from "./course.ts";
import { grade } from "./grade.fixture.ts";

const codeDir = fileURLToPath(new URL("../code/", import.meta.url));
/** The scripted test cases run first and catch the known bugs. Set `EXERCISE_RUNS=10000` for a longer random search. */
const runs = Number(process.env["EXERCISE_RUNS"] ?? 300);

/** The time allowed per run on a busy machine, in ms. Each test gets an extra minute for everything else. */
const timeoutPerRun = 300;
const timeout = 60_000 + timeoutPerRun * runs;

/** Alternative correct solutions only need to show that the judge isn't too strict. */
const getRunCount = (file: string): number => (file.startsWith("correct-") ? Math.ceil(runs / 3) : runs);

/** Grades a file the way the page grades the editor's contents. */
async function gradeFile(exercise: AnyExercise, file: string): Promise<Verdict> {
  const [exported] = Object.values(await importFile(join(codeDir, exercise.id, file))) as [object];
  const line = new RegExp(`${file.replace(".", "\\.")}:(\\d+)`);
  const options: JudgeOptions = {
    runs: getRunCount(file),
    lineOf(error) {
      const [, lineNumber] = line.exec(error.stack ?? "") ?? [];
      return lineNumber === undefined ? undefined : Number(lineNumber);
    },
  };
  return grade(exercise, findCode(exported)!, options);
}

/** A substring of the expected cause, keyed by solution file. */
const causes: Readonly<Record<string, string>> = {
  "pay-once/buggy-keeps-last-20-keys.ts": "1,100 other payments later. Your code didn't recognize the duplicate",
  "pay-once/buggy-keeps-last-id-per-client.ts": "Your code didn't recognize the duplicate",
  "pay-once/buggy-keys-not-persisted.ts": "after a restart",
  "pay-once/buggy-non-atomic-write.ts": "in two writes",
  "retry-policy/buggy-budget-never-refills.ts": "After 4 hours of normal traffic, your policy retried 0 of",
  "retry-policy/buggy-unbounded-token-bucket.ts": "unused retries pile up",
  "token-bucket/starter.ts": "whole allowance at once",
  "token-bucket/buggy-charges-rejections.ts": "Rejected requests are using up tokens",
  "token-bucket/buggy-counts-time-twice.ts": "counted more than once",
  "token-bucket/buggy-no-cap.ts": "has no cap",
  "token-bucket/buggy-rounds-down.ts": "fraction of a token",
  "token-bucket/buggy-shared-bucket.ts": "share a bucket",
  "token-bucket/buggy-starts-empty.ts": "a burst of 0",
  "token-bucket/buggy-wrong-unit.ts": "rate and its units",
  "load-shedding/starter.ts": "took the room that logins needed",
  "load-shedding/buggy-drops-all-reports.ts": "rejected reports with nothing queued",
  "load-shedding/buggy-ignores-work-time.ts": "let the queue grow to 199",
  "load-shedding/buggy-long-fixed-limits.ts": "let the queue grow to 98",
  "load-shedding/buggy-never-sheds-logins.ts": "let the queue grow",
  "load-shedding/buggy-short-fixed-limits.ts": "with only 30 queued",
  "load-shedding/buggy-two-priorities.ts": "took the room that searches needed",
  "single-flight/starter.ts": "already loading the same page",
  "single-flight/buggy-clears-only-on-success.ts": "failed at 0.4 s, but your code still treats it as running",
  "single-flight/buggy-every-waiter-retries.ts": "start their own",
  "single-flight/buggy-fails-only-first-request.ts": "didn't respond to 81 waiting",
  "single-flight/buggy-forgets-first-request.ts": "the request that started it",
  "single-flight/buggy-never-clears.ts": "finished at 0.4 s, but your code still treats it as running",
  "single-flight/buggy-one-flight-for-all-keys.ts": "between different pages",
  "single-flight/buggy-rejects-followers.ts": "instead of having it wait",
  "confused-deputy/starter.ts": "never looked up who owns",
  "confused-deputy/buggy-trusts-the-header.ts": "header named the school",
  "confused-deputy/buggy-any-audience.ts": "issued for search",
  "confused-deputy/buggy-any-scope.ts": "only allows",
  "confused-deputy/buggy-any-caller.ts": "came from search",
  "confused-deputy/buggy-trusts-the-token.ts": "didn’t ask",
  "confused-deputy/buggy-caches-permissions.ts": "didn’t ask",
  "confused-deputy/buggy-one-refund-per-user.ts": "returned false",
  "clean-shutdown/starter.ts": "took 5 s to stop sending",
  "clean-shutdown/buggy-always-waits.ts": "waiting for the worst case",
  "clean-shutdown/buggy-exits-during-flush.ts": "before the flush had finished",
  "clean-shutdown/buggy-flushes-once.ts": "after your last flush at 5.5 s",
  "clean-shutdown/buggy-flushes-too-early.ts": "kept adding records",
  "clean-shutdown/buggy-no-deadline.ts": "needs a deadline",
  "clean-shutdown/buggy-short-deadline.ts": "A request that arrived at 5 s",
  "clean-shutdown/buggy-stays-ready.ts": "without failing readiness",
  "canary-gate/starter.ts": "more bake time",
  "canary-gate/buggy-decides-only-at-end.ts": "needs no more data",
  "canary-gate/buggy-ignores-baseline.ts": "shared dependency",
  "canary-gate/buggy-ignores-noise.ts": "that gap was chance",
  "canary-gate/buggy-needs-too-many-requests.ts": "still waiting at minute 60",
  "canary-gate/buggy-no-bake-time.ts": "more bake time",
  "canary-gate/buggy-no-minimum-sample.ts": "too few requests",
  "late-write/buggy-fences-only-put.ts": "Worker 4 read 0. Worker 3's late write was accepted. Worker 4 overwrote it.",
  "count-offline/buggy-last-write-wins.ts": "A stale count replaced a newer one",
  "answer-before-question/buggy-allows-sender-gaps.ts": "hadn't been shown yet",
  "steady-clock/buggy-ignores-messages.ts": "isn't later than the message's timestamp",
  "new-then-old/buggy-async-write-back.ts": "only 1 of 3 servers had acknowledged",
  "removed-is-removed/buggy-keeps-last-20-tombstones.ts": "its tag wasn't in list.removed",
  "in-doubt/buggy-stops-polling-after-5-attempts.ts": "didn't set the timer again",
  "cancelled-trip/buggy-keeps-last-20-trips.ts": "no record of the cancellation",
  "one-shift/starter.ts": "took the lock even though another transaction had committed",
  "one-shift/buggy-reads-ignore-locks.ts": "may already have committed",
  "not-dead/buggy-accepts-stale-worse-status.ts": "That update was stale",
  "your-vote/buggy-requires-term-and-length.ts":
    "Server 1 (last term 1, 5 entries) refused to vote for server 2 (last term 2, 3 entries)",
  "your-vote/buggy-accepts-term-or-length.ts": "(last term 2, 3 entries) voted for server 1 (last term 1, 5 entries)",
  "one-value/buggy-promise-omits-accepted.ts": "left it out of its promise",
  "figure-8/starter.ts": "No entry from its own term had a majority yet",
  "new-leader/buggy-unclean-election.ts": "wasn't in sync",
};

/** A substring of the expected headline. These check that the exercises still use the protocols' violation codes. */
const headlines: Readonly<Record<string, string>> = {
  "pay-once/starter.ts": "customers have paid",
  "late-write/starter.ts": "but only 1 counted",
  "answer-before-question/starter.ts": "even though the author of",
  "answer-before-question/buggy-message-waits-for-itself.ts": "some messages are never shown",
  "steady-clock/starter.ts": "an effect has time",
  "new-then-old/buggy-waits-for-all-servers.ts": "even though a majority of servers are up",
  "removed-is-removed/starter.ts": "a removed item is back on the list",
  "in-doubt/starter.ts": "the transfer commits on",
  "in-doubt/buggy-never-polls.ts": "still doesn’t know a transaction’s outcome",
  "cancelled-trip/starter.ts": "which doesn’t add up",
  "one-shift/starter.ts": "two concurrent transactions both commit",
  "not-dead/starter.ts": "has no time to refute it",
  "your-vote/buggy-requires-term-and-length.ts": "no leader is elected",
  "your-vote/buggy-votes-twice.ts": "were both elected in term",
  "one-value/buggy-rejects-promised-number.ts": "even though there are no faults",
  "new-leader/starter.ts": "an order was acknowledged at offset",
};

/** A substring of the line that the verdict should point at. */
const lines: Readonly<Record<string, string>> = {
  "pay-once/starter.ts": "state.account =",
  "pay-once/buggy-keeps-last-id-per-client.ts": "last?.id === body.msg_id",
  "pay-once/buggy-keys-not-persisted.ts": "if (state[requestKey]",
  "pay-once/buggy-non-atomic-write.ts": "...state.account, [requestKey]",
  "clean-shutdown/starter.ts": "closePort",
  "single-flight/buggy-every-waiter-retries.ts": "ctx.query(waiter)",
  "count-offline/buggy-first-count-wins.ts": "counts.has(name)",
  "cancelled-trip/buggy-deletes-on-cancel.ts": "effects.delete",
  "in-doubt/buggy-ignores-abort.ts": '=== "commit"',
  "one-shift/starter.ts": "lockRow",
  "one-value/buggy-promises-lower-number.ts": "state.promised =",
  "your-vote/buggy-compares-only-log-length.ts": "body.lastIndex",
  "figure-8/buggy-stops-at-old-entries.ts": "break",
};

/** The earlier step that a long run's timeline has to keep. */
const origins: Readonly<Record<string, string>> = {
  "pay-once/buggy-keeps-last-id-per-client.ts": "The original payment",
  "cancelled-trip/buggy-keeps-last-20-trips.ts": "The cancellation",
  "removed-is-removed/buggy-keeps-last-20-tombstones.ts": "The removal",
};

describe.each(exercises)("$id", (exercise) => {
  const { id } = exercise;
  const files = readdirSync(join(codeDir, id));
  const isCorrect = (file: string): boolean => /^(solution|correct-.*)\.ts$/.test(file);

  it("has starter code, a solution, and buggy solutions", () => {
    expect(files).toEqual(expect.arrayContaining(["starter.ts", "solution.ts"]));
    expect(files.filter((file) => file.startsWith("buggy-")).length).toBeGreaterThan(0);
  });

  it.each(files.filter((file) => isCorrect(file)))("is solved by %s", { timeout }, async (file) => {
    expect(await gradeFile(exercise, file)).toMatchObject({ kind: "solved", runs: getRunCount(file) });
  });

  it.each(files.filter((file) => !isCorrect(file)))(
    "isn't solved by %s, and explains why",
    { timeout },
    async (file) => {
      const verdict = await gradeFile(exercise, file);
      expect(verdict).toMatchObject({ kind: "wrong", message: expect.any(String) as string });
      expect(verdict).toHaveProperty("cause", expect.not.stringMatching(/^The last call|^Your code wasn't|undefined/));
      expect(verdict).toHaveProperty("cause", expect.stringContaining(causes[`${id}/${file}`] ?? ""));
      expect(verdict).toHaveProperty("message", expect.stringContaining(headlines[`${id}/${file}`] ?? ""));
      expect(verdict).toHaveProperty("message", expect.not.stringMatching(/\{\w+\}/));
      if (verdict.kind === "wrong" && verdict.failingRun.kind === "protocol") {
        // A timeline with hundreds of calls is unreadable.
        expect(verdict.failingRun.record.calls.length).toBeLessThan(40);
        const { record, landmarks } = verdict.failingRun;
        const shown = landmarks.filter(({ at }) => at >= record.from && at <= record.until);
        expect(shown.map(({ description }) => description)).toContain(verdict.cause);
        expect(shown[0]!.title).toContain(origins[`${id}/${file}`] ?? "");
      }
      const source = readFileSync(join(codeDir, id, file), "utf8").split("\n");
      const blamed = verdict.kind === "wrong" && verdict.line !== undefined ? source[verdict.line - 1] : "";
      expect(blamed).toContain(lines[`${id}/${file}`] ?? "");
      // The bug must be caught by a test case or an early random run, so that feedback is immediate.
      expect(verdict.kind === "wrong" && "run" in verdict.foundBy ? verdict.foundBy.run : 0).toBeLessThan(10);
    },
  );
});

it("has an exercise for every code directory", () => {
  expect(
    readdirSync(codeDir)
      .map((dir) => basename(dir))
      .toSorted(),
  ).toEqual(exercises.map(({ id }) => id).toSorted());
});
