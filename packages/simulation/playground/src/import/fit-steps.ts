import { groupBy } from "@fieldbook/kernel";
import { percentileOfUnsorted } from "@fieldbook/kernel/internal";
import { rankBy, sum } from "../numbers.ts";
import type { Fields } from "./draft.ts";
import { fitWork } from "./fit-work.ts";
import type { Visit } from "./visits.ts";

/** A longer series of identical calls is written as a fan-out, because a service has a limited number of steps. */
const maxRepeats = 16;

const getEndTime = ({ offset, duration }: Visit): number => offset + duration;

/** Returns a visit's duration minus the time it spends waiting on calls. */
function computeSelfTime({ duration, calls }: Visit): number {
  let waited = 0;
  let until = 0;
  for (const call of calls) {
    const end = Math.min(duration, getEndTime(call));
    waited += Math.max(0, end - Math.max(until, call.offset));
    until = Math.max(until, end);
  }
  return duration - waited;
}

/** The calls that one request type makes to another, by calling visit. */
type Calls = ReadonlyMap<Visit, readonly Visit[]>;

/** Rounded timestamps can make consecutive calls overlap slightly, so that doesn't count. */
const overlaps = (a: Visit, b: Visit): boolean =>
  Math.min(getEndTime(a), getEndTime(b)) - Math.max(a.offset, b.offset) > 0.1 * Math.min(a.duration, b.duration);

const isMajority = (votes: readonly boolean[]): boolean => votes.filter(Boolean).length > votes.length / 2;

const areParallel = (a: Calls, b: Calls): boolean =>
  isMajority([...a].flatMap(([visit, calls]) => (b.has(visit) ? [overlaps(calls[0]!, b.get(visit)![0]!)] : [])));

const isFanOut = (calls: Calls): boolean =>
  isMajority([...calls.values()].flatMap((item) => item.slice(1).map((call, index) => overlaps(item[index]!, call))));

export interface Callees<Type> {
  readonly getRequestType: (visit: Visit) => Type;
  /** Builds a call to a request type, without the `share` field. */
  readonly callTo: (type: Type) => Fields;
  /** Records that consecutive calls were written as parallel ones. */
  readonly onCollapse: (type: Type) => void;
}

/** The calls from one request type to another. */
interface Target<Type> {
  readonly type: Type;
  readonly calls: Calls;
  /** The median offset of a visit's first call. */
  readonly start: number;
}

function listTargets<Type>(visits: readonly Visit[], { getRequestType }: Callees<Type>): Target<Type>[] {
  const pairs = visits.flatMap((visit) => visit.calls.map((call) => ({ visit, call })));
  return [...groupBy(pairs, ({ call }) => getRequestType(call))].map(([type, typePairs]) => {
    const byVisit = [...groupBy(typePairs, ({ visit }) => visit)];
    const calls: Calls = new Map(byVisit.map(([visit, visitPairs]) => [visit, visitPairs.map(({ call }) => call)]));
    const starts = [...calls.values()].map(([first]) => first!.offset);
    return { type, calls, start: percentileOfUnsorted(starts, 50)! };
  });
}

/** Groups the targets that no visit calls together, such as a proxy's backends. Each group has the most common first. */
function findAlternatives<Type>(targets: readonly Target<Type>[]): Target<Type>[][] {
  const isSerial = (target: Target<Type>): boolean =>
    !isFanOut(target.calls) && !targets.some((other) => other !== target && areParallel(target.calls, other.calls));
  const groups: Target<Type>[][] = [];
  for (const target of rankBy(targets.filter(isSerial), ({ calls }) => calls.size)) {
    const visits = [...target.calls.keys()];
    const group = groups.find((members) => members.every(({ calls }) => !visits.some((visit) => calls.has(visit))));
    if (group === undefined) groups.push([target]);
    else group.push(target);
  }
  return groups.filter(({ length }) => length > 1);
}

/** Builds the step for each visit's first call to one of some alternatives. The most common one takes the remainder. */
function buildOneOf<Type>(group: readonly Target<Type>[], visits: number, { callTo }: Callees<Type>): Fields {
  // Rounding down keeps the total within 100%.
  const format = (count: number): string => `${Math.max(1, Math.floor((10_000 * count) / visits)) / 100}%`;
  const skipped = visits - sum(group.map(({ calls }) => calls.size));
  return {
    "one-of": group.map(({ type, calls }, index) => ({
      ...callTo(type),
      ...(index > 0 && { share: format(calls.size) }),
    })),
    ...(skipped > 0 && { skip: format(skipped) }),
  };
}

/** Builds the call steps for one request type, preserving its mean number of calls to each callee. */
function fitCalls<Type>(visits: readonly Visit[], callees: Callees<Type>, isCompact: boolean): Fields[] {
  const all = listTargets(visits, callees);
  const alternatives = findAlternatives(all);
  const chosen = new Set(alternatives.flat());
  const targets = all.flatMap((target) => {
    const { type, calls } = target;
    const total = sum([...calls.values()].map(({ length }) => length)) - (chosen.has(target) ? calls.size : 0);
    if (total === 0) return [];
    const mean = total / visits.length;
    const count = Math.max(1, Math.ceil(mean - 0.02));
    const percentage = Number(((100 * mean) / count).toPrecision(2));
    const call = { ...callees.callTo(type), ...(percentage < 98 && { share: `${Math.max(0.01, percentage)}%` }) };
    return [{ ...target, call, count, isFanOut: isFanOut(calls) }];
  });
  const stages: (typeof targets)[] = [];
  for (const target of targets.toSorted((a, b) => a.start - b.start)) {
    const stage = stages.at(-1);
    const fitsInStage = stage?.every(({ count }) => count + target.count <= maxRepeats) === true;
    if (fitsInStage && stage.some(({ calls }) => areParallel(calls, target.calls))) stage.push(target);
    else stages.push([target]);
  }
  const buildStage = (stage: typeof targets): Fields[] => {
    const expandCalls = (): Fields[] => stage.flatMap(({ call, count }) => Array.from({ length: count }, () => call));
    const first = stage[0]!;
    const isSeries = stage.length === 1 && !first.isFanOut && first.count <= (isCompact ? 1 : maxRepeats);
    if (isSeries || (stage.length === 1 && first.count === 1)) return expandCalls().map((call) => ({ call }));
    for (const target of stage) if (target.count > 1 && !target.isFanOut) callees.onCollapse(target.type);
    return stage.length > 1 ? [{ parallel: expandCalls() }] : [{ "fan-out": first.call, count: first.count }];
  };
  const timed = [
    ...alternatives.map((group) => ({ start: group[0]!.start, steps: [buildOneOf(group, visits.length, callees)] })),
    ...stages.map((stage) => ({ start: stage[0]!.start, steps: buildStage(stage) })),
  ];
  return timed.toSorted((a, b) => a.start - b.start).flatMap(({ steps }) => steps);
}

/** Builds the steps for one request type: its self time, the calls it waits for, and then the calls it doesn't. */
export function fitSteps<Type>(visits: readonly Visit[], callees: Callees<Type>, isCompact: boolean): Fields[] {
  const selectCalls = (isAwaited: boolean): Visit[] =>
    visits.map((visit) => ({ ...visit, calls: visit.calls.filter((call) => call.isAwaited === isAwaited) }));
  const blocking = selectCalls(true);
  const background = { ...callees, callTo: (type: Type) => ({ ...callees.callTo(type), async: true }) };
  return [
    { work: fitWork(blocking.map(computeSelfTime)) },
    ...fitCalls(blocking, callees, isCompact),
    ...fitCalls(selectCalls(false), background, isCompact),
  ];
}
