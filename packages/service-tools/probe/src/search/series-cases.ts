// Fills a limit with different requests, and has two more compete for its last slot.
import { NoVerdict } from "../backend.ts";
import type { Target, Tools, Trap } from "../backend.ts";
import { hang } from "../checks/alarm.ts";
import { describeOverflow, listGuardedTables } from "../checks/limits.ts";
import type { LimitRun } from "../checks/limits.ts";
import { succeedsLike } from "../checks/runs.ts";
import { listRows } from "../data/effects.ts";
import { isSuccess } from "../responses.ts";
import type { Response, Step } from "../types.ts";
import { onOtherInstance, quote } from "./case.ts";
import type { Case, Subject } from "./case.ts";
import { pickHolds } from "./likely.ts";
import { isAtLimit, maxLimit } from "./limit-cases.ts";
import { listSeries } from "./series.ts";
import type { Series } from "./series.ts";

interface Limit {
  readonly series: Series;
  readonly size: number;
}

/** Sends what the nth request needs, and returns that request. */
async function prepare(tools: Tools, series: Series, nth: number): Promise<Step | undefined> {
  const steps = series.create(nth);
  for (const step of steps.slice(0, -1)) if (!isSuccess(await tools.send(step))) return undefined;
  return steps.at(-1);
}

/** Sends up to `count` requests, and stops at the first that fails. */
async function fill(tools: Tools, subject: Subject, series: Series, count: number): Promise<Response[]> {
  const responses: Response[] = [];
  while (responses.length < count && responses.every((response) => succeedsLike(response, subject.once))) {
    const step = await prepare(tools, series, responses.length);
    if (step === undefined) break;
    responses.push(await tools.send(step));
    if (subject.service.hasVirtualTime) await tools.pause("next-fault");
  }
  await tools.pause("next-request");
  return responses;
}

/** Leaves one slot, and returns the two requests that want it. */
async function fillAllButOne(
  tools: Tools,
  subject: Subject,
  { series, size }: Limit,
): Promise<[Target, Target] | undefined> {
  const responses = await fill(tools, subject, series, size - 1);
  const one = await prepare(tools, series, size - 1);
  const other = await prepare(tools, series, size);
  await tools.pause("next-request");
  if (!one || !other || responses.filter((response) => succeedsLike(response, subject.once)).length < size - 1)
    return undefined;
  return [one, onOtherInstance(other, tools.instances)];
}

/** Sends the rejected request first. If it then takes the other's place, there's a limit, and not an invalid value. */
async function runSwapped(tools: Tools, subject: Subject, limit: Limit): Promise<LimitRun | undefined> {
  const pair = await fillAllButOne(tools, subject, limit);
  const run = pair && (await subject.service.createScript(pair.toReversed())(tools));
  return run && succeedsLike(run.responses[0]!, subject.once) && !succeedsLike(run.responses[1]!, subject.once)
    ? run
    : undefined;
}

type Hold = [moment: string, trap: Trap];

function listHolds({ service, once }: Subject): Hold[] {
  const calls = service.listOwnCalls(once);
  const redisReads = calls.filter(({ decoded, isWrite }) => decoded.kind === "redis" && !isWrite);
  const commits = calls.filter(({ verb }) => verb === "commit");
  const holds = [...new Set([...pickHolds(calls), ...commits])];
  const autocommits = calls.filter((call) => call.commits > 0);
  return [
    ...holds.map((call): Hold => [`just before ${quote(call)}`, { action: "hold", call }]),
    ...autocommits.map((call): Hold => [`before ${quote(call)} commits`, { action: "hold-commit", call }]),
    ...redisReads.map((call): Hold => [`just after ${quote(call)}`, { action: "hold-reply", call }]),
  ];
}

function listCases(subject: Subject, limit: Limit, serial: LimitRun): Case[] {
  return listHolds(subject).map(([moment, trap]) => ({
    step: subject.step,
    when: `there's room for one more of ${limit.size} different requests, and another runs ${moment}`,
    trap,
    isWrite: true,
    hasTrap: true,
    async script(tools) {
      const pair = await fillAllButOne(tools, subject, limit);
      const run = pair && (await tools.overlap(pair[0], { target: pair[1], alone: subject.once }, trap));
      const effect = await tools.settle();
      return async () => {
        if (run?.responses.some(({ status }) => status === "hung")) return [hang];
        if (run?.responses.every((response) => succeedsLike(response, subject.once)))
          return [describeOverflow(subject.service.normalizer, subject, limit.size, serial, { ...run, effect })];
        if (run === undefined || run.obstacle !== undefined)
          throw new NoVerdict("the requests didn't overlap at the limit.");
        return [];
      };
    },
  }));
}

/** Whether an exact copy is rejected or ignored, so that it can't reach a limit. */
function rejectsCopies(subject: Subject): boolean {
  const { service, once, twice } = subject;
  const changes = service.normalizer.apply(once.effect);
  const gainsRows = (table: string) => listRows(changes, "+", table).length > listRows(changes, "-", table).length;
  const guarded = listGuardedTables(service.normalizer, subject);
  if (twice === undefined) return false;
  return succeedsLike(twice.responses[1]!, once) ? guarded.some(gainsRows) : guarded.length > 0;
}

export async function listSeriesCases(subject: Subject): Promise<Case[]> {
  if (subject.step.role !== "write" || !rejectsCopies(subject)) return [];
  const cases: Case[] = [];
  for (const series of listSeries(subject.step, subject.service.earlier)) {
    const responses = (await subject.service.attemptGuess((tools) => fill(tools, subject, series, maxLimit + 1))) ?? [];
    const size = responses.findIndex((response) => !succeedsLike(response, subject.once));
    if (size < series.minLimit || !isAtLimit(responses[size]!)) continue;
    const serial = await subject.service.attemptGuess((tools) => runSwapped(tools, subject, { series, size }));
    if (serial === undefined) continue;
    cases.push(...listCases(subject, { series, size }, serial));
    // A limit of one may only be the uniqueness rule, with the real limit behind it.
    if (size > 1) break;
  }
  return cases;
}
