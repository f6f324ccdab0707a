// Learns what a request does without faults.
import { NoVerdict } from "../backend.ts";
import type { CleanRun } from "../checks/runs.ts";
import { listTables, subtract, tableOf } from "../data/effects.ts";
import type { Effect } from "../data/effects.ts";
import type { Step } from "../types.ts";
import type { Subject } from "./case.ts";
import { listUnmatched } from "./declared-cases.ts";
import { lazy } from "./lazy.ts";
import { readValue } from "./service.ts";
import type { Service } from "./service.ts";
import { record } from "./remarks.ts";
import type { Remarks } from "./remarks.ts";
import { keepRepeatedCalls } from "./repeated-calls.ts";
import { listUncomparedWrites } from "./uncompared-writes.ts";

/**
 * Turns a request's first run into the one that its cases are compared with:
 *
 * 1. Watch the idle service, to leave out its background work.
 * 2. Repeat the request with other IDs and times, to mask the fields that vary.
 * 3. Repeat it after a restart, because findings come from later starts. The very first start may differ, for example
 *    by creating a key file, so a mismatch starts over once.
 */
export async function learnCleanRun(
  service: Service,
  step: Step,
  first: CleanRun,
  canStartOver = true,
): Promise<CleanRun> {
  const { normalizer, hasVirtualTime, background, scope } = service;
  const idle = readValue(await service.attempt((tools) => tools.watchIdle()));
  background.learn(idle, first, normalizer, scope.plan.ignore);
  const restart = lazy(() => service.run([step], true));
  // A repeat has to wait for the real clock's next second, and a restart uses that time.
  if (!hasVirtualTime) await restart();
  const { varied } = await service.repeat([step], first);
  const warmLabels = new Set(varied!.calls.map(({ label }) => label));
  const hasColdCalls = first.calls.slice(0, first.foregroundCalls).some(({ label }) => !warmLabels.has(label));
  const once = { ...first, varied, hasColdCalls };
  const restarted = await restart();
  // A real process has a new PID with each start.
  if (!hasVirtualTime && service.haveSameShape(first, restarted)) normalizer.learn(first.effect, restarted.effect);
  normalizer.learnFromRestart(first.effect, restarted.effect);
  if (step.role === "read") normalizer.expiringKeys = "cache";
  else if (normalizer.apply(first.effect).length === 0) normalizer.expiringKeys = "data";
  const tables = listTables(normalizer.compare(first.effect, restarted.effect)).join(", ");
  if (tables !== "") {
    if (canStartOver) return learnCleanRun(service, step, await service.runFirst(step), false);
    throw new NoVerdict(`its changes to ${tables} differ with each start. Leave them out with --ignore TABLE.`);
  }
  if (hasVirtualTime) return once;
  assertRepeatable(service, once);
  return keepRepeatedCalls(once, [varied!, await service.runOnce([step], false)], background.labels, restarted);
}

/** @throws NoVerdict if a run does less than the request did in the first pass. */
function assertRepeatable({ normalizer, session }: Service, { effect }: CleanRun): void {
  const list = (given: Effect): string[] => normalizer.apply(given).map(tableOf);
  const skipped = new Set(subtract(list(session.firstEffect ?? effect), list(effect)));
  if (skipped.size > 0)
    throw new NoVerdict(
      `some changes to ${[...skipped].join(", ")} only happened the first time. If they're an earlier request's late work, raise --settle. Otherwise, the service keeps state outside its databases.`,
    );
}

/** @throws NoVerdict if the cases left something in memory that changes the request's work. */
export async function assertUnchanged({ service, step, once }: Subject): Promise<void> {
  const { effect } = await service.runOnce([step], false);
  const tables = listTables(service.normalizer.compare(once.effect, effect));
  if (tables.length > 0)
    throw new NoVerdict(
      `after the cases, a fault-free run leaves other data in ${tables.join(", ")}. If a column depends on the time, add --ignore TABLE.COLUMN.`,
    );
}

const noChangeReason =
  'it changed nothing that can be compared. If that\'s expected, put "# @read" or "# @setup" above it. Otherwise, check that it wasn\'t rejected with a 200.';

/** Without a clean run to compare with, it only returns whether the request succeeded. */
export async function prepareSubject(
  service: Service,
  step: Step,
  remarks: Remarks,
): Promise<Subject | { wasAccepted: boolean }> {
  const first = await service.runFirst(step).catch(record(remarks, ""));
  const once = first && (await learnCleanRun(service, step, first).catch(record(remarks, "")));
  if (once === undefined) return { wasAccepted: first !== undefined };
  if (step.role === "write" && service.normalizer.listChangedTables(once.effect).length === 0)
    remarks.unknown.push(step.location === undefined ? noChangeReason : `${noChangeReason} It's at ${step.location}.`);
  const runTwice = async () => service.repeat([step, step], await service.run([step, step]));
  // A write to data that isn't compared, such as a one-time code with a short TTL, can still succeed twice.
  const canRace =
    service.normalizer.listChangedTables(once.effect).length > 0 ||
    (step.role === "write" && service.listOwnCalls(once).some(({ isWrite }) => isWrite));
  const twice = canRace ? await runTwice().catch(record(remarks, "races: ")) : undefined;
  const subject = { step, once, twice, service };
  remarks.unknown.push(...listUncomparedWrites(service, once, twice), ...listUnmatched(subject));
  return subject;
}
