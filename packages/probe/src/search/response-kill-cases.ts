// Kills the service right after it responds. The other kills all follow a write, so they miss work that's only in memory.
import { NoVerdict } from "../backend.ts";
import type { Tools } from "../backend.ts";
import { isDurable, writesTo } from "../calls.ts";
import type { Call } from "../calls.ts";
import { mayReach } from "../catalog.ts";
import { raise } from "../checks/alarm.ts";
import type { Alarm } from "../checks/alarm.ts";
import type { Baseline } from "../checks/runs.ts";
import { describeRuns } from "../data/describe-changes.ts";
import { listTables, subtract, tableOf } from "../data/effects.ts";
import type { Effect } from "../data/effects.ts";
import type { Normalizer } from "../data/normalizer.ts";
import { formatBestEffort } from "../requests/declarations.ts";
import { isAcknowledged } from "../responses.ts";
import type { Response, Step } from "../types.ts";
import type { Case, Subject } from "./case.ts";
import { readValue } from "./references.ts";

/** @param hasStored Whether the response waited for a write, which may be a job in a table that isn't compared. */
export function checkKilledWork(
  normalizer: Normalizer,
  baseline: Baseline,
  effect: Effect,
  hasStored = false,
): Alarm[] {
  const expected = normalizer.apply(baseline.once.effect);
  const actual = normalizer.apply(effect);
  const lost = subtract(expected, actual).filter((change) => !baseline.step.bestEffort?.includes(tableOf(change)));
  if (lost.length === 0) return [];
  const rows = lost.filter((change) => !normalizer.hints.outsideHosts.has(tableOf(change)));
  // Only "201 Created" promises that something is stored.
  const wasPromised = rows.length > 0 && baseline.once.responses[0]!.status === 201;
  const isAltered = subtract(actual, expected).length > 0;
  const summary = isAltered ? "leaves different data after a restart" : "responds before its work is stored";
  return [
    {
      ...raise("lost", summary, lost),
      compared: [expected, actual],
      states: describeRuns([
        ["Without the fault", expected],
        ["After the restart", actual],
      ]),
      needsReview: hasStored || actual.length > 0 || !wasPromised,
      fix: "Commit the work, or a job that does it, before you respond.",
      toPass: formatBestEffort(listTables(lost)),
    },
  ];
}

/** Returns the response, unless it waits for the write. Holding the write keeps it from outrunning the kill. */
async function sendAheadOf(tools: Tools, step: Step, call: Call): Promise<Response | undefined> {
  const { sprung } = tools.watch({ action: "hold", call });
  const pending = tools.send(step);
  const isHeld = await Promise.race([sprung.then(() => true), pending.then(() => false)]);
  const response = await (isHeld ? Promise.race([pending, tools.pause("next-fault")]) : pending);
  if (response) return response;
  tools.watch();
  await pending;
  return undefined;
}

async function respondsBefore({ references, step, once }: Subject, call: Call): Promise<boolean> {
  const attempt = await references.attempt(async (tools) => {
    const response = await sendAheadOf(tools, step, call);
    tools.watch();
    await tools.settle();
    return response !== undefined && isAcknowledged(response, once.responses[0]!);
  });
  return readValue(attempt);
}

/** Whether a job that also runs with no request does some of the work, as one that flushes a buffer does. */
function leavesWorkToJob({ references, once }: Subject, writes: readonly Call[]): boolean {
  const { normalizer, hasBackgroundWork } = references;
  const isOwn = (table: string): boolean =>
    writes.some((call) => writesTo(call, table) || mayReach(call, table, normalizer.hints.catalog ?? []));
  return hasBackgroundWork && !listTables(normalizer.apply(once.effect)).every(isOwn);
}

/** A restart is slow, so a request only gets this case if some of its work may follow its response. */
export async function listResponseKillCases(subject: Subject): Promise<Case[]> {
  const { references, step, once } = subject;
  if (step.role !== "write") return [];
  const writes = references.listOwnCalls(once).filter(({ isWrite }) => isWrite);
  const first = writes.find(({ isFromWorker }) => !isFromWorker);
  const late = first && (await respondsBefore(subject, first)) ? first : undefined;
  if (late === undefined && !leavesWorkToJob(subject, writes)) return [];
  const hasStored = late === undefined && writes.some(isDurable);
  const check = (effect: Effect): Alarm[] => checkKilledWork(references.normalizer, subject, effect, hasStored);
  const script: Case["script"] = async (tools) => {
    const response = await (late ? sendAheadOf(tools, step, late) : tools.send(step));
    await tools.restart();
    let effect = await tools.settle();
    tools.endDiagram();
    if (check(effect).length > 0) effect = await tools.settle("takeover");
    return async () => {
      if (response && isAcknowledged(response, once.responses[0]!)) return check(effect);
      throw new NoVerdict("it didn't respond ahead of its work again.");
    };
  };
  const when = "the process is killed right after it responds";
  return [{ step, when, script, isWrite: true, hasTrap: false, isOptional: true }];
}
