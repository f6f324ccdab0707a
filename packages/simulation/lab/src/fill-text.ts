import { valueText } from "./claim-scope.ts";
import type { MetricSpec } from "./experiment.ts";
import { metricText } from "./metric-text.ts";
import type { AnyValues, ParameterSpecs } from "./parameters.ts";

/**
 * A placeholder: `{goodput}`, `{goodput:0}` for a number of decimal places, `{goodput:unit}` to include the unit, or
 * `{lost:0 call was|calls were}` for singular and plural forms.
 */
const placeholder = /\{(?<name>[A-Za-z]\w*)(?::(?<form>\d|unit))?(?<words> (?<one>[^{}|]+)\|(?<many>[^{}|]+))?\}/g;

/** The values for placeholders. A metric takes precedence over a parameter with the same name. */
export interface PlaceholderValues {
  readonly parameters: ParameterSpecs;
  readonly values: AnyValues;
  readonly metrics?: Readonly<Record<string, MetricSpec>>;
  readonly measured?: Readonly<Record<string, number>>;
  readonly counts?: Readonly<Record<"violations" | "runs", number>> | undefined;
}

/** A text segment. Filled-in values can be shown in bold. */
export interface TextPiece {
  readonly text: string;
  readonly isFigure: boolean;
}

/** Returns a template's placeholder names, and whether it has an unmatched brace. */
export function findPlaceholders(text: string): { readonly names: readonly string[]; readonly stray: boolean } {
  const names = [...text.matchAll(placeholder)].map(({ groups }) => groups!["name"]!);
  return { names, stray: /[{}]/.test(text.replaceAll(placeholder, "")) };
}

/** Fills in a template and returns its segments. Unmeasured values become a dash. */
export function fillText(text: string, context: PlaceholderValues): readonly TextPiece[] {
  const pieces: TextPiece[] = [];
  let from = 0;
  for (const { index, 0: match, groups } of text.matchAll(placeholder)) {
    pieces.push({ text: text.slice(from, index), isFigure: false });
    const number = formatPlaceholder(groups!["name"]!, groups!["form"], context);
    pieces.push({ text: number, isFigure: true });
    if (groups!["words"] !== undefined) {
      pieces.push({ text: ` ${groups![number === "1" ? "one" : "many"]!}`, isFigure: false });
    }
    from = index + match.length;
  }
  pieces.push({ text: text.slice(from), isFigure: false });
  return pieces.filter((piece) => piece.text !== "");
}

/** Fills in a template and returns plain text. */
export const filledText = (text: string, context: PlaceholderValues): string =>
  fillText(text, context)
    .map((piece) => piece.text)
    .join("");

function formatPlaceholder(name: string, form: string | undefined, context: PlaceholderValues): string {
  const { parameters, values, metrics = {}, measured = {}, counts } = context;
  // Until runs have been counted, the name refers to a parameter.
  const isCount = name === "violations" || name === "runs";
  if (isCount && counts !== undefined) return groupDigits(String(counts[name]));
  if (isCount && parameters[name] === undefined) return "–";
  const metric = metrics[name];
  if (metric !== undefined) {
    const measurement = measured[name];
    if (measurement === undefined) return "–";
    if (form === "unit") return groupDigits(metricText(measurement, metric));
    const digits = form === undefined ? metric.digits : Number(form);
    // "0 of 80", not "0.0 of 80"; and −0 is 0.
    const text = metricText(measurement, { unit: metric.unit === "%" ? "%" : "", digits }).replace("%", "");
    return groupDigits(form === undefined ? text.replace(/^-?(\d+)\.0+$/, "$1") : text);
  }
  const spec = parameters[name]!;
  const value = values[name]!;
  if (typeof value !== "number") return valueText(spec, value);
  return groupDigits(form === "unit" ? valueText(spec, value) : String(value));
}

/** Adds thousands separators to the integer part: 20000 → "20,000". */
const groupDigits = (text: string): string =>
  text.replace(/^-?\d+/, (integer) => integer.replaceAll(/\B(?=(\d{3})+$)/g, ","));
