// Sends one request with one fault, and then behaves as its client would:
//
// 1. Send the request with the trap set, and read the data.
// 2. If it succeeded, wait for the service's own retries and late work.
// 3. For one call of each kind, repeat the fault until a leaking pool would be empty.
// 4. If its work isn't done, retry it without the fault, and wait for late work again.
import type { Tools, Trap } from "../backend.ts";
import { isDurable } from "../calls.ts";
import type { Call } from "../calls.ts";
import { listPermanentKeys } from "../checks/expiry.ts";
import { succeedsLike } from "../checks/runs.ts";
import type { FaultRun } from "../checks/runs.ts";
import { differ, subtract } from "../data/effects.ts";
import type { Effect } from "../data/effects.ts";
import { isDenied, readRetryAfterMs } from "../responses.ts";
import type { Response, Step } from "../types.ts";
import { awaitLateWork } from "./late-work.ts";
import type { Request } from "./late-work.ts";

/** More than the 10 connections in common pools. */
const drainCount = 12;

async function resend(tools: Tools, step: Step): Promise<Response> {
  const response = await tools.send(step);
  if (!isDenied(response)) return response;
  await tools.signIn(step);
  return tools.send(step);
}

async function retryAsClient(tools: Tools, { step, once }: Request, canWait: boolean): Promise<Response> {
  let response = await resend(tools, step);
  if (succeedsLike(response, once) || !(canWait || response.status === 429)) return response;
  for await (const _ of tools.backOff(readRetryAfterMs(response))) {
    response = await resend(tools, step);
    if (succeedsLike(response, once) || response.status === "hung") break;
  }
  return response;
}

/** Repeats the fault, to use up a pool that leaks. It returns whether any of those requests succeeded. */
async function drain(tools: Tools, { service, step, once }: Request, trap: Trap): Promise<boolean> {
  let wasAccepted = false;
  for (let left = drainCount; left > 0; left--) {
    tools.watch(trap);
    const repeated = await tools.send(step);
    wasAccepted ||= succeedsLike(repeated, once);
    if (repeated.status === "hung" || repeated.status === 429) break;
    await (isDenied(repeated) ? service.renewCredentials(tools) : tools.pause("next-fault"));
  }
  tools.watch();
  return wasAccepted;
}

async function sendWithFault(tools: Tools, request: Request, trap: Trap, drains: boolean): Promise<FaultRun> {
  const { service, step, once } = request;
  const { normalizer } = service;
  const expected = normalizer.apply(once.effect);
  const isLost = (response: Response, effect: Effect): boolean =>
    succeedsLike(response, once) && subtract(expected, normalizer.apply(effect)).length > 0;
  const { calls, sprung } = tools.watch(trap);
  const call = "call" in trap ? trap.call : undefined;
  const count = (list: readonly Call[]): number => list.filter(({ label }) => label === call?.label).length;
  const wasResent = (): boolean => count(calls) > count(once.calls);
  const pending = tools.send(step);
  const hungUp = sprung.then((): Response => ({ status: "closed" }));
  const response = await (trap.action === "disconnect" ? Promise.race([pending, hungUp]) : pending);
  const hasArrived = trap.action === "lose-reply" || trap.action === "delay-reply";
  const wasReplayed = hasArrived && isDurable(call!) && wasResent();
  let effect = await tools.settle();
  const held = await tools.countHeld();
  const lateWork = trap.action === "kill" ? "takeover" : "redelivery";
  // A late retry can finish the work, or do it again.
  if (isLost(response, effect)) effect = await tools.settle(lateWork);
  else if (succeedsLike(response, once) && call?.isWrite && !wasResent()) {
    const later = await tools.settle("retry");
    // Otherwise, only the passing time has changed the data.
    if (wasResent()) effect = later;
  }
  tools.watch();
  tools.endDiagram();
  const first = { response, effect, held, wasReplayed, wasResent: wasResent() };
  if (response.status === "hung") return first;
  const waitOut = (given: FaultRun) => awaitLateWork(tools, request, given, () => resend(tools, step));
  const run = succeedsLike(response, once) ? await waitOut(first) : first;
  const changes = normalizer.apply(effect);
  const isFinished = succeedsLike(response, once) || (changes.length > 0 && differ(changes, expected).length === 0);
  if (drains && (isFinished || changes.length === 0) && ((await drain(tools, request, trap)) || isFinished)) {
    // The data can't be compared after several successes, but the service still has to respond.
    const { status } = await tools.send(step);
    await tools.settle();
    return { ...run, isDrained: status === "hung" };
  }
  if (isFinished) return run;
  const retried = await retryAsClient(tools, request, changes.length === 0 || trap.action === "kill");
  const repaired = await tools.settle();
  const last = isLost(retried, repaired) ? await tools.settle(lateWork) : repaired;
  return waitOut({ ...run, retry: { response: retried, effect: last, hasCredentials: tools.hasCredentials(step) } });
}

export async function runFault(tools: Tools, request: Request, trap: Trap, drains = false): Promise<FaultRun> {
  const run = await sendWithFault(tools, request, trap, drains);
  if (listPermanentKeys(request.once, (run.retry ?? run).effect).length === 0) return run;
  // Many rate limiters repair a missing TTL on the next request.
  const { calls } = tools.watch();
  await tools.send(request.step);
  return { ...run, next: { effect: await tools.settle(), calls: [...calls] } };
}
