import type { Answer, DecisionInput, NumberFormat } from "@fieldbook/content/browser";
import { evaluate, placeholderPattern } from "@fieldbook/content/calculators";
import type { Values } from "@fieldbook/content/calculators";
import type { DecisionData } from "./decision-data.ts";
import { getInputKey } from "./entry-keys.ts";
import type { Entries } from "./entry-keys.ts";
import { formatPlain, formats } from "./format-number.ts";

/** Accepts "$1,200" and "80%". Rejects "1,2", which means different things in different countries. */
export function parseNumber(text: string): number {
  const digits = text.replaceAll(/^\$|%$|\s|,(?=\d{3}\b)/g, "");
  return /^(?:\d+\.?\d*|\.\d+)$/.test(digits) ? Number(digits) : Number.NaN;
}

/** Parses the reader's numbers. A blank or invalid one is NaN, so every answer that needs it is skipped. */
export function readInputs(
  { id, inputs }: Pick<DecisionData, "id" | "inputs">,
  entries: Entries,
): { readonly values: Values; readonly errors: ReadonlyMap<string, string> } {
  const values: Record<string, number> = {};
  const errors = new Map<string, string>();
  const findError = ({ ask, min, max, atLeast }: DecisionInput, value: number): string | undefined => {
    if (!(value >= min && value <= max))
      return `${ask}: enter a number from ${formatPlain(min)} to ${formatPlain(max)}.`;
    return value < (values[atLeast ?? ""] ?? min) ? "The high estimate is below the low one." : undefined;
  };
  for (const input of inputs) {
    const key = getInputKey(id, input);
    const text = (entries[key] ?? "").trim();
    const value = text === "" ? (input.value ?? Number.NaN) : parseNumber(text);
    const error = text === "" ? undefined : findError(input, value);
    if (error !== undefined) errors.set(key, error);
    values[input.name] = error === undefined ? value : Number.NaN;
  }
  return { values, errors };
}

/** Adds the derived values, replacing any that are already there. */
export function deriveValues(decision: DecisionData, given: Values): Values {
  const values = { ...given };
  for (const { name, is } of decision.let) values[name] = evaluate(is, values);
  return values;
}

/** Returns the reader's numbers, the simulated ones, and everything derived from them. */
export function calculateDecision(decision: DecisionData, entries: Entries): Values {
  const values = { ...readInputs(decision, entries).values };
  for (const [name, { value }] of Object.entries(decision.simulated)) values[name] = value;
  return deriveValues(decision, values);
}

/** Returns the first answer that has its numbers and whose condition is true. */
export const pickAnswer = (answers: readonly Answer[] | undefined, values: Values): Answer =>
  answers?.find(
    (answer) =>
      answer.needs.every((name) => Number.isFinite(values[name])) &&
      (answer.if === undefined || evaluate(answer.if, values) !== 0),
  ) ?? { say: "Needs your numbers", needs: [] };

/** Replaces placeholders. `wrap` gets each formatted number with its name. */
export const fillText = (text: string, values: Values, wrap: (number: string, name: string) => string): string =>
  text.replaceAll(placeholderPattern, (_, name: string, format: NumberFormat | undefined, percent: string) => {
    const value = values[name] ?? Number.NaN;
    const number = Number.isFinite(value) ? (format === undefined ? formatPlain : formats[format])(value) : "?";
    return wrap(number + percent, name);
  });

export const fillPlain = (text: string, values: Values): string => fillText(text, values, (number) => number);
