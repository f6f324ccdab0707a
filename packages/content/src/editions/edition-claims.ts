import { capitalize } from "@fieldbook/kernel/internal";
import {
  agrees,
  claim as declareClaim,
  ClaimError,
  completeValues,
  controlProblem,
  differs,
  experiments,
  holds,
  ParameterError,
  systems,
  violated,
} from "@fieldbook/lab";
import type { AnyExperiment, AnyValues, Claim, ClaimSide, Expectation } from "@fieldbook/lab";
import type { Sources } from "../assemble/sources.ts";
import { hashContent } from "../parse/canonical-text.ts";
import { ContentError, findContentError } from "../content-error.ts";
import { resolveClaimId, lookUp, lookUpSource } from "../parse/inline.ts";
import type { BaseTexts } from "./base-texts.ts";
import type { EditionDir } from "./edition-dir.ts";
import type { ClaimEntry, EditionPlan, ExpectationEntry } from "./edition-file.ts";
import { getAdditionState } from "./override.ts";
import type { Override, PinnedText } from "./override.ts";

/** Pins everything that affects a claim's proof: its sentence, and each side's parameters and expectation. */
function pinClaim(claim: Claim): PinnedText {
  const formatSide = (name: string, claimSide: ClaimSide): string =>
    `${name}: ${formatValues(completeValues(claim, claimSide))}; ${formatExpectation(claimSide.expect)}`;
  const text = [claim.description, formatSide("claim", claim), formatSide("control", claim.control)].join("\n");
  return { hash: hashContent("claim", text), text };
}

/** Omits the mutant when there isn't one, so pins created before mutants existed still match. */
const formatValues = (values: AnyValues): string =>
  Object.entries(values)
    .filter(([name, value]) => name !== "mistake" || value !== "none")
    .map(([name, value]) => `${name} ${value}`)
    .join(", ");

const formatExpectation = (expect: Expectation): string =>
  "property" in expect
    ? `${expect.property} ${expect.kind}, ${expect.seeds} seeds`
    : `${expect.metric} ${expect.kind} ${expect.formula} = ${expect.value}, ${expect.seeds} seeds`;

type OwnClaimEntry = NonNullable<EditionPlan["ownClaims"]>[number];

interface ClaimContext {
  readonly plan: EditionPlan;
  readonly dir: EditionDir;
  readonly base: BaseTexts;
  readonly sources: Sources;
  readonly warnings: ContentError[];
}

interface EditionClaims {
  readonly claims: ReadonlyMap<string, Claim>;
  readonly overrides: readonly Override[];
  /** See `Vocabulary.retiredClaims`. */
  readonly retired: ReadonlyMap<string, readonly string[]>;
}

/**
 * Applies the edition's numbers to the base's claims.
 *
 * @throws ContentError for an unknown claim or parameter, an out-of-range value, or a missing closed form
 */
export function overlayClaims(
  claims: ReadonlyMap<string, Claim>,
  { plan, dir, base, sources, warnings }: ClaimContext,
): EditionClaims {
  const merged = new Map(claims);
  const overrides = (plan.claims ?? []).map((entry, index): Override => {
    const location = plan.locationOf("claims", index, "claim");
    const fields = {
      edition: plan.title,
      target: "claim",
      action: "parameters",
      why: entry.why,
      location,
      entry: ["claims", index],
    } as const;
    const conflict = base.text(entry.pin) === undefined ? undefined : findBaseConflict(claims, entry, plan, index);
    if (conflict !== undefined) {
      warnings.push(new ContentError(conflict, `Your numbers aren't applied. ${conflict.problem}`, conflict.hint));
      return {
        ...fields,
        id: entry.claim,
        ...base.checkPin(entry.pin, undefined, location),
        ours: formatValues(entry.parameters),
      };
    }
    const id = resolveClaimId(claims, entry.claim, location);
    const baseClaim = claims.get(id)!;
    if (merged.get(id) !== baseClaim) {
      const hint = "Combine them into one entry.";
      throw new ContentError(location, `The claim "${entry.claim}" already has custom parameters.`, hint);
    }
    const changed = withEditionParameters(baseClaim, entry, plan, index);
    merged.set(id, changed);
    const current = pinClaim(baseClaim);
    const { pin, baseThen, state } = base.checkPin(entry.pin, current, location);
    const ours = pinClaim(changed).text;
    return { ...fields, id, state, pin, now: current, baseThen, ours };
  });
  const retired = new Map<string, readonly string[]>();
  for (const [index, entry] of (plan.ownClaims ?? []).entries()) {
    const { id } = entry;
    const location = plan.locationOf("ownClaims", index, "id");
    if (plan.ownClaims!.slice(0, index).some((other) => other.id === id))
      throw new ContentError(location, `The claim "${id}" already exists.`, "Choose another ID.");
    const fields = { edition: plan.title, target: "claim", id, action: "add", why: "", location } as const;
    const conflict = findContentError(() => buildCustomClaim(plan, index, claims));
    // Evidence shows that the entry once ran. Without it, the problem is a typo.
    if (conflict !== undefined && dir.has(`evidence/${id}.json`)) {
      warnings.push(
        new ContentError(conflict, `The claim "${id}" can no longer run. ${conflict.problem}`, conflict.hint),
      );
      retired.set(id, describeRetiredClaim(entry));
      overrides.push({ ...fields, state: "base gone", ours: entry.description });
      continue;
    }
    const added = buildCustomClaim(plan, index, claims);
    const existing = claims.get(id);
    const sourcesLocation = plan.locationOf("ownClaims", index, "sources");
    warnings.push(
      ...added.sources.flatMap((key) => findContentError(() => lookUpSource(sources, key, sourcesLocation)) ?? []),
    );
    merged.set(id, { ...added, sources: added.sources.filter((key) => sources.has(key)) });
    overrides.push({ ...fields, ...getAdditionState(existing && pinClaim(existing)), ours: pinClaim(added).text });
  }
  return { claims: merged, overrides, retired };
}

const describeRetiredClaim = ({ description, why, control, leavesOut, breaksWhen }: OwnClaimEntry): readonly string[] =>
  [
    `Not verified, because its simulation can no longer run: ${description}`,
    why,
    `${control.label}: ${control.description}`,
    control.why,
    `What the model leaves out: ${leavesOut}`,
    `When it breaks: ${breaksWhen}`,
  ].filter((text) => text !== undefined);

/** Returns the reason that a pinned entry no longer applies, if the base has removed or changed its claim. */
const findBaseConflict = (
  claims: ReadonlyMap<string, Claim>,
  entry: ClaimEntry,
  plan: EditionPlan,
  index: number,
): ContentError | undefined =>
  findContentError(() => {
    const claim = claims.get(resolveClaimId(claims, entry.claim, plan.locationOf("claims", index, "claim")))!;
    if (pinClaim(claim).hash !== entry.pin) withEditionParameters(claim, entry, plan, index);
  });

/** Builds a claim defined by the edition, using an experiment from the lab or from a base claim. */
function buildCustomClaim(plan: EditionPlan, index: number, base: ReadonlyMap<string, Claim>): Claim {
  // A claim that runs doesn't use `guess`, `found`, or `why`, but stored editions have them.
  const { guess: _guess, found: _found, why: _why, ...entry } = plan.ownClaims![index]!;
  const { found: _controlFound, why: _controlWhy, ...control } = entry.control;
  const location = plan.locationOf("ownClaims", index, "id");
  // Include the base claims' experiments, because scenarios live next to their chapters rather than in the lab.
  const baseExperiments = [...base.values()].map((claim) => claim.experiment);
  const byId = new Map([...baseExperiments, ...experiments].map((experiment) => [experiment.id, experiment]));
  const experiment = lookUp(byId, "experiment", entry.experiment, plan.locationOf("ownClaims", index, "experiment"));
  const { knobs = [], sources = [] } = entry;
  const parameter = knobs.find((name) => "min" in (experiment.parameters[name] ?? {}));
  const definition: Claim = {
    // A scene chooses its own default sliders.
    ...(parameter !== undefined && entry.scene === undefined && { slider: { parameter } }),
    ...entry,
    experiment,
    knobs,
    sources,
    expect: withCurrentName(readExpectation(entry.expect), experiment),
    control: { ...control, expect: withCurrentName(readExpectation(control.expect), experiment) },
  };
  const problem = controlProblem(definition.expect, definition.control.expect);
  if (problem !== undefined) {
    throw new ContentError(
      plan.locationOf("ownClaims", index, "control"),
      `${capitalize(problem)}.`,
      "Fix the control.",
    );
  }
  try {
    return declareClaim(definition);
  } catch (error) {
    if (!(error instanceof ClaimError) && !(error instanceof ParameterError)) throw error;
    throw new ContentError(location, error.message.replace(/^Claim "[^"]+": /, ""), "Fix this entry.");
  }
}

function readExpectation(input: ExpectationEntry): Expectation {
  if ("holds" in input) return holds(input.holds, input);
  if ("violated" in input) {
    const { seeds, atLeast } = input;
    return violated(input.violated, atLeast === undefined ? { seeds } : { seeds, atLeast });
  }
  if ("agrees" in input) {
    const { agrees: metric, ...form } = input;
    return agrees(metric, form);
  }
  const { differs: metric, ...form } = input;
  return differs(metric, form);
}

/** Maps a renamed protocol property to its current name. */
function withCurrentName(expect: Expectation, { system, properties }: AnyExperiment): Expectation {
  if (!("property" in expect) || Object.hasOwn(properties, expect.property)) return expect;
  const systemProperties = systems.find(({ id }) => id === system)?.properties ?? [];
  const renamed = systemProperties.find(({ formerly }) => formerly?.includes(expect.property));
  return renamed === undefined ? expect : { ...expect, property: renamed.id };
}

function withEditionParameters(claim: Claim, entry: ClaimEntry, plan: EditionPlan, index: number): Claim {
  const locate = (...keys: string[]) => plan.locationOf("claims", index, ...keys);
  const claimValues = completeValues(claim, claim);
  const controlValues = completeValues(claim, claim.control);
  // Parameters that differ between the sides are the mechanism under test, so each side sets them separately.
  const shared = Object.entries(entry.parameters).filter(([name]) => claimValues[name] === controlValues[name]);
  try {
    return declareClaim({
      ...claim,
      description: entry.description ?? claim.description,
      // The scene's captions describe a run with the handbook's numbers.
      scene: undefined,
      slider: claim.slider ?? claim.scene?.sliders?.find(({ onlyIf }) => onlyIf === undefined),
      parameters: { ...claim.parameters, ...entry.parameters },
      expect: resolveExpectation(claim.expect, entry, plan, index),
      control: {
        ...claim.control,
        description: entry.controlDescription ?? claim.control.description,
        parameters: { ...claim.control.parameters, ...Object.fromEntries(shared), ...entry.control },
        expect: resolveExpectation(claim.control.expect, entry, plan, index),
      },
    });
  } catch (error) {
    if (!(error instanceof ClaimError) && !(error instanceof ParameterError)) throw error;
    const parameter = Object.keys(entry.parameters).find((name) => error.message.includes(`"${name}"`));
    const location = parameter === undefined ? locate("parameters") : locate("parameters", parameter);
    throw new ContentError(location, error.message.replace(/^Claim "[^"]+": /, ""), "Fix this entry.");
  }
}

/** A closed form's value depends on the parameters, so an edition that changes them must supply the new value. */
function resolveExpectation(expect: Expectation, entry: ClaimEntry, plan: EditionPlan, index: number): Expectation {
  const override = entry.expect;
  if ("property" in expect) {
    if (override === undefined) return expect;
    const hint = "Remove `expect`, because this claim is about a property, not a number.";
    throw new ContentError(
      plan.locationOf("claims", index, "expect"),
      "This claim has no expected value to override.",
      hint,
    );
  }
  if (override === undefined) {
    throw new ContentError(
      plan.locationOf("claims", index, "claim"),
      `The claim "${entry.claim}" agrees with ${expect.formula} = ${expect.value}, which was computed for the handbook's numbers.`,
      "Add expect: {value: …, formula: …} with the closed form for your numbers.",
    );
  }
  const { value, formula, within } = override;
  if (expect.kind === "agrees") return { ...expect, value, formula, within: within ?? expect.within };
  return { ...expect, value, formula };
}
