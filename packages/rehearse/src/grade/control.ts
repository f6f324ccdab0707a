// Shows that a team's incident wouldn't have ended by itself, by running it again and doing nothing.
import type { Timeline, TimelineCommand } from "@fieldbook/content/runbook-steps";
import { isUserError } from "@fieldbook/kernel";
import { pluralize } from "@fieldbook/kernel/internal";
import { setTimeout as sleep } from "node:timers/promises";
import { combineVerdicts, gradeCheck } from "./grade.ts";
import type { GradedCheck } from "./grade.ts";
import { selectIncident } from "../contract/incident.ts";
import type { Check, FileIncident } from "../contract/incident.ts";
import { Rehearsal } from "./rehearsal.ts";
import type { RehearsalOptions } from "./rehearsal.ts";
import { hasFailed, readClock } from "../contract/timeline/requests.ts";
import type { ClientRequest, Streak, TimeSpan } from "../contract/timeline/requests.ts";

const control = { name: "control", consequence: "The runbook may not be what restored service." };

const withoutVerdict = (reason: string): Check => ({
  ...control,
  ok: undefined,
  saw: `a second run, which does nothing, has to fail, but it couldn't be graded (${reason}). Run it again`,
});

const describeWait = (seconds: number): string =>
  seconds > 0 ? `doing nothing for ${pluralize(Math.ceil(seconds), "second")}` : "doing nothing";

const confirm = (seconds: number): Check => ({ ...control, ok: true, saw: `${describeWait(seconds)} fails` });

/** A control that passes doesn't show that the runbook is wrong, so this check never fails. */
export function judgeControl(checks: readonly GradedCheck[], seconds: number): Check {
  // A fault may lose data by chance, as a failover does, so the fixed run may have had none to restore.
  const others = checks.filter(({ isUnrepaired }) => isUnrepaired !== true);
  const verdict = combineVerdicts(others);
  if (verdict === "failed") return confirm(seconds);
  if (verdict === "unknown") {
    return withoutVerdict(checks.find((check) => check.verdict === "unknown")?.saw ?? "nothing was checked");
  }
  const result = others.length === checks.length ? "passes" : "restores service";
  const saw = `${describeWait(seconds)} ${result} too, so the fault ends by itself. Make it last until someone fixes it`;
  return { ...control, ok: undefined, saw };
}

/**
 * Returns the time by which any timer that had gone off in the fixed run has gone off in the control too. The alerts
 * are no guide, because a busy machine delays each one differently. A script can start a timer on its first line or its
 * last, so this counts from the start of the fixed run's fault, and from the end of the control's.
 */
export const findMatchingTime = (time: number, fixedFault: TimeSpan, controlFault: TimeSpan): number =>
  controlFault.endedAt + (time - fixedFault.startedAt);

/** The fixed run's successes in a row that show that the machine is fast enough. It's the grade's own streak. */
const minStreak = 20;

/**
 * Whether one of the control's requests failed after a time, and the fixed run served all of its own from that
 * request's start to its end. An overloaded machine would have failed both.
 */
export const failsAlone = (requests: readonly ClientRequest[], after: number, fixed: Streak | undefined): boolean =>
  fixed !== undefined &&
  fixed.length >= minStreak &&
  requests.some(
    (request) =>
      hasFailed(request) &&
      request.endedAt > after &&
      request.startedAt >= fixed.startedAt &&
      request.endedAt <= fixed.endedAt,
  );

/** The extra time that the requests get to settle it, before the control takes a whole grade instead. */
const maxExtraSeconds = 20;

/** If only some requests were failing, the streak that ends an outage can start this long before its fix. */
const luckySeconds = 10;

/** Matches `help`, `hint`, and the other commands that can't have fixed anything. */
const isIdle = ({ text }: TimelineCommand): boolean =>
  /^(?:clear|exit|help|hint|status|true|sleep [\d.]+|[\s;])*$/u.test(text);

/** Returns the seconds that a control has to wait to confirm a player's pass, or the check if it can't be confirmed. */
export function planPlayedControl({ commands, recoveredAt }: Timeline): number | Check {
  const lastAttempt = commands.findLast(
    (command) => !isIdle(command) && command.at <= (recoveredAt ?? Infinity) + luckySeconds,
  );
  if (lastAttempt === undefined) {
    const saw = "service came back before you ran any command, so the fault ends by itself";
    return { ...control, ok: undefined, saw };
  }
  return recoveredAt ?? lastAttempt.at;
}

/** A second run of an incident, in its own sandbox, which nobody fixes. */
export class Control {
  readonly #incident: FileIncident;
  readonly #options: RehearsalOptions;
  #run: Promise<PromiseSettledResult<Rehearsal>> | undefined;

  /**
   * Create it just before the run that it confirms, and call `stop` afterward. If the machine can start both at once,
   * they then age together and under the same load, so the control has little left to wait for.
   */
  constructor(incident: FileIncident, seed: number, options: RehearsalOptions) {
    this.#incident = selectIncident(incident, seed);
    this.#options = options;
    if (incident.isLightweight) void this.start();
  }

  /** Starts the run ahead of `check`, which then has less to wait for and reports any error. */
  start(): Promise<PromiseSettledResult<Rehearsal>> {
    this.#run ??= Promise.allSettled([Rehearsal.start(this.#incident, 0, this.#options)]).then(([run]) => run);
    return this.#run;
  }

  /**
   * Waits until the run has reached its alert.
   *
   * @throws UserError if it couldn't, as when a healthy system fails its own grade
   */
  async requireStart(): Promise<Rehearsal> {
    const run = await this.start();
    if (run.status === "rejected") throw run.reason;
    return run.value;
  }

  /**
   * Checks that doing nothing fails for at least as long as a fix took.
   *
   * @param fixed The run that passed, which has to be still running. This may stop it.
   * @param seconds The time from its alert until it was fixed.
   */
  async check(fixed: Rehearsal, seconds: number): Promise<GradedCheck> {
    try {
      return gradeCheck(this.#incident, await this.#judge(fixed, seconds), false);
    } catch (error) {
      if (!isUserError(error)) throw error;
      return gradeCheck(this.#incident, withoutVerdict(error.message.split("\n")[0]!), false);
    }
  }

  async stop(): Promise<void> {
    const run = await this.#run;
    if (run?.status === "fulfilled") await run.value.stop();
  }

  async #judge(fixed: Rehearsal, seconds: number): Promise<Check> {
    const { recoveryTimeoutSeconds, waitsForBacklog } = this.#incident;
    // Such an incident's checks need the CPU, and detect a slow machine themselves.
    if (recoveryTimeoutSeconds === undefined) await fixed.stop();
    const unfixed = await this.requireStart();
    const readAge = (): number => unfixed.recorder.sincePage(readClock());
    const fixedAt = findMatchingTime(fixed.recorder.pagedAt + seconds, fixed.faultSpan, unfixed.faultSpan);
    await sleep(Math.max(0, fixedAt - readClock()) * 1000);
    const canSkipGrade = recoveryTimeoutSeconds !== undefined && waitsForBacklog !== true;
    if (canSkipGrade && (await keepsFailing(unfixed, fixed, fixedAt + recoveryTimeoutSeconds)))
      return confirm(readAge());
    const [gradedAt, age] = [readClock(), readAge()];
    const result = judgeControl(await unfixed.grade(undefined, true), age);
    const wasMachineHealthy = recoveryTimeoutSeconds === undefined || (fixed.streak?.startedAt ?? Infinity) <= gradedAt;
    return result.ok !== true || wasMachineHealthy
      ? result
      : withoutVerdict("the fixed run's requests failed at the same time, so this machine may be too busy");
  }
}

/**
 * Reports whether the control's requests show an unbroken outage until a time, which saves grading it. If service ever
 * came back, only a grade can tell, since the fault may fail few requests or return at the next boot.
 */
async function keepsFailing({ recorder }: Rehearsal, fixed: Rehearsal, until: number): Promise<boolean> {
  const giveUpAt = Math.max(until, readClock()) + maxExtraSeconds;
  while (!recorder.hasEverRecovered && readClock() < giveUpAt) {
    if (hasFailed(recorder.recentRequests.at(-1)!) && failsAlone(recorder.recentRequests, until, fixed.streak))
      return true;
    await sleep(50);
  }
  return false;
}
