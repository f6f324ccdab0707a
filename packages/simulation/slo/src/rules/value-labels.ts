/**
 * Handles a label such as `value: "{{ $value }}"`. Prometheus identifies an alert by its expanded labels, so each new
 * value starts a new alert, and `for` starts over.
 */
import type { Span } from "../objectives/pages.ts";
import type { Column } from "../promql/time-series.ts";
import { absent } from "../promql/time-series.ts";
import type { AlertingRule } from "./rule.ts";

/** Matches `$value`, `.Value`, and a query's `| value`, but not `$labels.value`. */
const valueTemplate = /\{\{.*(?:\$value|(?<!\w)\.Value|\|\s*value)\b/s;

/** Matches a condition, as in `{{ if gt $value 0.9 }}high{{ end }}`. */
const condition = /\{\{-?\s*(?:else\s+)?if\b.*?\}\}/gs;

/** Whether a label prints the value. One that only compares it rarely changes, so it just gets a warning. */
export const printsValue = ({ labels }: AlertingRule): boolean =>
  Object.values(labels).some((template) => valueTemplate.test(template.replaceAll(condition, "")));

/** Returns the name of a label that can keep an alert pending. */
export const findValueLabel = ({ labels, wait }: AlertingRule): string | undefined =>
  wait === 0 ? undefined : Object.keys(labels).find((name) => valueTemplate.test(labels[name]!));

/**
 * Delays a firing until the value has been the same for all of `for`. A template may round the value, so the alert
 * could have fired sooner.
 *
 * @returns Undefined if the value never settles.
 */
export function waitForSteadyValue(
  { values }: Column,
  { from, to }: Span,
  { wait }: AlertingRule,
  step: number,
): Span | undefined {
  const waitSteps = Math.ceil(wait / step);
  let steadySince = from - waitSteps;
  for (let index = steadySince + 1; index <= to; index += 1) {
    if (values[index] === absent || !Object.is(values[index], values[index - 1])) steadySince = index;
    if (index - steadySince >= waitSteps) return { from: index, to };
  }
  return undefined;
}
