// Sends the whole file once, to save each request's starting state and to learn what the service does on its own.
import { NoVerdict } from "../backend.ts";
import type { Call } from "../calls.ts";
import { Client } from "../client/client.ts";
import type { Effect } from "../data/effects.ts";
import type { Normalizer } from "../data/normalizer.ts";
import { describeRejection } from "../responses.ts";
import type { SearchPlan } from "../types.ts";
import { findPauses } from "./pauses.ts";
import type { TimedCall } from "./pauses.ts";
import { briefMs, compare } from "./testbed.ts";
import type { Testbed } from "./testbed.ts";
import type { StoreSnapshot } from "./sandbox.ts";

/** The calls and changes in some period. */
interface Period {
  readonly entries: readonly TimedCall[];
  readonly effect: Effect;
}

/** One request's first run. */
export interface FirstRun extends Period {
  readonly start: StoreSnapshot;
  readonly restoreClient: () => void;
  readonly respondedAtMs: number;
  /** The data didn't change after this time. */
  readonly changedUntilMs: number;
}

export interface FirstPass {
  readonly client: Client;
  /** They end before the first request that failed. */
  readonly runs: readonly FirstRun[];
  readonly rejection: string | undefined;
  readonly idle: { readonly calls: readonly Call[]; readonly effect: Effect };
  /** The idle time after which each route's work is over. */
  readonly quietMs: ReadonlyMap<string, number>;
  /** The idle time that pollers need to see each route's writes. They may act on what a fault or an overlap leaves. */
  readonly pollMs: ReadonlyMap<string, number>;
  /** Whether the service has no background work, and no pause that a brief first pass would take for the end. */
  readonly isQuiet: boolean;
}

async function observe(testbed: Testbed, work: () => Promise<unknown>): Promise<Period & { start: StoreSnapshot }> {
  testbed.wire.timeline = [];
  testbed.wire.disturbance = undefined;
  const [start, startedAtMs] = [await testbed.snapshot(), Date.now()];
  await work();
  const effect = { ...compare(start, await testbed.snapshot()), startedAtMs };
  return {
    start,
    effect,
    entries: testbed.wire.timeline.flatMap(({ call, ...rest }) => (call ? { ...rest, call } : [])),
  };
}

async function observeIdle(testbed: Testbed, ms: number): Promise<Period> {
  const period = await observe(testbed, () => testbed.clock.until(({ idleMs }) => idleMs >= ms));
  for (const { call } of period.entries) testbed.wire.background.add(call.label);
  return period;
}

/** Watches for rare jobs. A table that changes once and never again was changed by a request's late work instead. */
async function observeLongIdle(testbed: Testbed, normalizer: Normalizer, first: Period): Promise<Period[]> {
  // The last request has already had the first part of this wait.
  const long = await observeIdle(testbed, testbed.lateMs - testbed.settleMs);
  // Without a write, the only possible change is that a key expired.
  if (!long.entries.some(({ call }) => call.isWrite)) return [{ ...long, effect: { added: [], removed: [] } }];
  const listTables = ({ effect }: Period) => new Set(normalizer.listTouchedTables(effect));
  const unexplained = listTables(long).difference(listTables(first));
  if (unexplained.size === 0) return [long];
  const again = await observeIdle(testbed, 2 * testbed.lateMs);
  const late = [...unexplained.difference(listTables(again))];
  if (late.length === 0) return [long, again];
  throw new NoVerdict(
    `${late.join(", ")} changed after the service had been idle for ${testbed.settleMs / 1000} s. If that's a request's late work, raise --settle. If it's a scheduled job, add --ignore ${late[0]}.`,
  );
}

/** Returns a time soon after the response if the data was final by then, or else `Infinity`. */
async function awaitLateWork(testbed: Testbed, normalizer: Normalizer, ms: number): Promise<number> {
  await testbed.settle(briefMs);
  const [early, readAtMs] = [await testbed.snapshot(), performance.now()];
  await testbed.settle(ms);
  return normalizer.listTouchedTables(compare(early, await testbed.snapshot())).length > 0 ? Infinity : readAtMs;
}

export async function runFirstPass(
  testbed: Testbed,
  plan: SearchPlan,
  normalizer: Normalizer,
  onProgress: (text: string) => void,
  isBrief: boolean,
): Promise<FirstPass> {
  const { steps, schemaHint } = plan;
  const instance = testbed.processes.members[0]!;
  const client = new Client({ port: instance.port, secrets: testbed.sandbox.secrets });
  const first = await observeIdle(testbed, isBrief ? 0 : testbed.settleMs);
  const runs: FirstRun[] = [];
  let rejection: string | undefined;
  for (const step of steps) {
    onProgress(`${step.route}: sending it for the first time`);
    const restoreClient = client.save();
    let [respondedAtMs, changedUntilMs] = [0, Infinity];
    const period = await observe(testbed, async () => {
      const { response, isAccepted } = await testbed.deliver(instance, (how) => client.sendEarlier(step, steps, how));
      respondedAtMs = performance.now();
      changedUntilMs = await awaitLateWork(testbed, normalizer, isBrief ? 3 * briefMs : testbed.settleMs);
      if (!isAccepted) rejection = describeRejection(step, response, testbed.processes.log, schemaHint);
    });
    if (rejection !== undefined) break;
    runs.push({ ...period, restoreClient, respondedAtMs, changedUntilMs });
  }
  onProgress("watching for background work");
  const hasSubject = steps.slice(0, runs.length).some(({ role }) => role !== "setup");
  const periods = [first, ...(hasSubject && !isBrief ? await observeLongIdle(testbed, normalizer, first) : [])];
  const [quietMs, pollMs] = [new Map<string, number>(), new Map<string, number>()];
  const outlast = (pauseMs: number): number => Math.min(testbed.settleMs, briefMs + 2 * pauseMs);
  for (const [index, run] of runs.entries()) {
    const { route } = steps[index]!;
    const pauses = findPauses(run, periods.at(-1)!.entries, testbed.wire.background);
    pollMs.set(route, Math.max(outlast(pauses.pollMs), pollMs.get(route) ?? briefMs));
    quietMs.set(route, Math.max(outlast(pauses.workMs), quietMs.get(route) ?? briefMs));
  }
  const added = periods.flatMap(({ effect }) => effect.added);
  const removed = periods.flatMap(({ effect }) => effect.removed);
  const calls = periods.flatMap(({ entries }) => entries.map(({ call }) => call));
  const hasIdleWork = calls.length + added.length + removed.length > 0;
  const isQuiet = !hasIdleWork && quietMs.values().every((ms) => ms < 3 * briefMs);
  return { client, runs, rejection, quietMs, pollMs, isQuiet, idle: { calls, effect: { added, removed } } };
}
