// Checks a run with a fault, and gathers more evidence where that could clear an alarm.
import { inheritKeys } from "../checks/alarm.ts";
import type { Alarm, KeyParts } from "../checks/alarm.ts";
import { checkFault } from "../checks/faults.ts";
import type { FaultRun } from "../checks/runs.ts";
import { weigh } from "../checks/weigh.ts";
import { listTables, overlook, subtract } from "../data/effects.ts";
import { smtpHost } from "../outside/smtp.ts";
import type { Subject } from "./case.ts";
import { goesBeyondLog, listRequestLogs } from "./request-logs.ts";

function check(subject: Subject, run: FaultRun): Alarm[] {
  const { normalizer } = subject.references;
  return weigh((view, leeway) => checkFault(normalizer, subject, run, view, leeway));
}

const toReview = (alarm: Alarm): Alarm => ({ ...alarm, needsReview: true });

/** A failed request and its retry are two requests to an access log or a rate limit. */
async function checkWithoutLogs(subject: Subject, run: FaultRun): Promise<Alarm[]> {
  const alarms = check(subject, run);
  if (run.retry === undefined || !alarms.some((alarm) => alarm.check === "partial")) return alarms;
  const logs = await listRequestLogs(subject);
  const effect = overlook(run.retry.effect, subject.once.effect, logs);
  const rest = inheritKeys(check(subject, { ...run, retry: { ...run.retry, effect } }), alarms);
  const expected = subject.references.normalizer.apply(subject.once.effect);
  const actual = subject.references.normalizer.apply(run.retry.effect);
  if (rest.length === 0 && logs.some((table) => goesBeyondLog(expected, actual, table))) return alarms.map(toReview);
  return alarms.every(({ needsReview }) => needsReview) ? rest.map(toReview) : rest;
}

/**
 * Keeps the keys from before a long wait. That wait includes more retries, and the service's own cleanup, so only a
 * repeated HTTP call turns an item for review into a failure.
 */
function compareWithEarly(subject: Subject, early: FaultRun, alarms: readonly Alarm[]): Alarm[] {
  const { outsideHosts } = subject.references.normalizer.hints;
  // Without a usable retry, the first look had no verdict.
  const status = early.retry?.response.status;
  const before = status === 429 || status === 401 ? [] : check(subject, early);
  const keys = before.flatMap((alarm): KeyParts[] =>
    alarm.check === "stuck" ? [] : [[alarm.check, alarm.detail], ...(alarm.formerKeys ?? [])],
  );
  return alarms.map((alarm) => {
    if (alarm.check === "stuck") return alarm;
    const isCall = listTables(alarm.changes ?? []).some((table) => table !== smtpHost && outsideHosts.has(table));
    const needsReview = alarm.needsReview === true || (!isCall && before.every((other) => other.needsReview));
    return { ...alarm, needsReview, formerKeys: [...(alarm.formerKeys ?? []), ...keys] };
  });
}

/** In real time, a queue's next attempt may be minutes away, so work that's still stored somewhere isn't known to be lost. */
export async function judgeFault(subject: Subject, run: FaultRun): Promise<Alarm[]> {
  const { normalizer, hasVirtualTime, hasBackgroundWork } = subject.references;
  const found = await checkWithoutLogs(subject, run);
  const alarms = run.early && found.length > 0 ? compareWithEarly(subject, run.early, found) : found;
  if (hasVirtualTime || !hasBackgroundWork) return alarms;
  const stored = listTables(
    subtract(normalizer.apply((run.retry ?? run).effect), normalizer.apply(subject.once.effect)),
  );
  if (stored.length === 0) return alarms;
  const fix = `If a job in ${stored.join(", ")} finishes the work later, shorten its retry delay or raise --settle to see that.`;
  return alarms.map((alarm) => (alarm.check === "lost" ? { ...alarm, needsReview: true, fix } : alarm));
}
