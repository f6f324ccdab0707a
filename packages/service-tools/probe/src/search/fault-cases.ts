// Lists the faults to try for one request.
import { NoVerdict } from "../backend.ts";
import type { Action, Trap } from "../backend.ts";
import { isDurable, isHttp } from "../calls.ts";
import type { Call } from "../calls.ts";
import { hang, leak } from "../checks/alarm.ts";
import type { Alarm } from "../checks/alarm.ts";
import { checkIdempotent } from "../checks/faults.ts";
import { succeedsLike } from "../checks/runs.ts";
import type { FaultRun } from "../checks/runs.ts";
import { weigh } from "../checks/weigh.ts";
import type { Effect } from "../data/effects.ts";
import { quote } from "./case.ts";
import type { Case, Subject } from "./case.ts";
import { judgeFault, judgeKill } from "./judge.ts";
import { lazy } from "./lazy.ts";
import { readValue } from "./service.ts";
import { runFault } from "./run-fault.ts";

function createCase(subject: Subject, when: string, trap: Trap, drains = false): Case {
  return {
    step: subject.step,
    when,
    trap,
    hasTrap: true,
    faulted: "call" in trap ? trap.call : undefined,
    isWrite: "call" in trap && trap.call.isWrite,
    async script(tools) {
      const run = await runFault(tools, subject, trap, drains);
      return () => judgeFault(subject, run);
    },
  };
}

function listNetworkCases(subject: Subject, calls: readonly Call[]): Case[] {
  const writes = calls.filter(({ isWrite }) => isWrite);
  const isFirstOfKind = (call: Call): boolean =>
    calls.find(({ to, verb }) => to === call.to && verb === call.verb) === call;
  const lastCalls = new Map(calls.map((call) => [call.to, call]));
  const each = (list: readonly Call[], action: Action, describe: (text: string) => string): Case[] =>
    list.map((call) =>
      createCase(subject, describe(quote(call)), { action, call }, action === "drop" && isFirstOfKind(call)),
    );
  const { hasVirtualTime } = subject.service;
  const slowWrites = hasVirtualTime ? writes.filter((call) => isHttp(call) || call === writes.at(-1)) : [];
  const hosts = hasVirtualTime ? [...lastCalls.keys()] : [];
  const httpWrites = writes.filter(({ decoded }) => decoded.kind === "http" && decoded.url.startsWith("/"));
  return [
    ...each(calls, "drop", (call) => `the connection closes before ${call}`),
    ...each(writes, "lose-reply", (call) => `the reply to ${call} is lost`),
    ...each([...lastCalls.values()], "reset", (call) => `the connection is reset after ${call}`),
    ...each(slowWrites, "delay-reply", (call) => `the reply to ${call} takes 35 s`),
    ...hosts.map((host) => createCase(subject, `${host} is down for 5 s`, { action: "outage", host })),
    ...each(httpWrites, "reject", (call) => `${call} gets a 503`),
  ];
}

/** Returns the request's effect after a restart with no fault. A restart may change data too, such as a list of instances. */
async function runControl({ service, step, once }: Subject): Promise<Effect> {
  const attempt = await service.attempt(async (tools) => {
    await tools.restart();
    if (tools.hasCredentials(step)) await tools.signIn(step);
    return service.createScript([step])(tools);
  }, true);
  const control = readValue(attempt);
  if (!succeedsLike(control.responses[0]!, once))
    throw new NoVerdict(`it gets ${control.responses[0]!.status} after any restart, so it relies on memory.`);
  return control.effect;
}

/** Kills the service between each write that took effect and the next write. */
function listKillCases(subject: Subject, writes: readonly Call[]): Case[] {
  const readControl = lazy(() => runControl(subject));
  const judge = async (run: FaultRun): Promise<Alarm[]> =>
    (await judgeFault(subject, run)).length === 0 ? [] : judgeKill(subject, run, await readControl());
  return writes
    .filter((_call, index) => index > 0 && isDurable(writes[index - 1]!))
    .map((call) => ({
      ...createCase(subject, `the process is killed before ${quote(call)}`, { action: "kill", call }),
      isOptional: true,
      async script(tools) {
        const run = await runFault(tools, subject, { action: "kill", call });
        return () => judge(run);
      },
    }));
}

/** Disconnects the client while it's sending, and while the service works. */
function listDisconnectCases(subject: Subject, foreground: readonly Call[]): Case[] {
  const { step, once } = subject;
  const moments = new Set([foreground[0], foreground.findLast(({ isWrite }) => isWrite)]);
  const cases = [...moments]
    .filter((call) => call !== undefined)
    .map((call): Case => ({
      ...createCase(subject, `the client disconnects during ${quote(call)}`, { action: "disconnect", call }),
      isOptional: true,
    }));
  if (step.body === "" && step.method !== "WEBSOCKET") return cases;
  const abandoned: Case = {
    step,
    when: `the client disconnects ${step.method === "WEBSOCKET" ? "after its message" : "halfway through the body"}`,
    hasTrap: false,
    isWrite: false,
    isOptional: true,
    async script(tools) {
      await tools.abandon(step);
      await tools.settle();
      const held = await tools.countHeld();
      tools.endDiagram();
      const { status } = await tools.send(step);
      await tools.settle();
      return async () => (status === "hung" ? [hang] : held > once.held ? [leak] : []);
    },
  };
  return [...cases, abandoned];
}

function listRedeliveryCases(subject: Subject): Case[] {
  const { service, step } = subject;
  if (!step.isIdempotent) return [];
  const script: Case["script"] = async (tools) => {
    const twice = await service.createScript([step, step])(tools);
    return async () => weigh((view) => checkIdempotent(service.normalizer, { ...subject, twice }, view));
  };
  return [{ step, when: "it's sent a second time", hasTrap: false, isWrite: true, script }];
}

export function listFaultCases(subject: Subject): Case[] {
  const { service, once } = subject;
  const calls = service.listOwnCalls(once);
  const foreground = new Set(once.calls.slice(0, once.foregroundCalls));
  const writes = calls.filter(({ isWrite }) => isWrite);
  return [
    ...listNetworkCases(subject, calls),
    ...listKillCases(subject, writes),
    ...listDisconnectCases(
      subject,
      calls.filter((call) => foreground.has(call)),
    ),
    ...listRedeliveryCases(subject),
  ];
}
