import { errorProperty, planScene, shrinkSmallest, SimulationError } from "@fieldbook/engine";
import type { System, SystemRun } from "@fieldbook/engine";
import { milliseconds as ms } from "@fieldbook/kernel";
import { compareCosts } from "./cost.ts";
import type { Task, TestCase } from "./exercise.ts";
import { withSizeLimit } from "./size-limit.ts";
import { faultFreeRuns, instrumentedEventLimit, maxEvents } from "./limits.ts";
import { findDiagnostics } from "./diagnostics.ts";
import type { Diagnostics } from "./diagnostics.ts";
import { explainFailure } from "./explain-failure.ts";
import { withLivelockDetails, LivelockError, describeEventLimit } from "./event-limit.ts";
import { toErrorVerdict, createGlobalStateVerdict } from "./verdict.ts";
import type { FoundBy, JudgeOptions, Verdict } from "./verdict.ts";
import { withCode } from "./with-code.ts";

/** The number of runs that are replayed first, while global variables still have their initial values. */
const replayedRunCount = 3;
/** The event budget for shrinking a counterexample, which is about a second. */
const shrinkBudget = 60_000;

/** Fault-free test cases. Code that responds to no requests, or only the first, would never finish a longer run. */
const buildSmokeTests = ({ nodes }: System): readonly TestCase[] => {
  const scene = { nodes: nodes.default, calm: true, answersAll: true } as const;
  const first = { at: ms(10) };
  const second = { at: ms(210), client: 1 };
  return [
    { title: "A client gets no response", scene: { ...scene, calls: [first], until: ms(400) } },
    { title: "Only the first client gets a response", scene: { ...scene, calls: [first, second], until: ms(600) } },
  ];
};

/**
 * Returns the test cases from the exercise, lesson, and protocol. The shortest come first, because the first failure is
 * the one that the reader sees.
 */
const listTestCases = ({ exercise, system, lesson }: Task): readonly TestCase[] =>
  [
    ...(exercise.testCases ?? []),
    ...buildSmokeTests(system),
    ...lesson.mistakes.map(({ title, scene }) => ({ title, scene })),
    ...system.mutants.flatMap(({ id, description }) => {
      const scene = system.counterexamples[id];
      const isInLesson = lesson.mistakes.some(({ mutant }) => mutant === id);
      return scene === undefined || isInLesson ? [] : [{ title: description.replace(/\.$/, ""), scene }];
    }),
  ].toSorted((a, b) => countSteps(a) - countSteps(b));

const countSteps = ({ scene: { calls, faults = [] } }: TestCase): number => calls.length + faults.length;

/**
 * Grades the reader's code on observable behavior, never on how it works. The same code gets the same verdict in the
 * page, the CLI, and tests.
 *
 * @throws CodeError if a handler is missing.
 */
export function judge(baseTask: Task, code: object, options: JudgeOptions = {}): Verdict {
  const { exercise } = baseTask;
  // Apply the size limit only here, because a campaign's runs may be much longer.
  const install: typeof exercise.install = (base, readerHandlers) =>
    exercise.install(base, withSizeLimit(readerHandlers));
  const task = { ...baseTask, exercise: { ...exercise, install } };
  let cached: Diagnostics | undefined;
  // Run this lazily, because global variables must keep their initial values through the first runs.
  const getDiagnostics = (): Diagnostics => (cached ??= findDiagnostics(task, code));
  try {
    const verdict = judgeRuns(task, code, getDiagnostics, options);
    const misuse = verdict.kind === "solved" ? undefined : getDiagnostics().misuse;
    return misuse === undefined ? verdict : toErrorVerdict(misuse, options);
  } catch (error) {
    // The run couldn't continue, for example because it was nondeterministic.
    if (!(error instanceof SimulationError)) throw error;
    const { misuse } = getDiagnostics();
    if (misuse === undefined && error instanceof LivelockError)
      return describeEventLimit(task, code, error, options).verdict;
    return toErrorVerdict(misuse ?? error, options);
  }
}

function judgeRuns(task: Task, code: object, diagnostics: () => Diagnostics, options: JudgeOptions): Verdict {
  const { runs = 300, progress, heartbeat } = options;
  const withHeartbeat = (target: System): System =>
    withLivelockDetails(
      heartbeat === undefined
        ? target
        : {
            ...target,
            run: (plan, seed, overrides) => target.run(plan, seed, { observe: () => heartbeat(), ...overrides }),
          },
    );
  const system = withHeartbeat(withCode(task.exercise, task.system, code));
  if (
    leaksStateBetweenRuns(system, withHeartbeat(withCode(task.exercise, task.system, options.freshInstance ?? code)))
  ) {
    return createGlobalStateVerdict(
      "state",
      "a global variable isn't part of the server's state, so a crash wouldn't reset it",
    );
  }
  const diagnostic = diagnostics().missingField;
  const explain = (failedRun: SystemRun, foundBy: FoundBy, violationText?: string): Verdict =>
    diagnostic === undefined ||
    (failedRun.property === errorProperty && !matchesDiagnostic(failedRun.run.alarm?.error, diagnostic, options))
      ? explainFailure(task, code, failedRun, { ...options, foundBy, message: violationText })
      : toErrorVerdict(diagnostic, options);

  for (let seed = 1; seed <= faultFreeRuns; seed += 1) {
    const first = system.run(system.plan({ faults: "calm" }, seed), seed, {
      checked: true,
      maxEvents: instrumentedEventLimit,
    });
    if (first.run.alarm?.error !== undefined) return explain(first, { run: seed });
  }
  const testCases = listTestCases(task);
  for (const [index, { scene, describeViolation }] of testCases.entries()) {
    const seed = scene.seed ?? 1;
    const result = system.run(planScene(system, scene), seed, { maxEvents });
    const violationText = isFailure(result) ? undefined : describeViolation?.(result.run);
    if (isFailure(result) || violationText !== undefined)
      return explain(result, { testCase: index + 1, total: testCases.length }, violationText);
  }
  // These come after the test cases, which show the same bugs with fewer requests.
  for (let seed = 1; seed <= faultFreeRuns; seed += 1) {
    const faultFree = system.run(system.plan({ faults: "calm" }, seed), seed, { maxEvents });
    if (isFailure(faultFree)) return explain(shrinkFailure(system, faultFree), { run: seed });
  }
  for (let seed = 1; seed <= runs; seed += 1) {
    const result = system.run(system.plan({}, seed), seed, { maxEvents });
    if (isFailure(result)) return explain(shrinkFailure(system, result), { run: seed });
    if (seed % 10 === 0) progress?.(seed, runs);
  }
  const passedTests = testCases.map(({ title }) => title);
  return { kind: "solved", passedTests, runs, comparison: compareCosts(system, withHeartbeat(task.system)) };
}

/**
 * Reports whether a global variable carries state between runs. The second pass runs the seeds in
 * reverse, so that each run has different predecessors.
 */
function leaksStateBetweenRuns(system: System, freshSystem: System): boolean {
  const seeds = Array.from({ length: replayedRunCount }, (_, index) => index + 1);
  const runSeed = (target: System, seed: number): SystemRun =>
    target.run(target.plan({}, seed), seed, { maxEvents: instrumentedEventLimit });
  const first: SystemRun[] = [];
  for (const seed of seeds) {
    first.push(runSeed(system, seed));
    // This is the first run, so the error is in the code itself.
    if (first[0]!.run.alarm?.error !== undefined) return false;
  }
  const second = seeds.toReversed().map((seed) => runSeed(freshSystem, seed));
  const fingerprint = (results: readonly SystemRun[]): string =>
    results.map(({ run, message }) => `${run.traceHash} ${message}`).join("\n");
  return fingerprint(first) !== fingerprint(second.toReversed());
}

/** Reports whether the code threw because it read the missing field, which is the case if both are on the same line. */
function matchesDiagnostic(error: unknown, diagnostic: Error, { lineOf }: JudgeOptions): boolean {
  const cause = error instanceof Error ? (error.cause ?? error) : undefined;
  return cause instanceof TypeError && lineOf !== undefined && lineOf(cause) === lineOf(diagnostic);
}

/** A run that hits the event limit counts as a failure. */
const isFailure = ({ verdict, run }: SystemRun): boolean => verdict === "violated" || run.ended === "events";

function shrinkFailure(system: System, failedRun: SystemRun): SystemRun {
  if (failedRun.run.ended === "events") return failedRun;
  return shrinkSmallest(system, {}, failedRun, { budget: 200, eventBudget: shrinkBudget, starts: 3 }).result;
}
