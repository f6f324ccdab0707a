import { findRenamedField } from "@fieldbook/kernel/internal";
import { UserError } from "@fieldbook/kernel";
import { validateClaimPage } from "./validate-claim-page.ts";
import type { ClaimFigure, ClaimSlider } from "./claim-page.ts";
import type { AnyExperiment } from "./experiment.ts";
import { fitParameters } from "./parameters.ts";
import type { AnyValues } from "./parameters.ts";
import type { ClaimScene } from "./scenes/scene.ts";
import { validateScene } from "./scenes/validate-scene.ts";
import { minRunsForInterval } from "./statistics.ts";

/** Expects the property to hold in all `seeds` runs. A single violated or unknown run fails the expectation. */
export interface HoldsExpectation {
  readonly kind: "holds";
  readonly property: string;
  readonly seeds: number;
}

/** The property is violated in at least `atLeast` (default 1) of `seeds` runs. */
export interface ViolatedExpectation {
  readonly kind: "violated";
  readonly property: string;
  readonly seeds: number;
  readonly atLeast: number;
}

/**
 * Expects the metric's mean over `seeds` runs to match a closed form or published number. The 99% confidence interval
 * must contain the value and be no wider than ±`within`, so that a small sample can't pass by being imprecise.
 */
export interface AgreesExpectation {
  readonly kind: "agrees";
  readonly metric: string;
  readonly value: number;
  readonly within: number;
  readonly seeds: number;
  /** Where the value comes from: "0.999^20". */
  readonly formula: string;
}

/** The opposite of `agrees`: the 99% confidence interval stays at least `by` away from the value. */
export interface DiffersExpectation {
  readonly kind: "differs";
  readonly metric: string;
  readonly value: number;
  readonly by: number;
  readonly seeds: number;
  readonly formula: string;
}

export type Expectation = HoldsExpectation | ViolatedExpectation | AgreesExpectation | DiffersExpectation;

export const holds = (property: string, bound: { seeds: number }): HoldsExpectation => ({
  kind: "holds",
  property,
  seeds: bound.seeds,
});

export const violated = (property: string, bound: { seeds: number; atLeast?: number }): ViolatedExpectation => ({
  kind: "violated",
  property,
  seeds: bound.seeds,
  atLeast: bound.atLeast ?? 1,
});

type ClosedForm = { value: number; formula: string; seeds: number };

export const agrees = (metric: string, form: ClosedForm & { within: number }): AgreesExpectation => ({
  kind: "agrees",
  metric,
  ...form,
});

export const differs = (metric: string, form: ClosedForm & { by: number }): DiffersExpectation => ({
  kind: "differs",
  metric,
  ...form,
});

/** One side of a claim: parameter overrides and the expected result. */
export interface ClaimSide {
  readonly parameters: AnyValues;
  readonly expect: Expectation;
  /** This side's label on the toggle, such as "Limit retries to 10%". */
  readonly label?: string;
  /**
   * A short label for this side's line in the other side's figure, such as "with a retry budget". It must stay true
   * when the reader changes other parameters. Default: the side's label.
   */
  readonly inFigure?: string;
  /**
   * Parameters that this side holds for at any value. A run can only contradict the side if all of its other parameters
   * match. Default: none.
   */
  readonly whatever?: readonly string[];
}

/** A claim's main side, plus the fields that both sides share. */
export interface Claim extends ClaimSide {
  /** A kebab-case ID that is unique in the book. Links and discussions refer to it. */
  readonly id: string;
  /** Previous IDs, which keep working in links, editions, threads, and commands. */
  readonly formerly?: readonly string[];
  /** The statement under test. */
  readonly description: string;
  readonly experiment: AnyExperiment;
  /** The same experiment with the mechanism removed or the condition changed, and the opposite expectation. */
  readonly control: ClaimSide & {
    readonly label: string;
    /** The control's result in one sentence. */
    readonly description: string;
  };
  /** The parameters to list first, in order. */
  readonly knobs: readonly string[];
  /** The main figure. Default: the experiment's visualization. */
  readonly figure?: ClaimFigure;
  /** Shows why the result happens, in place of the figure. */
  readonly scene?: ClaimScene;
  /** The figure's slider, unless its page lists `controls`. */
  readonly slider?: ClaimSlider;
  /** Keys of `book/sources.yaml`. */
  readonly sources: readonly string[];
  readonly leavesOut?: string;
  readonly breaksWhen: string;
}

/** The input to `claim`, which fills in the defaults. */
interface ClaimInput extends Omit<Claim, "knobs"> {
  /** Default: the experiment's parameters, in order. */
  readonly knobs?: readonly string[];
}

/** Thrown for an invalid claim when the book is assembled. The message includes the file, if it's known. */
export class ClaimError extends UserError {
  override readonly name = "ClaimError";

  constructor(problem: string) {
    super(problem);
    // A claim doesn't know its file, but the caller of `claim` is in the stack trace.
    const location = /(?<=[/\\])book[/\\][\w/\\-]+\.claims\.ts:\d+/.exec(this.stack ?? "")?.[0];
    if (location !== undefined) this.message = `${location.replaceAll("\\", "/")}: ${problem}`;
  }
}

/**
 * Defines a claim and runs the static checks: the parameters are valid, the property or metric exists, and the control
 * differs. Verification checks that the control expects the opposite. See `controlProblem`.
 *
 * @throws ClaimError with the claim's ID and the fix.
 *
 * @example
 * claim({
 *   id: "a-budget-recovers",
 *   description: "With a retry budget, the service recovers.",
 *   experiment: retryStorm,
 *   parameters: { policy: "budget" },
 *   expect: holds("recovers", { seeds: 20 }),
 *   control: {
 *     label: "Retry every failure",
 *     description: "Without a budget, it stays down.",
 *     parameters: { policy: "naive" },
 *     expect: violated("recovers", { seeds: 20 }),
 *   },
 *   sources: [],
 *   leavesOut: "Network delay.",
 *   breaksWhen: "The budget is larger than the headroom.",
 * });
 */
export function claim(input: ClaimInput): Claim {
  const reject = (problem: string): never => {
    throw new ClaimError(`Claim "${input.id}": ${problem}`);
  };
  if (!/^[a-z0-9]+(-[a-z0-9]+)*$/.test(input.id)) reject("an ID must be lowercase, with hyphens between words.");
  const { experiment, control, knobs = Object.keys(experiment.parameters) } = input;
  for (const [name, side] of [
    ["it", input],
    ["its control", control],
  ] as const) {
    const problem = findRenamedField(side, { says: "description" });
    if (problem !== undefined) reject(`${name} ${problem}.`);
  }
  // Claim files aren't always type-checked.
  if (typeof input.description !== "string") reject('it needs a "description": the statement under test.');
  const definition: Claim = { ...input, knobs };
  for (const side of [definition, control]) {
    try {
      const problem = experiment.validate(side.parameters);
      if (problem !== undefined) reject(problem);
    } catch (error) {
      if (error instanceof ClaimError) throw error;
      reject(error instanceof Error ? error.message : String(error));
    }
    const { expect } = side;
    if (expect.kind === "holds" || expect.kind === "violated") {
      if (!Object.hasOwn(experiment.properties, expect.property)) {
        reject(`experiment "${experiment.id}" has no property "${expect.property}".`);
      }
    } else if (!Object.hasOwn(experiment.metrics, expect.metric)) {
      reject(`experiment "${experiment.id}" has no metric "${expect.metric}".`);
    }
    const problem = findExpectationError(expect);
    if (problem !== undefined) reject(problem);
    const unknown = side.whatever?.find((name) => !Object.hasOwn(experiment.parameters, name));
    if (unknown !== undefined) reject(`"whatever" names "${unknown}", which isn't a parameter.`);
  }
  if (hasSameValues(definition)) reject("the control has the same parameters as the claim.");
  for (const name of definition.knobs) {
    if (!Object.hasOwn(experiment.parameters, name)) reject(`"knobs" names "${name}", which isn't a parameter.`);
  }
  const pageError = validateClaimPage(definition) ?? (input.scene && validateScene(definition, input.scene));
  if (pageError !== undefined) reject(pageError);
  return definition;
}

/** Rejects expectations that can't fail or can't pass. */
function findExpectationError(expect: Expectation): string | undefined {
  const minSeeds = "metric" in expect ? minRunsForInterval : 1;
  if (!Number.isInteger(expect.seeds) || expect.seeds < minSeeds) {
    return `an expectation of "${expect.kind}" needs a whole number of seeds, at least ${minSeeds}.`;
  }
  if (expect.kind === "violated" && !(expect.atLeast >= 1 && expect.atLeast <= expect.seeds)) {
    return `"atLeast" must be from 1 to the number of seeds; got ${expect.atLeast}.`;
  }
  if (expect.kind === "agrees" && !(expect.within > 0 && expect.within < Infinity)) {
    return `"within" must be a positive finite number; got ${expect.within}.`;
  }
  if (expect.kind === "differs" && !(expect.by >= 0 && expect.by < Infinity)) {
    return `"by" must be a non-negative finite number; got ${expect.by}.`;
  }
  return undefined;
}

/** Finds a claim by its current or former ID. */
export const findClaim = <Entry extends Pick<Claim, "id" | "formerly">>(
  claims: Iterable<Entry>,
  id: string,
): Entry | undefined => {
  const all = [...claims];
  return all.find((candidate) => candidate.id === id) ?? all.find(({ formerly }) => formerly?.includes(id));
};

function hasSameValues({ experiment, parameters, control }: Claim): boolean {
  const claimValues = fitParameters(experiment.parameters, parameters);
  const controlValues = fitParameters(experiment.parameters, control.parameters);
  return Object.keys(claimValues).every((name) => claimValues[name] === controlValues[name]);
}

const opposites = { holds: "violated", violated: "holds", agrees: "differs", differs: "agrees" } as const;

/** Returns an error message if the control doesn't expect the opposite of the claim. */
export function controlProblem(expect: Expectation, control: Expectation): string | undefined {
  const describeSubject = (expectation: Expectation): string =>
    "property" in expectation ? expectation.property : `${expectation.metric} ${expectation.value}`;
  if (opposites[expect.kind] === control.kind && describeSubject(expect) === describeSubject(control)) return undefined;
  return (
    `the control expects "${control.kind}" for ${describeSubject(control)}, which isn't the opposite of ` +
    `"${expect.kind}" for ${describeSubject(expect)}: a claim that can't fail proves nothing`
  );
}
