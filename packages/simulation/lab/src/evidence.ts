import type { Tally } from "./campaign.ts";
import type { Claim, ClaimSide, Expectation } from "./claim.ts";
import { controlProblem } from "./claim.ts";
import type { ExpectationResult } from "./judge.ts";
import { fitParameters } from "./parameters.ts";
import type { AnyValues } from "./parameters.ts";
import type { Interval, Moments } from "./statistics.ts";
import { meanInterval, minRunsForInterval } from "./statistics.ts";

/** Identifies the code behind a run: a readable version, and a digest of all sources that can affect the result. */
export interface EngineIdentity {
  readonly version: string;
  /** 12 hexadecimal digits. */
  readonly digest: string;
}

/** A metric over the runs of a campaign. */
export interface MetricEvidence {
  readonly mean: number;
  /** The mean's 99% confidence interval. Omitted if there are too few samples. */
  readonly interval?: Interval;
  /** The number of runs that measured it. */
  readonly runs: number;
}

/** The campaign results for one side of a claim. */
export interface SideEvidence {
  /** All parameters, defaults included. */
  readonly parameters: AnyValues;
  readonly expect: Expectation;
  readonly met: boolean;
  readonly message: string;
  readonly interval: Interval;
  /** The number of runs that violate the property. Absent if the expectation is about a metric. */
  readonly violated?: number;
  /** All measured metrics, which the text can quote. */
  readonly metrics: Readonly<Record<string, MetricEvidence>>;
  /** The seed shown in the figure. */
  readonly shownSeed: number;
  readonly runs: number;
  readonly events: number;
  /** A checksum of the seeds and trace hashes, as 8 hex digits. */
  readonly digest: string;
}

export interface Evidence {
  readonly claim: string;
  readonly description: string;
  readonly engine: EngineIdentity;
  /** The verification date, as YYYY-MM-DD. */
  readonly date: string;
  readonly sides: { readonly claim: SideEvidence; readonly control: SideEvidence };
}

/** The side's parameters with all defaults filled in. */
export const completeValues = (claim: Claim, side: ClaimSide): AnyValues =>
  fitParameters(claim.experiment.parameters, side.parameters);

export function sideEvidence(claim: Claim, side: ClaimSide, tally: Tally, checked: ExpectationResult): SideEvidence {
  const { expect } = side;
  const violated = "property" in expect ? tally.properties[expect.property]?.violated : undefined;
  const metrics = Object.entries(tally.metrics).map(([name, moments]) => [name, toMetricEvidence(moments)] as const);
  return {
    parameters: completeValues(claim, side),
    expect,
    met: checked.met,
    message: checked.message,
    interval: checked.interval,
    ...(violated === undefined ? {} : { violated }),
    metrics: Object.fromEntries(metrics),
    shownSeed: checked.shownSeed,
    runs: tally.runs,
    events: tally.events,
    digest: tally.digest.toString(16).padStart(8, "0"),
  };
}

function toMetricEvidence(moments: Moments): MetricEvidence {
  const interval = moments.count < minRunsForInterval ? {} : { interval: meanInterval(moments) };
  return { mean: moments.mean, ...interval, runs: moments.count };
}

/** Whether both sides met their expectations, and those expectations are opposites. */
export function isProved({ sides: { claim: claimSide, control } }: Evidence): boolean {
  return claimSide.met && control.met && controlProblem(claimSide.expect, control.expect) === undefined;
}

/**
 * Whether evidence matches the claim's current statement, parameters, expectations, and engine digest. Stale evidence
 * must not be shown as verified.
 */
export function isCurrent(evidence: Evidence, claim: Claim, engine: EngineIdentity): boolean {
  const matches = (side: ClaimSide, stored: SideEvidence): boolean =>
    canonicalize(stored.parameters) === canonicalize(completeValues(claim, side)) &&
    canonicalize(stored.expect) === canonicalize(side.expect);
  return (
    evidence.claim === claim.id &&
    evidence.description === claim.description &&
    evidence.engine.digest === engine.digest &&
    matches(claim, evidence.sides.claim) &&
    matches(claim.control, evidence.sides.control)
  );
}

function canonicalize(data: object): string {
  return JSON.stringify(Object.entries(data).toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
