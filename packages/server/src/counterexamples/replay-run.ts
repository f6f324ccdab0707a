import { claims } from "@fieldbook/book";
import {
  completeValues,
  count,
  departure,
  ExperimentError,
  findClaim,
  findSystem,
  fitParameters,
  ParameterError,
  readCounterexample,
  replayCounterexample,
  writeValue,
} from "@fieldbook/lab";
import type { AnyValues, Claim, EngineIdentity } from "@fieldbook/lab";
import { InvalidRunError } from "./submitted-run.ts";
import type { ClaimRun, SubmittedRun, ReplayedRun, SystemRun } from "./submitted-run.ts";

/*
 * This module loads every experiment and system. Import it only from the worker or the CLI, never the server's main
 * thread.
 */

/**
 * Replays a submitted run with the current engine.
 *
 * @throws InvalidRunError if it can't be replayed.
 */
export function replayRun(run: SubmittedRun, engine: EngineIdentity): ReplayedRun {
  return "claim" in run ? replayClaimRun(run, engine) : replaySystemRun(run, engine);
}

function replayClaimRun(run: ClaimRun, engine: EngineIdentity): ReplayedRun {
  const claim = findClaim(claims, run.claim);
  if (claim === undefined) throw new InvalidRunError(`Unknown claim "${run.claim}".`);
  const side = run.side === "control" ? claim.control : claim;
  const defaults = completeValues(claim, side);
  const { values, result } = withParameterErrors(() => {
    const merged: AnyValues = { ...defaults, ...parseSubmittedValues(claim, run.values) };
    return { values: merged, result: claim.experiment.run(merged, run.seed) };
  });
  const metadata = { claim: claim.id, system: null, traceHash: result.traceHash, engine };
  const { expect } = side;
  if (expect.kind !== "holds") {
    const message =
      expect.kind === "violated"
        ? `The claim says that "${expect.property}" is violated in some of ${count(expect.seeds)} runs, so a run in which it holds doesn't contradict it.`
        : `The claim is about a mean over ${count(expect.seeds)} runs, so one run doesn't contradict it. Report your measurement as a field report or a correction.`;
    return { ...metadata, contradicts: false, message };
  }
  const outOfScope = departure(
    claim.experiment.parameters,
    { values: defaults, whatever: side.whatever ?? [] },
    values,
  );
  if (outOfScope !== undefined) return { ...metadata, contradicts: false, message: outOfScope };
  const verdict = result.verdicts[expect.property]!;
  const changed = Object.keys(defaults).filter((name) => values[name] !== defaults[name]);
  const overrides = changed.map(
    (name) => `${name} ${writeValue(values[name]!)} instead of ${writeValue(defaults[name]!)}`,
  );
  const runPrefix = `In the run with seed ${run.seed}${overrides.length === 0 ? "" : ` and ${overrides.join(", ")}`}`;
  const message = `${runPrefix}, "${expect.property}" is ${verdict.verdict === "holds" ? "not violated" : verdict.verdict}: ${verdict.message}`;
  return { ...metadata, contradicts: verdict.verdict === "violated", message };
}

const parseSubmittedValues = (claim: Claim, submitted: ClaimRun["values"]): AnyValues => {
  const all: AnyValues = fitParameters(claim.experiment.parameters, submitted);
  return Object.fromEntries(Object.keys(submitted).map((name) => [name, all[name]!]));
};

function withParameterErrors<Result>(action: () => Result): Result {
  try {
    return action();
  } catch (error) {
    if (error instanceof ParameterError || error instanceof ExperimentError) throw new InvalidRunError(error.message);
    throw error;
  }
}

function replaySystemRun({ counterexample: submitted }: SystemRun, engine: EngineIdentity): ReplayedRun {
  const { system, replayed } = rethrowAsInvalidRun(() => {
    const found = findSystem(submitted.system);
    return {
      system: found,
      replayed: replayCounterexample(found, readCounterexample(JSON.stringify(submitted)), engine.digest),
    };
  });
  const { result, message } = replayed;
  const metadata = { claim: null, system: system.id, traceHash: result.run.traceHash, engine };
  const { mutant } = result.plan;
  if (mutant !== undefined) {
    const reason = `It uses the mutant "${mutant}", which is known to fail.`;
    return { ...metadata, contradicts: false, message: reason };
  }
  return { ...metadata, contradicts: result.verdict === "violated", message };
}

/** Treats every error as invalid input, because the user wrote the test case. */
function rethrowAsInvalidRun<Result>(action: () => Result): Result {
  try {
    return action();
  } catch (error) {
    throw new InvalidRunError(error instanceof Error ? error.message : String(error));
  }
}
