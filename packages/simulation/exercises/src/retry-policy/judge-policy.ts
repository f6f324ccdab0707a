import { DeterminismError } from "@fieldbook/engine";
import { keyedRandom } from "@fieldbook/kernel";
import type { GraphRun } from "@fieldbook/load";
import { toErrorVerdict, createGlobalStateVerdict } from "../verdict.ts";
import type { Comparison, FoundBy, JudgeOptions, Verdict } from "../verdict.ts";
import { instrumentObject } from "../instrument.ts";
import { CodeError } from "../with-code.ts";
import { runShop } from "./shop.ts";
import type { Scenario, FailedRequest, RetryPolicy } from "./shop.ts";
import { explainCause, summarizeRun, buildFailingRun } from "./explain-run.ts";

/** A scripted test case that catches a buggy policy. */
interface TestCase {
  /** A short description of the bug. */
  readonly title: string;
  readonly scenario: Scenario;
}

const testCases: readonly TestCase[] = [
  { title: "Customers see errors that a retry would have masked", scenario: { requestRate: 80 } },
  {
    title: "Every failed request is retried, no matter how many are failing",
    scenario: { requestRate: 80, incident: { kind: "slow", magnitude: 0, seconds: 1 } },
  },
  {
    title: "Even one retry per failed request overloads the shop",
    scenario: { requestRate: 80, incident: { kind: "spike", magnitude: 3, seconds: 3 } },
  },
  {
    title: "The retry budget is larger than the shop’s headroom",
    scenario: { requestRate: 80, incident: { kind: "slow", magnitude: 0.4, seconds: 10 } },
  },
  { title: "The retry budget runs out and doesn't refill", scenario: { requestRate: 80, history: { quietHours: 4 } } },
  {
    title: "Retries stay disabled after an incident",
    scenario: { requestRate: 80, history: { incident: { kind: "slow", magnitude: 0, seconds: 10 }, quietHours: 1 } },
  },
  {
    title: "Unused budget piles up until it's enough for a retry storm",
    scenario: { requestRate: 80, history: { quietHours: 4 }, incident: { kind: "slow", magnitude: 0, seconds: 1 } },
  },
];

/** Lower than for a protocol, because each run has thousands of requests and fewer variables. */
const defaultRuns = 100;

const kinds = ["none", "slow", "errors", "spike"] as const;

/** Generates the scenario for a seed. */
export function generateScenario(seed: number): Scenario {
  const random = keyedRandom(seed);
  const randomInt = (bound: number, key: number): number => random.below(bound, 0, key);
  const requestRate = 50 + randomInt(26, 0);
  const kind = kinds[randomInt(kinds.length, 1)]!;
  if (kind === "none") return { requestRate };
  const tenths = randomInt(6, 2);
  const magnitude = { slow: tenths, errors: 10 - tenths, spike: 15 + 3 * tenths }[kind] / 10;
  return { requestRate, incident: { kind, magnitude, seconds: 1 + randomInt(10, 3) } };
}

/** Rewrites the engine's determinism error, which gives advice meant for nodes. */
function rewriteError(error: unknown): unknown {
  if (!(error instanceof DeterminismError)) return error;
  const rewritten = new Error(
    `The policy used ${error.api}, which makes runs impossible to replay. Use \`random\` and \`now\` instead`,
  );
  if (error.stack !== undefined) rewritten.stack = error.stack;
  return rewritten;
}

/** Wraps the reader's function so that exceptions and invalid results are reported as errors in their code. */
export function withValidation(policy: RetryPolicy): RetryPolicy {
  return (failed) => {
    let delay: number | undefined;
    try {
      delay = policy(failed);
    } catch (error) {
      throw new CodeError("The policy threw an error.", { cause: rewriteError(error) });
    }
    if (delay === undefined || (Number.isFinite(delay) && delay >= 0)) return delay;
    throw new CodeError(`"retry" returned ${String(delay)}. Return a delay in ms, or giveUp.`);
  };
}

/** Makes reading an unknown field or computing NaN an error. `memory` can have any fields. */
function withStrictAccess(policy: RetryPolicy): RetryPolicy {
  const onMisuse = (diagnostic: Error): never => {
    throw diagnostic;
  };
  const onMissingField = (_field: string, diagnostic: Error): never => onMisuse(diagnostic);
  // Reuse one object, because a policy that never gives up is called hundreds of thousands of times.
  const lately = {};
  const request = { lately: instrumentObject("lately", lately, { onMissingField }) };
  const instrumented = instrumentObject("The failed request", request, { onMissingField, onMisuse }) as FailedRequest;
  return (failed) => {
    Object.assign(lately, failed.lately);
    Object.assign(request, failed, { lately: request.lately });
    return policy(instrumented);
  };
}

export function judgePolicy(policy: RetryPolicy, reference: RetryPolicy, options: JudgeOptions): Verdict {
  try {
    return judgeScenarios(withValidation(policy), reference, options);
  } catch (error) {
    if (error instanceof CodeError) return toErrorVerdict(error, options);
    throw error;
  }
}

function judgeScenarios(
  policy: RetryPolicy,
  reference: RetryPolicy,
  { runs = defaultRuns, progress }: JudgeOptions,
): Verdict {
  const results: string[] = [];
  let failedIndex: number | undefined;
  for (const [index, { scenario }] of testCases.entries()) {
    // Report an unknown field before any failure that it causes.
    const run = runShop(scenario, 1, withValidation(withStrictAccess(policy)));
    results.push(formatResult(run));
    if (summarizeRun(scenario, run).passed) continue;
    failedIndex = index;
    break;
  }
  // If a replay differs, a global variable is carrying state between runs.
  if (results.some((result, index) => formatResult(runShop(testCases[index]!.scenario, 1, policy)) !== result)) {
    return createGlobalStateVerdict("memory", "it's reset whenever the client starts");
  }
  if (failedIndex !== undefined) {
    return explainFailedScenario(testCases[failedIndex]!.scenario, 1, policy, {
      testCase: failedIndex + 1,
      total: testCases.length,
    });
  }
  for (let seed = 1; seed <= runs; seed += 1) {
    const scenario = generateScenario(seed);
    if (!passes(scenario, seed, policy)) return explainFailedScenario(scenario, seed, policy, { run: seed });
    if (seed % 10 === 0) progress?.(seed, runs);
  }
  const passedTests = testCases.map(({ title }) => title);
  return { kind: "solved", passedTests, runs, comparison: comparePolicies(policy, reference) };
}

const formatResult = ({ sources, calls }: GraphRun): string =>
  `${sources["customers"]!.totals.successes} of ${calls[0]!.attempts}`;

const passes = (scenario: Scenario, seed: number, policy: RetryPolicy): boolean =>
  summarizeRun(scenario, runShop(scenario, seed, policy)).passed;

/** Builds the verdict from the shortest incident of this kind that still fails. */
function explainFailedScenario(original: Scenario, seed: number, policy: RetryPolicy, foundBy: FoundBy): Verdict {
  const { incident } = original;
  const shorter = Array.from({ length: (incident?.seconds ?? 1) - 1 }, (_, index) => ({
    ...original,
    incident: { ...incident!, seconds: index + 1 },
  }));
  const scenario = shorter.find((candidate) => !passes(candidate, seed, policy)) ?? original;
  const run = runShop(scenario, seed, policy);
  return {
    kind: "wrong",
    message: `${summarizeRun(scenario, run).message}.`,
    cause: explainCause(scenario, run),
    failingRun: buildFailingRun(scenario, run),
    foundBy,
  };
}

/** The number of scenarios used for the comparison. */
const comparisonScenarioCount = 20;

interface PolicyCost {
  readonly failureRate: number;
  readonly p99: number;
  readonly incidentFailureRate: number;
  readonly attempts: number;
}

function measureCost(policy: RetryPolicy): PolicyCost {
  const healthyScenario = { requestRate: 80 };
  const healthyRun = runShop(healthyScenario, 1, policy);
  let requests = 0;
  let successes = 0;
  let attempts = 0;
  for (let seed = 1; seed <= comparisonScenarioCount; seed += 1) {
    const { sources, calls } = runShop(generateScenario(seed), seed, policy);
    requests += sources["customers"]!.totals.requests;
    successes += sources["customers"]!.totals.successes;
    attempts += calls[0]!.attempts;
  }
  return {
    failureRate: 1 - summarizeRun(healthyScenario, healthyRun).successRate / 100,
    p99: healthyRun.sources["customers"]!.totals.latency.p99 / 1_000,
    incidentFailureRate: 1 - successes / requests,
    attempts: attempts / requests,
  };
}

/** Failure rates that differ by less than this are considered equal. */
const noiseMargin = 0.005;

const formatFixedPercent = (fraction: number): string => `${(100 * fraction).toFixed(1)}%`;

const measures: readonly { readonly name: string; format(cost: PolicyCost): string }[] = [
  { name: "Failure rate with incidents", format: (cost) => formatFixedPercent(cost.incidentFailureRate) },
  { name: "Attempts per request with incidents", format: ({ attempts }) => attempts.toFixed(2) },
  { name: "Failure rate in normal operation", format: ({ failureRate }) => formatFixedPercent(failureRate) },
  { name: "p99 latency in normal operation", format: ({ p99 }) => `${p99.toFixed(0)} ms` },
];

function comparePolicies(policy: RetryPolicy, reference: RetryPolicy): Comparison {
  const actual = measureCost(policy);
  const baseline = measureCost(reference);
  const difference = actual.incidentFailureRate - baseline.incidentFailureRate;
  return {
    message:
      Math.abs(difference) < noiseMargin
        ? "Both have about the same failure rate."
        : `${difference < 0 ? "Your policy" : "The handbook’s policy"} has a lower failure rate.`,
    measures: measures.map(({ name, format }) => ({ name, yours: format(actual), handbook: format(baseline) })),
  };
}
