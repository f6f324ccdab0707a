import { unitSuffix } from "./metric-text.ts";
import type { AnyValues, Parameter, ParameterSpecs, ParameterValue } from "./parameters.ts";
import { writeValue } from "./parameters.ts";

/** The parameters that one side of a claim covers, as plain data for embedding in a page. */
export interface ClaimScope {
  /** All parameters, defaults included. */
  readonly values: AnyValues;
  /** Parameters that can have any value. */
  readonly whatever: readonly string[];
}

/**
 * Explains why a run is outside the scope of a claim's side, or returns undefined if it's in scope. The page checks
 * this before offering to post a run, and the server checks it again.
 */
export function departure(
  specs: ParameterSpecs,
  { values, whatever: freeParameters }: ClaimScope,
  run: AnyValues,
): string | undefined {
  const name = Object.keys(values).find(
    (candidate) => run[candidate] !== values[candidate] && !freeParameters.includes(candidate),
  );
  if (name === undefined) return undefined;
  const spec = specs[name]!;
  const [claimed, actual] = [values[name]!, run[name]!].map((value) => valueText(spec, value));
  return `The claim is about “${spec.label}” at ${claimed!}, and this run has ${actual!}, so it doesn't contradict the claim.`;
}

/** Formats a parameter value with its unit. */
export function valueText(spec: Parameter, value: ParameterValue): string {
  if (spec.kind === "choice") return spec.options.find((option) => option.value === value)?.label ?? String(value);
  if (value === 0 && "zero" in spec && spec.zero !== undefined) return spec.zero;
  return writeValue(value) + ("unit" in spec ? unitSuffix(spec.unit) : "");
}
