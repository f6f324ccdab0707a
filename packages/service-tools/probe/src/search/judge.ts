// Applies the rules in checks/ to a finished run, and makes the extra runs that some of them need as evidence.
import type { Trap } from "../backend.ts";
import { isRace } from "../checks/alarm.ts";
import type { Alarm } from "../checks/alarm.ts";
import { findLostBehindError, findLostInOverlap } from "../checks/error-body.ts";
import { weighFault } from "../checks/faults.ts";
import { reviewIfOnlyAfterWait, reviewIfStillLocked, reviewIfStillQueued } from "../checks/late-work.ts";
import { assertAdmitted, weighRace } from "../checks/races.ts";
import type { Overlap, Race } from "../checks/races.ts";
import { describeWrites, excuseLoggedRetry, excuseLoggedRival } from "../checks/request-logs.ts";
import type { FaultRun } from "../checks/runs.ts";
import { reclassifyIfNoRivalNeeded } from "../checks/slow-call.ts";
import { listTables, overlook } from "../data/effects.ts";
import type { Effect } from "../data/effects.ts";
import { inheritAllKeys, inheritKeys } from "../report/former-keys.ts";
import { isSuccess } from "../responses.ts";
import { sendCopies } from "./case.ts";
import type { Subject } from "./case.ts";
import { UncomparedWrite } from "./remarks.ts";
import type { Service } from "./service.ts";

/** The clean runs for a race, from the cheapest to the most reliable. The later ones are only made after an alarm. */
export interface SerialRuns {
  readonly first: Race;
  /** With the fields that vary masked. */
  learned(): Promise<Race>;
  /** From fresh starts, in case the service's memory changed the others. */
  fresh(): Promise<Race>;
}

/** Finds access logs and rate limits by experiment: a request for a path that doesn't exist writes them too. */
async function findRequestLogs({ service, step, once }: Subject): Promise<string[]> {
  const path = step.path.replace(/\/?(?=\?|$)/, "/fieldbook/not-found");
  const { value: run } = await service.attempt(service.createScript([{ ...step, path }]), true);
  if (run?.responses[0]!.status !== 404) {
    await service.close();
    return [];
  }
  const usual = service.normalizer.apply(once.effect, "with-expiring");
  const rejected = service.normalizer.apply(run.effect, "with-expiring");
  return listTables(rejected).filter((table) => describeWrites(rejected, table) === describeWrites(usual, table));
}

const knownLogs = new WeakMap<Subject["once"], string[]>();

/** Lists the tables that record every request, so that a client's retry rightly adds to them. It takes one run. */
async function listRequestLogs(subject: Subject): Promise<string[]> {
  if (!knownLogs.has(subject.once)) knownLogs.set(subject.once, await findRequestLogs(subject));
  return knownLogs.get(subject.once)!;
}

export async function judgeFault(subject: Subject, run: FaultRun): Promise<Alarm[]> {
  const { normalizer, hasVirtualTime, hasBackgroundWork } = subject.service;
  let alarms = weighFault(normalizer, subject, run);
  if (alarms.some(({ check }) => check === "partial"))
    alarms = excuseLoggedRetry(normalizer, subject, run, await listRequestLogs(subject));
  if (run.early && alarms.length > 0) {
    // Without a usable retry, the run had no verdict before the wait.
    const status = run.early.retry?.response.status;
    const before = status === 429 || status === 401 ? [] : weighFault(normalizer, subject, run.early);
    alarms = alarms.map((alarm) => reviewIfOnlyAfterWait(inheritAllKeys(alarm, before), before, normalizer.hints));
  }
  if (!alarms.some(({ check }) => check === "lost")) alarms.push(...findLostBehindError(normalizer, subject, run));
  if (hasVirtualTime || !hasBackgroundWork) return alarms;
  const compared = [normalizer.apply(subject.once.effect), normalizer.apply((run.retry ?? run).effect)] as const;
  return alarms.map((alarm) => reviewIfStillQueued(alarm, compared));
}

/** Checks a run with a kill, apart from the tables that any restart changes. */
export async function judgeKill(subject: Subject, run: FaultRun, control: Effect): Promise<Alarm[]> {
  const { service, once } = subject;
  const tables = listTables(service.normalizer.compare(once.effect, control));
  const omit = ({ effect, retry, early, ...rest }: FaultRun): FaultRun => ({
    ...rest,
    effect: overlook(effect, once.effect, tables),
    retry: retry && { ...retry, effect: overlook(retry.effect, once.effect, tables) },
    early: early && omit(early),
  });
  const alarms = await judgeFault(subject, omit(run));
  const hidden = listTables(service.normalizer.compare(control, (run.retry ?? run).effect)).filter(
    (table) => tables.includes(table) && service.normalizer.listChangedTables(once.effect).includes(table),
  );
  if (alarms.length === 0 && hidden.length > 0)
    throw new UncomparedWrite(
      `its writes to ${hidden.join(", ")} can't be compared, because any restart changes them. Disable that startup job, or add --ignore TABLE.COLUMN for each column it updates.`,
    );
  return alarms.map(reviewIfStillLocked);
}

/** Repeats a hold with no rival, to see whether the delay alone explains the wrong data. */
export async function checkWithoutRival(service: Service, race: Race, trap: Trap, alarms: Alarm[]): Promise<Alarm[]> {
  const alarm = alarms.find(({ check, changes = [] }) => check === "race" && changes.length > 0);
  if (alarm === undefined || !("call" in trap)) return alarms;
  const { pair, alone, lead } = race;
  const rival = { target: pair[1], alone: alone[1], isAbsent: true };
  const attempt = await service.attempt(async (tools) => {
    await sendCopies(tools, pair[0], lead?.responses.length ?? 0);
    const { responses, calls } = await tools.overlap(pair[0], rival, trap);
    return { response: responses[0]!, effect: await tools.settle(), calls: [...calls] };
  }, service.hasVirtualTime);
  if (attempt.value === undefined || !attempt.wasSprung) return alarms;
  const run = { ...attempt.value, trap, drawDiagram: () => attempt.drawDiagram() };
  return alarms.toSpliced(alarms.indexOf(alarm), 1, ...reclassifyIfNoRivalNeeded(service.normalizer, race, run, alarm));
}

/**
 * Each step costs more runs than the last, so it's only taken if the overlap still looks like a race:
 *
 * 1. Compare it with one run of each serial order.
 * 2. Repeat those orders, to mask the fields that vary, and excuse any request logs.
 * 3. Repeat them on a fresh service. A warm case stops before this step, because a new alarm makes it run again.
 * 4. Repeat the hold with no rival.
 */
export async function judgeRace(
  subject: Subject,
  serialRuns: SerialRuns,
  run: Overlap & { trap?: Trap },
  isWarm: boolean,
): Promise<Alarm[]> {
  const { normalizer } = subject.service;
  assertAdmitted(serialRuns.first, run, isWarm);
  const suspected = weighRace(normalizer, serialRuns.first, run);
  if (!suspected.some(isRace)) {
    if (findLostInOverlap(normalizer, serialRuns.first, run).length === 0) return suspected;
    return [...suspected, ...findLostInOverlap(normalizer, await serialRuns.learned(), run)];
  }
  const hasRejection = serialRuns.first.kind !== "other" && !run.responses.every(isSuccess);
  const logs = hasRejection ? await listRequestLogs(subject) : [];
  const learned = await serialRuns.learned();
  const alarms = excuseLoggedRival(normalizer, learned, run, logs);
  if (!alarms.some(isRace)) return [...alarms, ...findLostInOverlap(normalizer, learned, run)];
  if (isWarm) return alarms;
  const confirmed = inheritKeys(excuseLoggedRival(normalizer, await serialRuns.fresh(), run, logs), alarms);
  return run.trap ? checkWithoutRival(subject.service, learned, run.trap, confirmed) : confirmed;
}
