import { DeterminismError, guarded } from "@fieldbook/engine";
import { hashPlain, keyedRandom } from "@fieldbook/kernel";
import { capitalize } from "@fieldbook/kernel/internal";
import type { Handlers } from "../exercise.ts";
import { instrumentObject } from "../instrument.ts";
import { createGlobalStateVerdict, toErrorVerdict } from "../verdict.ts";
import type { Comparison, FoundBy, JudgeOptions, Verdict } from "../verdict.ts";
import { CodeError } from "../with-code.ts";
import type { Model, Outcome } from "./model.ts";

const defaultRuns = 100;

const wrapHandlers = <Code>(code: Code, call: (name: string, args: unknown[]) => unknown): Code =>
  Object.fromEntries(
    Object.keys(code as object).map((name) => [name, (...args: unknown[]) => call(name, args)]),
  ) as Code;

/** @throws CodeError if the reader's code throws, isn't deterministic, or returns an invalid result. */
export function runModel<Code, Scenario>(
  model: Model<Code, Scenario>,
  code: Code,
  scenario: Scenario,
  seed: number,
): Outcome {
  const handlers = wrapHandlers(code, (name, args) => {
    let result: unknown;
    try {
      result = (code as Handlers)[name]!(...args);
    } catch (error) {
      // The engine's advice is meant for protocol nodes.
      if (error instanceof DeterminismError)
        error.message = `Your code used ${error.api}, which makes runs impossible to replay. See “What your code can use”`;
      throw new CodeError(`"${name}" threw an error.`, { cause: error });
    }
    if (typeof result === "object" && result !== null && "then" in result)
      throw new CodeError(`"${name}" can't be async, because time is simulated. Remove "async" and "await".`);
    return result;
  });
  return guarded(() => model.run(handlers, scenario, keyedRandom(seed)));
}

/** Replays a failing run to find a slip that JavaScript accepts silently, such as a misspelled field. */
function findMisuse<Code>(code: Code, replay: (instrumented: Code) => void): Error | undefined {
  let misuse: Error | undefined;
  const onMisuse = (diagnostic: Error): void => void (misuse ??= diagnostic);
  const onMissingField = (_field: string, diagnostic: Error): void => onMisuse(diagnostic);
  replay(
    wrapHandlers(code, (name, [state, ...rest]) =>
      (code as Handlers)[name]!(
        instrumentObject("state", state as object, { onMisuse }),
        ...rest.map((item) =>
          typeof item === "object" ? instrumentObject("This object", item!, { onMissingField }) : item,
        ),
      ),
    ),
  );
  return misuse;
}

/** Grades one run. Returns `undefined` if it passes. */
function judgeRun<Code, Scenario>(
  model: Model<Code, Scenario>,
  code: Code,
  { scenario, seed, foundBy }: { readonly scenario: Scenario; readonly seed: number; readonly foundBy: FoundBy },
  options: JudgeOptions,
): Verdict | undefined {
  const run = (target: Code): Outcome => runModel(model, target, scenario, seed);
  const { failure, decisions } = run(code);
  options.heartbeat?.();
  if (failure === undefined && "run" in foundBy) return undefined;
  // The fresh instance is saved for the failure, which may be due to data left over from an earlier run.
  const replay = run(failure === undefined ? code : ((options.freshInstance as Code | undefined) ?? code));
  if (hashPlain(replay.decisions) !== hashPlain(decisions))
    return createGlobalStateVerdict("state", "it's reset before each run");
  if (failure === undefined) return undefined;
  const misuse = findMisuse(code, run);
  if (misuse !== undefined) return toErrorVerdict(misuse, options);
  const { message, cause, location, scene } = failure;
  const events = scene.events.toSorted((a, b) => a.at - b.at);
  const line = location && options.lineOf?.(location);
  return { kind: "wrong", message, cause, line, foundBy, failingRun: { kind: "scene", scene: { ...scene, events } } };
}

function compareCost<Code, Scenario>(model: Model<Code, Scenario>, code: Code): Comparison {
  const { testCases, reference, cost } = model;
  const measure = (target: Code): number => {
    const total = testCases.reduce((sum, { scenario }) => sum + runModel(model, target, scenario, 1).cost, 0);
    return Math.round((10 * total) / testCases.length) / 10;
  };
  const format = (value: number): string => (cost.unit === "%" ? `${value}%` : `${value} ${cost.unit}`);
  const [yours, handbook] = [measure(code), measure(reference)];
  const winner = yours < handbook ? "Your solution" : "The handbook’s solution";
  return {
    message: yours === handbook ? `Both have the same ${cost.label}.` : `${winner} has a lower ${cost.label}.`,
    measures: [
      { name: `${capitalize(cost.label)} in the test cases`, yours: format(yours), handbook: format(handbook) },
    ],
  };
}

/** Grades code on a model's test cases, and then on random scenarios. */
export function judgeModel<Code, Scenario>(model: Model<Code, Scenario>, code: Code, options: JudgeOptions): Verdict {
  const { runs = defaultRuns, progress } = options;
  const { testCases } = model;
  try {
    for (const [index, { scenario }] of testCases.entries()) {
      const foundBy = { testCase: index + 1, total: testCases.length };
      const verdict = judgeRun(model, code, { scenario, seed: 1, foundBy }, options);
      if (verdict !== undefined) return verdict;
    }
    for (let seed = 1; seed <= runs; seed += 1) {
      const scenario = model.generate(keyedRandom(seed));
      const verdict = judgeRun(model, code, { scenario, seed, foundBy: { run: seed } }, options);
      if (verdict !== undefined) return verdict;
      if (seed % 10 === 0) progress?.(seed, runs);
    }
    const passedTests = testCases.map(({ title }) => title);
    return { kind: "solved", passedTests, runs, comparison: compareCost(model, code) };
  } catch (error) {
    if (error instanceof CodeError) return toErrorVerdict(error, options);
    throw error;
  }
}
