import type { ClaimView } from "@fieldbook/content/browser";
import { completeValues } from "@fieldbook/lab";
import type {
  AnyValues,
  Claim,
  ClaimFigure,
  ClaimSide,
  Evidence,
  Expectation,
  MetricSpec,
  ParameterSpecs,
} from "@fieldbook/lab";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { completeView } from "./claim-view.ts";
import type { FullView } from "./claim-view.ts";
import { readSideEvidence } from "./measure-sides.ts";
import type { Pair, SideResult } from "./measure-sides.ts";

/** A claim's subject: either a property, or a metric and its expected value. */
export type Subject =
  | { readonly kind: "property"; readonly name: string; readonly description: string }
  | {
      readonly kind: "metric";
      readonly name: string;
      readonly spec: MetricSpec;
      readonly value: number;
      readonly formula: string;
    };

/** The claim data embedded in the page, so it's available before any experiment code loads. */
export interface ClaimData {
  readonly id: string;
  /** The experiment ID. */
  readonly experiment: string;
  readonly parameters: ParameterSpecs;
  /** All parameter values for each side. */
  readonly sides: { readonly claim: AnyValues; readonly control: AnyValues };
  /** The label for each side's line when it's shown for comparison. */
  readonly names: { readonly claim: string; readonly control: string };
  readonly view: FullView;
  /** Each side's results in the evidence. */
  readonly results?: Pair<SideResult>;
  readonly figure?: ClaimFigure;
  /** The axis maximum in the claim's default run. Other runs use the same scale if they fit. */
  readonly minAxisMax?: number;
  /** Whether the figure shows means rather than single runs or counts. */
  readonly isAveraged: boolean;
  readonly knobs: readonly string[];
  readonly subject: Subject;
  /** Each side's expectation. */
  readonly expects: { readonly claim: Expectation["kind"]; readonly control: Expectation["kind"] };
  /** Parameters that each side's sentence doesn't constrain. */
  readonly unconstrained: { readonly claim: readonly string[]; readonly control: readonly string[] };
  /** All of the experiment's metrics. */
  readonly metrics: Readonly<Record<string, MetricSpec>>;
  /** The number of runs behind each row when the reader changes something. */
  readonly seeds: number;
  /** The initial seed for both sides. */
  readonly seed: number;
}

export type Side = keyof ClaimData["sides"];

/** The seed limit in the browser. It doesn't apply to the claim's proof. */
const maxBrowserSeeds = 2_000;

/** @param evidence The claim's evidence from this engine, if any, which supplies a good seed to show. */
export function buildClaimData(claim: Claim, evidence: Evidence | undefined, chosen?: ClaimView): ClaimData {
  const { id, experiment, control, knobs, expect, figure } = claim;
  const view = completeView(claim, chosen);
  const isOneRun = figure === undefined || !("runs" in figure || figure.kind === "sweep" || figure.kind === "bars");
  return {
    id,
    experiment: experiment.id,
    parameters: experiment.parameters,
    sides: { claim: completeValues(claim, claim), control: completeValues(claim, control) },
    names: { claim: getName(claim, uiText.theClaim), control: getName(control, uiText.theControl) },
    view,
    results: evidence && [readSideEvidence(evidence.sides.claim), readSideEvidence(evidence.sides.control)],
    figure,
    isAveraged: (figure?.kind === "sweep" || figure?.kind === "bars") && (figure.runs ?? 1) > 1,
    knobs,
    subject: getSubject(claim, expect),
    expects: { claim: expect.kind, control: control.expect.kind },
    unconstrained: { claim: claim.whatever ?? [], control: control.whatever ?? [] },
    metrics: experiment.metrics,
    seeds: Math.min(expect.seeds, maxBrowserSeeds),
    // Multi-run figures start at seed 1, as the evidence does.
    seed: evidence === undefined || !isOneRun ? 1 : chooseSideToShow(evidence).shownSeed,
  };
}

const getName = ({ inFigure, label }: ClaimSide, fallback: string): string => inFigure ?? label ?? fallback;

/**
 * Picks the side whose seed to show. If a side is violated only sometimes, its first failing seed shows the difference.
 */
const chooseSideToShow = ({ sides: { claim, control } }: Evidence): Evidence["sides"]["claim"] =>
  claim.expect.kind !== "violated" && control.expect.kind === "violated" ? control : claim;

function getSubject({ experiment }: Claim, expect: Expectation): Subject {
  if ("property" in expect) {
    return {
      kind: "property",
      name: expect.property,
      description: experiment.properties[expect.property]!.description,
    };
  }
  const { metric, value, formula } = expect;
  return { kind: "metric", name: metric, spec: experiment.metrics[metric]!, value, formula };
}

/** Returns the claim's property, which the figure highlights. */
export const getPropertyName = ({ subject }: ClaimData): string | undefined =>
  subject.kind === "property" ? subject.name : undefined;
