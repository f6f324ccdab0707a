/**
 * The runs behind briefs and decisions. A claim's two sides come from its evidence. Runs with other parameters are
 * stored next to that evidence, and the build only simulates one that's missing, such as an edition's.
 */
import type { Book } from "@fieldbook/content";
import { evidenceDir } from "@fieldbook/book/dir";
import { ContentError } from "@fieldbook/content";
import type { RunSpec } from "@fieldbook/content/browser";
import type { Values } from "@fieldbook/content/calculators";
import { completeValues, fitParameters, ParameterError, writeValue } from "@fieldbook/lab";
import type { AnyValues, Claim, Evidence } from "@fieldbook/lab";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

export interface RunSource {
  /** The chapters whose decisions can be linked to. */
  readonly parts?: Book["parts"];
  readonly claims: ReadonlyMap<string, Claim>;
  readonly evidence: ReadonlyMap<string, Evidence>;
}

/** Mean metrics. `violated` is the percentage of runs that violate the claim's property. */
type Means = Readonly<Record<string, number>>;

export interface PlannedRun {
  readonly claim: Claim;
  readonly side: RunSpec["side"];
  readonly values: AnyValues;
  readonly seeds: number;
  /** The command that repeats the runs. */
  readonly command: string;
  /** The result, if the claim's evidence has it. */
  readonly proved: Means | undefined;
  /** The command and the digests of the claim's traces, so a stored run expires when the simulation changes. */
  readonly key: string;
}

export const storedRunsFile = join(evidenceDir, "_runs.json");

export const readStoredRuns = (): Readonly<Record<string, Means>> =>
  existsSync(storedRunsFile) ? (JSON.parse(readFileSync(storedRunsFile, "utf8")) as Record<string, Means>) : {};

/** A run has as many seeds as its claim, unless the claim is slow. */
const slowClaim = { events: 300_000, seeds: 30 };

function fitValues(claim: Claim, { side, parameters, location }: RunSpec): AnyValues {
  const hint = "Fix the run's parameters.";
  try {
    const base = completeValues(claim, side === "claim" ? claim : claim.control);
    const values: AnyValues = fitParameters(claim.experiment.parameters, { ...base, ...parameters });
    const problem = claim.experiment.validate(values);
    if (problem !== undefined) throw new ContentError(location, problem, hint);
    return values;
  } catch (error) {
    throw error instanceof ParameterError ? new ContentError(location, error.message, hint) : error;
  }
}

function readMeans({ metrics, violated, runs }: Evidence["sides"]["claim"]): Means {
  const means = Object.fromEntries(Object.entries(metrics).map(([name, { mean }]) => [name, mean]));
  return violated === undefined ? means : { ...means, violated: (100 * violated) / runs };
}

/** @throws ContentError if the experiment rejects the parameters */
export function planRun(spec: RunSpec, source: RunSource): PlannedRun {
  const claim = source.claims.get(spec.claim)!;
  const values = fitValues(claim, spec);
  const sides = Object.values(source.evidence.get(claim.id)?.sides ?? {});
  const same = sides.find(({ parameters }) => Object.keys(values).every((name) => parameters[name] === values[name]));
  const isSlow = (sides[0]?.events ?? Infinity) > slowClaim.events;
  const seeds = same?.runs ?? Math.min(claim.expect.seeds, isSlow ? slowClaim.seeds : Infinity);
  const flags = Object.entries(values)
    .filter(([name, value]) => value !== claim.experiment.parameters[name]?.default)
    .map(([name, value]) => ` -p ${name}=${writeValue(value)}`);
  const command = `fieldbook run ${claim.experiment.id}${flags.join("")} -r ${seeds}`;
  const key = [command, ...sides.map(({ digest }) => digest)].join(" @");
  return { claim, side: spec.side, values, seeds, command, proved: same && readMeans(same), key };
}

export function simulateRun({ claim, values, seeds }: PlannedRun): Means {
  const property = "property" in claim.expect ? claim.expect.property : undefined;
  const samples = Array.from({ length: seeds }, (_, index) => {
    const { metrics, verdicts } = claim.experiment.run(values, index + 1, property === undefined ? [] : [property]);
    return property === undefined
      ? metrics
      : { ...metrics, violated: verdicts[property]?.verdict === "violated" ? 100 : 0 };
  });
  const byName = Map.groupBy(
    samples.flatMap((sample) => Object.entries(sample)),
    ([name]) => name,
  );
  return Object.fromEntries(
    [...byName].map(([name, all]) => {
      const mean = all.reduce((sum, [, value]) => sum + value, 0) / all.length;
      return [name, Number(mean.toPrecision(6))];
    }),
  );
}

let results: Map<string, Means> | undefined;

export function getMeans(run: PlannedRun): Means {
  if (run.proved !== undefined) return run.proved;
  results ??= new Map(Object.entries(readStoredRuns()));
  const means = results.get(run.key) ?? simulateRun(run);
  results.set(run.key, means);
  return means;
}

export const getNumericParameters = ({ values }: PlannedRun): Values =>
  Object.fromEntries(Object.entries(values).filter((entry): entry is [string, number] => typeof entry[1] === "number"));
