import { applyEdits } from "../document/edit.ts";
import { maxRecoverySeconds } from "../experiment/outcome.ts";
import { rankBy } from "../numbers.ts";
import type { Assessment, Context } from "./assess.ts";
import { assess, examine } from "./assess.ts";
import type { Candidate, Family } from "./candidate.ts";
import { listCandidates } from "./candidates.ts";
import type { Diagnosis } from "./diagnose.ts";
import { getSampleDuration } from "./probe.ts";
import { getPriority, rankFixes } from "./rank-fixes.ts";
import type { Fix, OtherFix, WeakSpot } from "./report.ts";
import { describeChange, findSideEffects } from "./side-effects.ts";
import type { Task, Version } from "./task.ts";
import { all, both, requestSteadyRun, parseVersion } from "./task.ts";
import { describeBacklog } from "../experiment/record-experiment.ts";

/** A candidate's first run against the weak spot's worst fault. */
interface Trial {
  readonly candidate: Candidate;
  readonly version: Version;
  readonly result: Assessment;
  readonly isFullFix: boolean;
  readonly helps: boolean;
  readonly removesCause: boolean;
  /** Stronger variants that haven't been tried. */
  readonly stronger: Family;
}

/** Testing a fix against every other fault is most of the work, so only the best few are confirmed. */
const fixesPerSpot = 2;

const scoreTrial = ({ isFullFix, helps, removesCause, candidate, result }: Trial): number =>
  (helps ? 1e10 * (1 + getPriority(isFullFix, candidate.effort) + (removesCause ? 0.5 : 0)) : 0) - result.avoidable;

const persists = ({ spot }: Diagnosis, result: Assessment): boolean =>
  spot.kind === "slow-recovery" ? result.isSlowToRecover : spot.kind === "backlog" ? result.isWeak : result.failsUsers;

/** Returns the failures that a change prevents in the worst fault. It's negative if the change adds some. */
const countPrevented = ({ worst }: Diagnosis, { outcome }: Pick<Assessment, "outcome">): number =>
  worst.outcome.failed - outcome.failed;

/** A change can end an outage sooner and still fail more requests in total. A backlog has no failures to prevent. */
const isNoBetter = (diagnosis: Diagnosis, result: Assessment): boolean =>
  diagnosis.spot.kind === "backlog"
    ? -countPrevented(diagnosis, result) > 0.002 * result.outcome.requests
    : countPrevented(diagnosis, result) <= 0;

/** A fix helps if it prevents failures, and it resolves the fault, ends an outage, or halves the avoidable failures. */
const helps = (diagnosis: Diagnosis, result: Assessment): boolean =>
  !isNoBetter(diagnosis, result) &&
  (!persists(diagnosis, result) ||
    (diagnosis.spot.kind !== "backlog" &&
      result.outcome.recoverySeconds < Infinity &&
      (diagnosis.worst.outcome.recoverySeconds === Infinity || result.avoidable < diagnosis.worst.avoidable / 2)));

/** Tries a family's variants until one fixes the worst fault. Returns the best trial. */
function* tryFamily(context: Context, diagnosis: Diagnosis, family: Family): Task<Trial> {
  const trials: Trial[] = [];
  for (const [index, candidate] of family.entries()) {
    const version = parseVersion(applyEdits(context.version.text, candidate.edits));
    const result = yield* assess(context, version, diagnosis.worst.fault, "trial");
    const isFullFix = !persists(diagnosis, result) && !isNoBetter(diagnosis, result);
    trials.push({
      candidate,
      version,
      result,
      isFullFix,
      helps: helps(diagnosis, result),
      removesCause: diagnosis.mechanisms.some(({ kind }) => kind === candidate.removes),
      stronger: family.slice(index + 1),
    });
    if (isFullFix) break;
  }
  return rankBy(trials, scoreTrial)[0]!;
}

const isFree = ({ effort }: Candidate): boolean => effort === "config" || effort === "code";

const conflicts = (a: Candidate, b: Candidate): boolean =>
  a.edits.some(([path]) => b.edits.some(([otherPath]) => otherPath === path));

/** Combines the most promising free changes, two at a time. */
function buildPairs(trials: readonly Trial[]): Family[] {
  const free = trials.filter(({ candidate }) => isFree(candidate));
  // A fix for the cause can be useless alone, like a timeout that's still long enough to tie up every worker.
  const best = rankBy(free, scoreTrial)
    .filter(({ removesCause }, rank) => rank < 3 || removesCause)
    .map(({ candidate }) => candidate);
  return best.flatMap((item, index) =>
    best
      .slice(index + 1)
      .filter((other) => !conflicts(item, other))
      .map((other) => [
        {
          title: `${item.title}, and ${other.title[0]!.toLowerCase()}${other.title.slice(1)}`,
          tradeoff: `${item.tradeoff} ${other.tradeoff}`,
          chapter: item.chapter,
          effort: item.effort === "config" ? other.effort : item.effort,
          edits: [...item.edits, ...other.edits],
          scope: [...item.scope, ...other.scope],
        },
      ]),
  );
}

const reject = ({ title, chapter }: Candidate, result: OtherFix["result"], reason: string): OtherFix => ({
  title,
  result,
  reason,
  chapter,
});

type ConfirmedTrial = Trial & { readonly fixedFaults: number };

/** Checks a promising change on a busy day, with two more seeds, and against the weak spot's other faults. */
function* confirmTrial(context: Context, diagnosis: Diagnosis, trial: Trial): Task<ConfirmedTrial | OtherFix> {
  const { candidate, version } = trial;
  const load = Math.max(1, Math.min(2, 0.8 * context.maxLoad));
  const busyDay = { load, duration: getSampleDuration(load * context.rate) };
  const [[before, after], reruns] = yield* both(
    all([requestSteadyRun(context.version, busyDay), requestSteadyRun(version, busyDay)]),
    all([2, 3].map((seed) => assess(context, version, diagnosis.worst.fault, "trial", seed))),
  );
  if (after!.sources.some(({ loss }, index) => loss > before!.sources[index]!.loss + 0.002)) {
    return reject(candidate, "harmful", "It fails requests on a busy day with no fault.");
  }
  if (!reruns.every((result) => helps(diagnosis, result))) {
    return reject(candidate, "ineffective", "It didn't help with every seed.");
  }
  if (!trial.isFullFix || reruns.some((result) => persists(diagnosis, result))) return { ...trial, fixedFaults: 0 };
  const others = yield* all(diagnosis.spot.faults.slice(1).map((fault) => examine(context, version, fault)));
  return { ...trial, fixedFaults: 1 + others.filter((result) => !persists(diagnosis, result)).length };
}

/** Confirms a trial, and moves on to a stronger variant if it doesn't fix every fault. */
function* confirmFamily(context: Context, diagnosis: Diagnosis, trial: Trial): Task<ConfirmedTrial | OtherFix> {
  const mild = yield* confirmTrial(context, diagnosis, trial);
  const fixed = "fixedFaults" in mild ? mild.fixedFaults : -1;
  if (fixed === diagnosis.spot.faults.length || trial.stronger.length === 0) return mild;
  const next = yield* tryFamily(context, diagnosis, trial.stronger);
  if (!next.helps) return mild;
  const strong = yield* confirmFamily(context, diagnosis, next);
  return "fixedFaults" in strong && strong.fixedFaults > fixed ? strong : mild;
}

function describeEffect(diagnosis: Diagnosis, { fixedFaults, result }: ConfirmedTrial): string {
  const { spot } = diagnosis;
  const { sources, recoverySeconds } = result.outcome;
  const changes = spot.outcome.sources.map(({ name, failed }, index) => ({
    name,
    before: failed,
    after: sources[index]!.failed,
  }));
  const { name, before, after } = rankBy(changes, (item) => (item.before - item.after) / (item.before + 30))[0]!;
  const total = spot.faults.length;
  const partial = result.isSlowToRecover ? `Recovers, but takes ${recoverySeconds} s` : "Helps, but doesn't fix it";
  // A system can recover quickly and still lose too many requests during the fault.
  const fixes = result.failsUsers ? "Fixes the slow recovery" : "Fixes it";
  const fixText = fixedFaults === total ? fixes : `${fixes} for ${fixedFaults} of ${total} faults`;
  const { backlog } = result.outcome;
  const catchUp = backlog === undefined ? "No backlog builds up." : describeBacklog(backlog);
  const change =
    spot.kind === "backlog" ? catchUp : describeChange(changes.length > 1 ? name : undefined, before, after);
  if (fixedFaults === 0 && !persists(diagnosis, result)) return `Fixes it in some runs but not all: ${change}`;
  if (fixedFaults === 0 && name !== result.worstSource)
    return `Helps ${name}, but not ${result.worstSource}: ${change}`;
  if (fixedFaults === 0) return `${partial}: ${change}`;
  const recovery = recoverySeconds < 2 ? " It recovers immediately." : ` It recovers in ${recoverySeconds} s.`;
  return `${fixText}: ${change}${spot.outcome.recoverySeconds > maxRecoverySeconds && !result.isSlowToRecover ? recovery : ""}`;
}

/** Tries the standard fixes, and confirms the most practical ones and the one that prevents the most failures. */
function* selectTrials(context: Context, diagnosis: Diagnosis): Task<[ConfirmedTrial[], OtherFix[]]> {
  const { spot } = diagnosis;
  const tryAll = (families: readonly Family[]): Task<Trial[]> =>
    all(families.map((family) => tryFamily(context, diagnosis, family)));
  const trials = yield* tryAll(listCandidates(context.version.graph, diagnosis, context.normal));
  const hasFreeFix = trials.some(({ isFullFix, candidate }) => isFullFix && isFree(candidate));
  if (!hasFreeFix) trials.push(...(yield* tryAll(buildPairs(trials))).filter(({ isFullFix }) => isFullFix));
  const pending = rankBy(trials, scoreTrial).filter((trial) => trial.helps);
  const confirmed: ConfirmedTrial[] = [];
  const rejected: OtherFix[] = [];
  const isSolved = (): boolean => confirmed.some(({ fixedFaults }) => fixedFaults === spot.faults.length);
  function* confirmAll(next: readonly Trial[]): Task<void> {
    for (const result of yield* all(next.map((trial) => confirmFamily(context, diagnosis, trial)))) {
      if ("fixedFaults" in result) confirmed.push(result);
      else rejected.push(result);
    }
  }
  while (pending.length > 0 && (confirmed.length < fixesPerSpot || (!isSolved() && pending[0]!.isFullFix))) {
    yield* confirmAll(pending.splice(0, Math.max(1, fixesPerSpot - confirmed.length)));
  }
  // The single changes that looked like full fixes can all backfire, and a pair may still work.
  if (hasFreeFix && confirmed.every(({ fixedFaults }) => fixedFaults === 0)) {
    const harmless = trials.filter(({ candidate }) => !rejected.some(({ title }) => title === candidate.title));
    const pairs = (yield* tryAll(buildPairs(harmless))).filter(({ isFullFix }) => isFullFix);
    yield* confirmAll(rankBy(pairs, scoreTrial).slice(0, fixesPerSpot));
  }
  const getPrevented = ({ result }: Trial): number => countPrevented(diagnosis, result);
  for (const trial of spot.kind === "backlog" ? [] : rankBy(pending, getPrevented)) {
    if (confirmed.some((other) => getPrevented(other) >= getPrevented(trial))) break;
    yield* confirmAll(pending.splice(pending.indexOf(trial), 1));
  }
  const untested = rankBy(pending, getPrevented).map(({ candidate, result }) =>
    reject(candidate, "unconfirmed", `It wasn't tested further. In one run, ${describeTotal(diagnosis, result)}`),
  );
  const unhelpful = trials.filter((trial) => !trial.helps).map((trial) => rejectUnhelpful(diagnosis, trial));
  return [confirmed, [...untested, ...rejected, ...unhelpful]];
}

const describeTotal = ({ worst }: Diagnosis, { outcome }: Assessment): string =>
  describeChange(undefined, worst.outcome.failed, outcome.failed);

function rejectUnhelpful(diagnosis: Diagnosis, { candidate, result }: Trial): OtherFix {
  // Runs that never recover stop at different times, so their totals can't be compared.
  const isWorse =
    result.outcome.recoverySeconds < Infinity &&
    -countPrevented(diagnosis, result) > 0.05 * diagnosis.worst.outcome.failed + 10;
  return isWorse
    ? reject(candidate, "harmful", describeTotal(diagnosis, result))
    : reject(candidate, "ineffective", "It didn't help enough.");
}

/** Tries the standard fixes on a weak spot. `originals` has the unchanged graph's result for every fault. */
export function* findFixes(context: Context, diagnosis: Diagnosis, originals: readonly Assessment[]): Task<WeakSpot> {
  const { spot, worst } = diagnosis;
  const [confirmed, otherFixes] = yield* selectTrials(context, diagnosis);
  // A pair that fixes nothing only repeats the partial fix that it contains.
  const isRedundant = ({ fixedFaults, candidate: { title } }: ConfirmedTrial): boolean =>
    fixedFaults === 0 && confirmed.some(({ candidate }) => title.startsWith(`${candidate.title}, and `));
  const others = originals.filter(({ fault }) => fault.id !== worst.fault.id);
  const fixes = yield* all(
    confirmed
      .filter((item) => !isRedundant(item))
      .map(function* (item): Task<Fix> {
        const { candidate, version, fixedFaults, result } = item;
        const { title, tradeoff, chapter, effort, scope } = candidate;
        const sideEffects = yield* findSideEffects(context, version, scope, others);
        const measured = { effect: describeEffect(diagnosis, item), fixedFaults, outcome: result.outcome, sideEffects };
        return { title, tradeoff, chapter, effort, text: version.text, ...measured };
      }),
  );
  const { recommended, backfired } = rankFixes(spot, fixes);
  return { ...spot, fixes: recommended, otherFixes: [...backfired, ...otherFixes] };
}
