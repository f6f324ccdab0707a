// Lists the ways to overlap a request with one rival.
import { NoVerdict } from "../backend.ts";
import type { Action, Overlapped, Target, Tools, Trap } from "../backend.ts";
import { isDurable, isHttp, mayTouch, overwritesKey } from "../calls.ts";
import type { Call } from "../calls.ts";
import { isFailure } from "../checks/alarm.ts";
import { flip, sortByRoute } from "../checks/races.ts";
import type { Overlap, Race } from "../checks/races.ts";
import { formatStatuses } from "../checks/runs.ts";
import type { CleanRun, Run } from "../checks/runs.ts";
import { differ } from "../data/effects.ts";
import { isSuccess } from "../responses.ts";
import { quote, sendCopies } from "./case.ts";
import type { Case, Subject } from "./case.ts";
import { judgeRace } from "./judge.ts";
import type { SerialRuns } from "./judge.ts";
import { lazy } from "./lazy.ts";
import { readValue } from "./service.ts";

export interface Rival {
  readonly target: Target;
  readonly kind: Race["kind"];
  /** Its name in a finding. */
  readonly name: string;
  /** Its run on its own. */
  readonly alone: CleanRun;
  readonly isOptional: boolean;
  /** Whether the same request also overlaps from another instance. */
  readonly alsoRunsAcrossInstances?: boolean;
}

export const obstacles = {
  unread: "the server reads one request at a time",
  silent: "the second one waits for something other than the database",
};

/** Whether the data and statuses are the same, whichever request goes first. */
function isSymmetric({ service }: Subject, { orders }: Race): boolean {
  const read = (run: Run) => [formatStatuses(run), ...service.normalizer.apply(run.effect, "with-expiring")];
  return differ(read(orders[0]), read(flip(orders[1]))).length === 0;
}

async function prepare(subject: Subject, rival: Rival): Promise<SerialRuns> {
  const { service, step, once, twice } = subject;
  const { target, kind } = rival;
  type Maker = (targets: readonly Target[], earlier: CleanRun | undefined) => Promise<CleanRun>;
  const build = async (make: Maker, from?: Race, isSame = target === step): Promise<Race> => {
    const forward = await make([step, target], from?.orders[0]);
    const backward = isSame ? forward : await make([target, step], from && flip(from.orders[1]));
    const alone = isSame ? once : from === undefined ? rival.alone : await make([target], from.alone[1]);
    return { pair: [step, target], kind, alone: [once, alone], orders: [forward, flip(backward)] };
  };
  const first = await build(async (targets) => (target === step ? twice! : service.run(targets)));
  const learned = lazy(() =>
    build(async (targets, run) => (run!.varied ? run! : service.repeat(targets, run!)), first),
  );
  const refresh: Maker = async (targets, run) => ({ ...(await service.run(targets, true)), varied: run!.varied });
  const fresh = lazy(async () => {
    const race = await learned();
    // Restarts are slow in real time, so an exact copy skips the other order if it made no difference.
    const canSkip = kind === "copy" && !service.hasVirtualTime && isSymmetric(subject, race);
    return build(refresh, race, target === step || canSkip);
  });
  return { first, learned, fresh };
}

const reverse = ({ pair, kind, alone, orders }: Race): Race => ({
  kind,
  pair: [pair[1], pair[0]],
  alone: [alone[1], alone[0]],
  orders: [flip(orders[1]), flip(orders[0])],
});

async function runOverlap(
  tools: Tools,
  { pair, alone, lead }: Race,
  trap: Trap | undefined,
  retries = false,
): Promise<Overlap & Overlapped> {
  await sendCopies(tools, pair[0], lead?.responses.length ?? 0);
  const run = await tools.overlap(pair[0], { target: pair[1], alone: alone[1], retries }, trap);
  const effect = await tools.settle();
  return { ...run, effect, isStalled: trap?.action === "stall", calls: [...run.calls], held: await tools.countHeld() };
}

/** Returns a case's script. In real time, an overlap only passes with evidence that it went as planned. */
function createScript(
  subject: Subject,
  serialRuns: SerialRuns,
  trap: Trap | undefined,
  alsoRunsAcrossInstances: boolean,
): Case["script"] {
  const { service } = subject;
  const overlap = (tools: Tools) => runOverlap(tools, serialRuns.first, trap);
  return async (tools) => {
    const run = await overlap(tools);
    return async (isWarm) => {
      const alarms = await judgeRace(subject, serialRuns, { ...run, trap }, isWarm);
      if (service.hasVirtualTime || alarms.some(isFailure)) return alarms;
      if (run.obstacle !== undefined && !alsoRunsAcrossInstances)
        throw new NoVerdict(`the requests didn't overlap, because ${obstacles[run.obstacle]}.`);
      service.obstacle = run.obstacle ?? service.obstacle;
      const isUsual =
        run.responses.every(isSuccess) || serialRuns.first.orders.map(formatStatuses).includes(formatStatuses(run));
      if (isUsual || run.calls.some(({ sqlState }) => sqlState !== undefined)) return alarms;
      // A slow machine or a dead connection can cause a rejection too, but not the same one twice.
      const again = readValue(await service.attempt(overlap));
      if (formatStatuses(again) === formatStatuses(run)) return alarms;
      throw new NoVerdict(
        `the responses were ${formatStatuses(run)} in one run, and ${formatStatuses(again)} in the next.`,
      );
    };
  };
}

/** Whether either request touches a table that the other changes. */
function shareData({ service }: Subject, { alone }: Race): boolean {
  const [one, other] = alone.map(({ effect }) => service.normalizer.listChangedTables(effect, "with-expiring"));
  const touches = ({ calls }: CleanRun, table: string): boolean => calls.some((call) => mayTouch(call, table));
  return (
    one!.some((table) => other!.includes(table) || touches(alone[1], table)) ||
    other!.some((table) => touches(alone[0], table))
  );
}

/** Holds back each write of the race's first request while its second request runs. */
export function listOverlaps(
  subject: Subject,
  serialRuns: SerialRuns,
  rival: string,
  isReversed: boolean,
  alsoRunsAcrossInstances = false,
): Case[] {
  const { service } = subject;
  const { pair, alone, kind } = serialRuns.first;
  const create = (when: string, trap?: Trap): Case => ({
    step: sortByRoute(pair)[0],
    when,
    isWrite: true,
    hasTrap: trap !== undefined,
    trap,
    alsoRunsAcrossInstances,
    script: createScript(subject, serialRuns, trap, alsoRunsAcrossInstances),
  });
  const each = (list: readonly Call[], action: Action, describe: (call: string) => string): Case[] =>
    list.map((call) => create(`${rival} ${describe(quote(call))}`, { action, call }));
  const calls = service.listOwnCalls(alone[0]);
  const writes = calls.filter(({ isWrite }) => isWrite);
  const holds = each(writes, "hold", (call) => `runs just before ${call}`);
  // One overlap is still worth trying, because they may share memory, or read through a view.
  if (kind !== "copy" && !shareData(subject, serialRuns.first)) return holds.slice(0, 1);
  const lastWrite = calls.findLastIndex(({ isWrite }) => isWrite);
  // Redis clients share one connection, so holding a write would hold the rival's reads too.
  const beforeRedisWrites = calls
    .slice(0, Math.max(0, lastWrite))
    .filter(({ decoded }, index) => (decoded.kind === "redis" ? !decoded.isWrite : overwritesKey(calls[index + 1]!)));
  // The response may come from a read that follows the last write.
  const readBacks = calls.slice(lastWrite + 1, lastWrite + 2).filter(({ decoded }) => decoded.kind !== "http");
  const stalls = service.hasVirtualTime ? writes.filter(isHttp) : [];
  const together = create(`${rival === "the second request" ? "both requests start" : `${rival} starts`} at once`);
  return [
    ...holds,
    ...each(stalls, "stall", (call) => `overtakes ${call}, which is 40 s late`),
    // Two first requests can both initialize something in memory.
    { ...together, needsFreshStart: subject.once.hasColdCalls && !isReversed },
    ...writes.flatMap((call) =>
      Array.from({ length: call.commits }, (_item, commit) =>
        create(`${rival} runs before ${quote(call)} commits`, { action: "hold-commit", call, commit }),
      ),
    ),
    ...[
      ...each(beforeRedisWrites, "hold-reply", (call) => `runs just after ${call}`),
      ...each(readBacks, "hold", (call) => `runs just before ${call}`),
    ].map((item) => ({ ...item, isOptional: true })),
  ];
}

/** A rejected rival may release a lock that it doesn't own, and then its retry gets in. */
function listRetryOverlaps(subject: Subject, serialRuns: SerialRuns): Case[] {
  const { service, step, once } = subject;
  const writes = service.listOwnCalls(once).filter(({ isWrite }) => isWrite);
  const lock = writes.findIndex(isDurable);
  if (lock < 0 || !service.hasVirtualTime) return [];
  return writes.slice(lock + 1, -1).map((call) => ({
    step,
    when: `the second request runs before ${quote(call)}, and retries if it's rejected`,
    isWrite: true,
    hasTrap: true,
    isOptional: true,
    async script(tools) {
      const trap: Trap = { action: "hold", call };
      const run = await runOverlap(tools, serialRuns.first, trap, true);
      // No clean run has two rejections to compare with.
      return async (isWarm) =>
        isSuccess(run.responses[1]!) ? judgeRace(subject, serialRuns, { ...run, trap }, isWarm) : [];
    },
  }));
}

export async function listRaceCases(subject: Subject, rival: Rival): Promise<Case[]> {
  const serialRuns = await prepare(subject, rival);
  const reversed: SerialRuns = {
    first: reverse(serialRuns.first),
    learned: () => serialRuns.learned().then(reverse),
    fresh: () => serialRuns.fresh().then(reverse),
  };
  const ownName = rival.target.route === subject.step.route ? "the first request" : subject.step.route;
  const cases = [
    ...listOverlaps(subject, serialRuns, rival.name, false, rival.alsoRunsAcrossInstances),
    ...(rival.kind === "copy" ? listRetryOverlaps(subject, serialRuns) : []),
    // A copy makes the same calls, so holding it back instead would repeat these cases.
    ...(rival.kind === "other" ? listOverlaps(subject, reversed, ownName, true, rival.alsoRunsAcrossInstances) : []),
  ];
  return cases.map((item) => ({ ...item, isOptional: item.isOptional === true || rival.isOptional }));
}
