import { pluralize } from "@fieldbook/kernel/internal";
import type { SimTest, Summary } from "../api.ts";
import { NoVerdictError } from "../errors.ts";
import type { CurrentTest } from "../internals/test-runner.ts";
import type { RunResult } from "../model.ts";
import type { Settings } from "../options.ts";
import { drawDiagram } from "../report/diagram.ts";
import { formatMode, formatPass, formatShortfall } from "../report/text.ts";
import { countOpenSites } from "../world/fault-source.ts";
import { runOnce } from "../world/run.ts";
import { isBetweenHosts } from "../world/sim-world.ts";
import { assertPassed, inconsistent, sharedStateAdvice } from "./confirm.ts";
import type { Runner } from "./confirm.ts";
import { Pool } from "./pool.ts";
import { parseReplay } from "./replay-string.ts";
import { planSingleFaults } from "./single-faults.ts";
import type { FaultPlan } from "./single-faults.ts";
import { assertHostsReached, assertRequestsSucceed, assertSingleHost, rejectMissingTargets } from "./vacuous.ts";
import { WarmRunner } from "./warm-runner.ts";

const progressIntervalMs = 5000;
const faultFree = { seed: 0, faults: [] };
const none = { tried: 0, total: 0 };

export const emptySummary: Summary = {
  messages: 0,
  repeats: 0,
  shielded: 0,
  singleFaults: none,
  seeds: none,
  processes: 1,
  warmRuns: 0,
  traceHash: "",
  warnings: [],
  text: "",
};

const createRunner =
  (test: SimTest, settings: Settings, messages = 0): Runner =>
  (testCase) =>
    runOnce(test, settings, testCase, messages);

/** Runs the test without faults until two runs match. The first may differ, because it fills shared modules' caches. */
async function findBaseline(run: Runner): Promise<RunResult> {
  let previous = await run(faultFree);
  await assertPassed(run, previous);
  for (let count = 2; ; count++) {
    const result = await run(faultFree);
    if (result.outcome.kind !== "pass")
      throw result.outcome.kind === "fail" ? inconsistent(result) : result.outcome.error;
    if (result.traceHash === previous.traceHash) return result;
    if (count === 3) {
      const difference = result.timingHash === previous.timingHash ? "sent different bytes" : "had different timing";
      const warning = `Two identical runs ${difference}, so some state outlives a run or comes from outside it.`;
      return { ...result, warnings: [...result.warnings, warning] };
    }
    previous = result;
  }
}

export async function replay(test: SimTest, settings: Settings): Promise<Summary> {
  const testCase = parseReplay(settings.replay);
  const run = createRunner(test, settings);
  await assertPassed(run, await run(faultFree));
  const result = await run(testCase);
  const missed = testCase.faults.find((fault) => !result.faults.includes(fault));
  if (missed !== undefined && result.outcome.kind !== "no-verdict") {
    throw new NoVerdictError(
      `the replay is stale: there's no "${missed.word}" message at ${missed.at}. Remove "replay" to search again.`,
    );
  }
  await assertPassed(run, result);
  const { traceHash, warnings, databaseMode } = result;
  const text = `${drawDiagram(result)}\n\nThe replay passed. Nothing else was tried. Remove "replay" to search again.${formatMode(databaseMode)}`;
  return { ...emptySummary, databaseMode, messages: countOpenSites(result), traceHash, warnings, text };
}

/** Counts the messages between hosts that got no faults because `settle` had been called. */
const countShielded = ({ trace }: RunResult, { covered }: FaultPlan): number =>
  trace.filter(
    (entry) =>
      "phase" in entry &&
      (entry.phase === "settling" || entry.phase === "settled") &&
      isBetweenHosts(entry) &&
      !covered.has(entry),
  ).length;

interface Finished {
  readonly baseline: RunResult;
  readonly plan: FaultPlan;
  readonly pool: Pool;
  /** The estimated real time for the whole search. */
  readonly fullSearchMs: number;
}

/** Describes a search in which no run failed, or throws if it left too much out to count as a pass. */
function summarize({ baseline, plan, pool, fullSearchMs }: Finished, settings: Settings): Summary {
  const { reports } = pool;
  const skipped = plan.faults.filter((_, index) => !reports.has(index));
  const singleRuns = plan.faults.length - skipped.length;
  const seeds = { tried: reports.size - singleRuns, total: settings.seeds };
  const shortfall = { faults: skipped, seeds: seeds.total - seeds.tried, fullSearchMs };
  const isCutShort = skipped.length + shortfall.seeds > 0;
  if (isCutShort && (reports.size === 0 || (skipped.length > 0 && !settings.partial))) {
    const progress = `the budget ran out after ${singleRuns} of ${pluralize(plan.faults.length, "single fault")}.`;
    const advice = reports.size === 0 ? "" : ' To accept an incomplete search, pass "partial: true".';
    throw new NoVerdictError(`${progress} ${formatShortfall(shortfall, settings.budget)}${advice}`);
  }
  const warnings = new Set([...baseline.warnings, ...pool.warnings]);
  const missed = plan.faults.filter((_, index) => reports.get(index)?.faultCount === 0).length;
  if (missed > 0) {
    const problem = `${pluralize(missed, "single fault")} couldn't be injected, because the messages changed between runs.`;
    if (!settings.partial) throw new NoVerdictError(`${problem} ${sharedStateAdvice} Or pass "partial: true".`);
    warnings.add(problem);
  }
  if (settings.faults.length > 0) {
    const all = [...reports.values()];
    const hadRandomFaults = [...reports].some(([index, run]) => index >= plan.faults.length && run.faultCount > 0);
    if (countOpenSites(baseline) === 0 && !hadRandomFaults) warnings.add(assertSingleHost(baseline));
    else if (plan.faults.length === 0 && !hadRandomFaults) rejectMissingTargets();
    assertHostsReached(
      baseline,
      all.map(({ idleHosts }) => idleHosts),
    );
  }
  const summary = {
    messages: plan.messages,
    repeats: plan.repeats,
    shielded: settings.faults.length > 0 ? countShielded(baseline, plan) : 0,
    singleFaults: { tried: singleRuns - missed, total: plan.faults.length },
    seeds,
    processes: pool.processes,
    warmRuns: [...reports.values()].filter(({ isWarm }) => isWarm).length,
    databaseMode: baseline.databaseMode,
    traceHash: baseline.traceHash,
    warnings: [...warnings],
  };
  return { ...summary, text: formatPass(summary, settings, isCutShort ? shortfall : undefined) };
}

/** Runs the test with no faults, then with each single fault, then with random seeds. */
export async function search(test: SimTest, settings: Settings, current: CurrentTest): Promise<Summary> {
  const startedAtMs = performance.now();
  const deadlineMs = startedAtMs + settings.budget;
  const first = await findBaseline(createRunner(test, settings));
  const needsSuccess = settings.faults.length > 0 && !settings.expectErrors;
  const baseline = { ...first, warnings: [...first.warnings, ...(needsSuccess ? assertRequestsSucceed(first) : [])] };
  const baselineMs = performance.now() - startedAtMs;
  const run = createRunner(test, settings, countOpenSites(baseline));
  const plan = planSingleFaults(baseline, settings);
  const seeds = Array.from({ length: settings.seeds }, (_, index) => ({ seed: index + 1 }));
  const cases = [...plan.faults.map((fault) => ({ seed: 0, faults: [fault] })), ...seeds];
  const warm = new WarmRunner(test, settings, countOpenSites(baseline), baseline);
  const pool = new Pool({ run: warm.run, cases, baseline, deadlineMs, test: current, size: settings.workers });
  const { reports } = pool;
  const progress = setInterval(() => {
    if (!settings.quiet) process.stderr.write(`Simulating: ${reports.size} of ${cases.length} runs\n`);
  }, progressIntervalMs);
  try {
    await pool.search();
  } finally {
    clearInterval(progress);
    await warm.close();
  }
  if (pool.failure !== undefined) {
    const result = pool.failure.result ?? (await run(cases[pool.failure.index]!));
    await assertPassed(run, result, deadlineMs + settings.budget / 4);
    throw inconsistent(result);
  }
  // Without any other runs, the two fault-free ones are the only measure.
  const runMs = reports.size === 0 ? baselineMs / 2 : (performance.now() - startedAtMs - baselineMs) / reports.size;
  return summarize({ baseline, plan, pool, fullSearchMs: baselineMs + runMs * cases.length }, settings);
}
