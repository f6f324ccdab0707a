// Kills the service right after it responds. The other kills all follow a write, so they miss work that's only in memory.
import { NoVerdict } from "../backend.ts";
import type { Tools } from "../backend.ts";
import { isDurable, writesTo } from "../calls.ts";
import type { Call } from "../calls.ts";
import { mayReach } from "../catalog.ts";
import type { Alarm } from "../checks/alarm.ts";
import { checkKilledWork } from "../checks/late-work.ts";
import { succeedsLike } from "../checks/runs.ts";
import type { Effect } from "../data/effects.ts";
import type { Response, Step } from "../types.ts";
import type { Case, Subject } from "./case.ts";
import { readValue } from "./service.ts";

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

async function respondsBefore({ service, step, once }: Subject, call: Call): Promise<boolean> {
  const attempt = await service.attempt(async (tools) => {
    const response = await sendAheadOf(tools, step, call);
    tools.watch();
    await tools.settle();
    return response !== undefined && succeedsLike(response, once);
  });
  return readValue(attempt);
}

/** Whether a job that also runs with no request does some of the work, as one that flushes a buffer does. */
function leavesWorkToJob({ service, once }: Subject, writes: readonly Call[]): boolean {
  const { normalizer, hasBackgroundWork } = service;
  const isOwn = (table: string): boolean =>
    writes.some((call) => writesTo(call, table) || mayReach(call, table, normalizer.hints.catalog ?? []));
  return hasBackgroundWork && !normalizer.listChangedTables(once.effect).every(isOwn);
}

/** A restart is slow, so a request only gets this case if some of its work may follow its response. */
export async function listResponseKillCases(subject: Subject): Promise<Case[]> {
  const { service, step, once } = subject;
  if (step.role !== "write") return [];
  const writes = service.listOwnCalls(once).filter(({ isWrite }) => isWrite);
  const first = writes.find(({ isFromWorker }) => !isFromWorker);
  const late = first && (await respondsBefore(subject, first)) ? first : undefined;
  if (late === undefined && !leavesWorkToJob(subject, writes)) return [];
  const hasStored = late === undefined && writes.some(isDurable);
  const check = (effect: Effect): Alarm[] => checkKilledWork(service.normalizer, subject, effect, hasStored);
  const script: Case["script"] = async (tools) => {
    const response = await (late ? sendAheadOf(tools, step, late) : tools.send(step));
    await tools.restart();
    let effect = await tools.settle();
    tools.endDiagram();
    if (check(effect).length > 0) effect = await tools.settle("takeover");
    return async () => {
      if (response && succeedsLike(response, once)) return check(effect);
      throw new NoVerdict("it didn't respond ahead of its work again.");
    };
  };
  const when = "the process is killed right after it responds";
  return [{ step, when, script, isWrite: true, hasTrap: false }];
}
