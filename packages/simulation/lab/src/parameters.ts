import { UserError } from "@fieldbook/kernel";
import { unitSuffix } from "./metric-text.ts";

/**
 * Typed experiment parameters, each with a unit, range, and default. One declaration drives the page control, the
 * `--param` flag, the URL query (`?nodes=3`), and their error messages.
 */

/** An integer or decimal from `min` to `max`, inclusive. */
export interface NumberParameter {
  readonly kind: "integer" | "number";
  readonly label: string;
  /** The unit, such as "ms", "%", or "requests/s". Empty for a count. */
  readonly unit: string;
  readonly min: number;
  readonly max: number;
  /** The slider step, which doesn't constrain the value. Default: 1. */
  readonly step?: number;
  readonly default: number;
  /** A label for 0 if it has a special meaning, such as "never". */
  readonly zero?: string;
  /** One sentence of help text. */
  readonly help: string;
}

/** On or off. */
export interface FlagParameter {
  readonly kind: "flag";
  readonly label: string;
  readonly default: boolean;
  readonly help: string;
}

/** One of a few named options. */
export interface ChoiceParameter<Option extends string = string> {
  readonly kind: "choice";
  readonly label: string;
  readonly options: readonly { readonly value: Option; readonly label: string }[];
  readonly default: NoInfer<Option>;
  readonly help: string;
}

/** Defines a boolean parameter. */
export const flag = (label: string, value: boolean, help: string): FlagParameter => ({
  kind: "flag",
  label,
  default: value,
  help,
});

/** Defines an enum parameter from a map of values to labels. */
export const choice = <Option extends string>(
  label: string,
  options: Readonly<Record<Option, string>>,
  value: NoInfer<Option>,
  help: string,
): ChoiceParameter<Option> => ({
  kind: "choice",
  label,
  options: Object.entries<string>(options).map(([option, name]) => ({ value: option as Option, label: name })),
  default: value,
  help,
});

type NumberRange = Pick<NumberParameter, "default" | "min" | "max"> &
  Partial<Pick<NumberParameter, "unit" | "step" | "zero">>;

/** Defines an integer parameter. */
export const integer = (label: string, range: NumberRange, help: string): NumberParameter => ({
  kind: "integer",
  label,
  unit: "",
  ...range,
  help,
});

/** Defines a decimal parameter. */
export const decimal = (label: string, range: NumberRange, help: string): NumberParameter => ({
  ...integer(label, range, help),
  kind: "number",
});

export type Parameter = NumberParameter | FlagParameter | ChoiceParameter;
export type ParameterSpecs = Readonly<Record<string, Parameter>>;
export type ParameterValue = number | boolean | string;

/** The typed values for a set of parameter specs. */
export type ValuesOf<Specs extends ParameterSpecs> = {
  readonly [Name in keyof Specs]: Specs[Name] extends NumberParameter
    ? number
    : Specs[Name] extends FlagParameter
      ? boolean
      : Specs[Name] extends ChoiceParameter<infer Option>
        ? Option
        : never;
};

/** Untyped values, as they come from URLs and command lines. */
export type AnyValues = Readonly<Record<string, ParameterValue>>;

/** Thrown for an invalid value. The message gives the parameter, the expected range, and the actual value. */
export class ParameterError extends UserError {
  override readonly name = "ParameterError";
  readonly parameter: string;
  constructor(parameter: string, message: string) {
    super(message);
    this.parameter = parameter;
  }
}

/** Describes the valid values for help and errors, such as "an integer from 1 to 7". */
export function describeRange(spec: Parameter): string {
  if (spec.kind === "flag") return "on or off";
  if (spec.kind === "choice") return `one of ${spec.options.map((option) => option.value).join(", ")}`;
  const unit = unitSuffix(spec.unit);
  const noun = spec.kind === "integer" ? "an integer" : "a number";
  return `${noun} from ${spec.min} to ${spec.max}${unit}`;
}

const decimalPattern = /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i;

function parseNumber(name: string, spec: NumberParameter, raw: ParameterValue): number {
  const text = typeof raw === "string" ? raw.trim() : raw;
  const value = typeof text === "string" && decimalPattern.test(text) ? Number(text) : text;
  const reject = (actual: string): ParameterError =>
    new ParameterError(name, `Parameter "${name}" takes ${describeRange(spec)}; got ${actual}.`);
  if (typeof value !== "number" || !Number.isFinite(value))
    throw reject(typeof raw === "string" ? JSON.stringify(raw) : String(raw));
  if (spec.kind === "integer" && !Number.isInteger(value)) throw reject(String(raw));
  if (value < spec.min || value > spec.max) throw reject(String(raw));
  return value;
}

const flagWords: Readonly<Record<string, boolean>> = { on: true, true: true, off: false, false: false };

function parseParameter(name: string, spec: Parameter, raw: ParameterValue): ParameterValue {
  if (spec.kind === "flag") {
    const value = typeof raw === "string" ? flagWords[raw.trim().toLowerCase()] : raw;
    if (typeof value === "boolean") return value;
  } else if (spec.kind === "choice") {
    if (spec.options.some((option) => option.value === raw)) return raw;
  } else {
    return parseNumber(name, spec, raw);
  }
  throw new ParameterError(name, `Parameter "${name}" takes ${describeRange(spec)}; got ${JSON.stringify(raw)}.`);
}

/**
 * Parses values from a URL or command line and fills in defaults.
 *
 * @throws ParameterError for an unknown name, a wrong type, or an out-of-range value.
 */
export function fitParameters<Specs extends ParameterSpecs>(
  specs: Specs,
  rawValues: Readonly<Record<string, ParameterValue>>,
): ValuesOf<Specs> {
  for (const name of Object.keys(rawValues)) {
    if (!Object.hasOwn(specs, name)) {
      const names = Object.keys(specs).join(", ");
      throw new ParameterError(name, `Unknown parameter "${name}". This experiment's parameters: ${names}.`);
    }
  }
  const values: Record<string, ParameterValue> = {};
  for (const [name, spec] of Object.entries(specs)) {
    const raw = Object.hasOwn(rawValues, name) ? rawValues[name] : undefined;
    values[name] = raw === undefined ? spec.default : parseParameter(name, spec, raw);
  }
  return values as ValuesOf<Specs>;
}

/** Serializes a value for a URL or command line. `fitParameters` parses it. */
export function writeValue(value: ParameterValue): string {
  return typeof value === "boolean" ? (value ? "on" : "off") : String(value);
}
