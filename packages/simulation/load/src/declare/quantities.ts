import type { Microseconds } from "@fieldbook/kernel";
import { microsecondsPerUnit } from "@fieldbook/kernel/internal";
import type { NamedKind, Reader } from "./parse-context.ts";
import { describeNode, joinWords } from "./parse-context.ts";
import type { ParseResult } from "./numerals.ts";
import { numeral, readNumber, splitUnit, invalid } from "./numerals.ts";
import type { ScalarNode } from "./yaml-tree.ts";

interface ScalarOptions<Value> {
  readonly expects: string;
  /** The value's TypeScript type. */
  readonly valueType: "number" | "boolean" | "string";
  /** Parses the value from a string. */
  readonly interpret: (text: string) => ParseResult<Value>;
  /** Checks the value's range, whether it came from YAML or TypeScript. `text` is the value as written. */
  readonly limit?: (value: Value, text: string) => ParseResult<Value>;
}

/** Creates a reader for a single value, given either as text or as a TypeScript value. */
function scalar<Value>({ expects, valueType, interpret, limit }: ScalarOptions<Value>): Reader<Value> {
  const parseScalar = ({ text, rawValue }: ScalarNode): ParseResult<Value> => {
    if (rawValue === undefined || typeof rawValue === "string") return interpret(text);
    if (typeof rawValue === valueType && !Number.isNaN(rawValue)) return { value: rawValue as Value };
    return invalid(`${text} isn't a ${valueType}; expected ${expects}.`, "Use a value of that type.");
  };
  return {
    expects,
    read(node, path, context) {
      context.recordPosition(path, node.at);
      if (node.kind !== "scalar") {
        return context.reject(node.at, path, `Expected ${expects}; got ${describeNode(node)}.`, "Use one value.");
      }
      const parsed = parseScalar(node);
      const result = "value" in parsed && limit !== undefined ? limit(parsed.value, node.text) : parsed;
      if ("value" in result) return result.value;
      return context.reject(node.at, path, result.message, result.hint);
    },
  };
}

/** Reads a unitless number from `min` to `max`, inclusive. */
export function number(min: number, max: number): Reader<number> {
  const expects = `a number from ${min} to ${max}`;
  return scalar<number>({
    expects,
    valueType: "number",
    interpret: (text) => readNumber(text),
    limit: (value, text) =>
      value >= min && value <= max
        ? { value }
        : invalid(`${text} is out of range; expected ${expects}.`, "Use a number within the range."),
  });
}

/** Reads an integer from `min` to `max`, inclusive. */
export function count(min: number, max = 1_000_000): Reader<number> {
  const expects = `an integer from ${min} to ${max}`;
  return scalar<number>({
    expects,
    valueType: "number",
    interpret: (text) => readNumber(text),
    limit: (value, text) => {
      if (!Number.isInteger(value)) {
        return invalid(`${text} isn't an integer; expected ${expects}.`, `Use ${Math.max(min, Math.round(value))}.`);
      }
      if (value >= min && value <= max) return { value };
      return invalid(`${text} is out of range; expected ${expects}.`, "Use a number within the range.");
    },
  });
}

/** Common alternative spellings of the units. */
const unitAliases: ReadonlyMap<string, string> = new Map(
  Object.entries({
    min: ["m", "mins", "minute", "minutes"],
    s: ["S", "sec", "secs", "second", "seconds"],
    ms: ["MS", "msec", "millis", "millisecond", "milliseconds"],
    us: ["μs", "usec", "micros", "microsecond", "microseconds"],
    h: ["H", "hr", "hrs", "hour", "hours"],
    d: ["D", "day", "days"],
  }).flatMap(([unit, aliases]) => aliases.map((alias) => [alias, unit] as const)),
);

/** Ten years. Integer microseconds are exact up to here. */
const maxDuration = 3_650 * 86_400_000_000;

function readDuration(text: string): ParseResult<Microseconds> {
  const [digits, unit] = splitUnit(text);
  const parsed = readNumber(digits, text.slice(digits.length));
  if (!("value" in parsed)) {
    return numeral.test(digits) || unit !== "" || /^[+-]?[\d.]/.test(text)
      ? parsed
      : invalid(`"${text}" isn't a duration.`, "Use a number and a unit: 250 ms, 1.5 s, 30 min, 8 h, 90 d.");
  }
  if (unit === "" && parsed.value === 0) return parsed;
  if (unit === "") return invalid(`"${text}" has no unit.`, `Use ${digits} ms, ${digits} s, or ${digits} min.`);
  const factor = microsecondsPerUnit.get(unit);
  if (factor === undefined) {
    const suggestion = unitAliases.get(unit);
    const hint = suggestion === undefined ? "The units are us, ms, s, min, h, and d." : `Use ${digits} ${suggestion}.`;
    return invalid(`"${unit}" isn't a valid time unit.`, hint);
  }
  return toIntegerMicroseconds(text, parsed.value * factor);
}

function toIntegerMicroseconds(text: string, value: number): ParseResult<Microseconds> {
  const rounded = Math.round(value);
  // This tolerance covers binary rounding in decimals such as 1.1 s.
  if (Math.abs(value - rounded) <= 1e-6 * Math.max(1, Math.abs(value) / 1e9)) return { value: rounded };
  return invalid(`"${text}" is more precise than a microsecond.`, "Round it to a microsecond.");
}

/** Reads a duration with a unit, as at least `min` integer microseconds. */
export function duration(min: 0 | 1 = 0): Reader<Microseconds> {
  const expects = min === 0 ? "a duration such as 250 ms" : "a positive duration such as 250 ms";
  return scalar<Microseconds>({
    expects,
    valueType: "number",
    interpret: readDuration,
    limit: (value, text) => {
      if (!Number.isInteger(value)) return invalid(`${text} isn't a whole number of microseconds.`, "Round it.");
      if (value < 0) return invalid(`"${text}" is negative.`, `Use ${text.slice(1)}.`);
      if (value < min) return invalid(`"${text}" is zero; expected ${expects}.`, "Use a positive duration.");
      return value <= maxDuration ? { value } : invalid(`"${text}" is longer than ten years.`, "Use at most 3650 d.");
    },
  });
}

const secondsPerUnit: Readonly<Record<string, number>> = { s: 1, min: 60, h: 3_600, d: 86_400 };

/** Reads a rate such as 40/s, 2400/min, or 5000/h, as a per-second value. It must be positive unless `allowZero` is set. */
export function rate(allowZero = false): Reader<number> {
  const expects = allowZero ? "a rate such as 40/s" : "a positive rate such as 40/s";
  const interpret = (text: string): ParseResult<number> => {
    const [digits, unit] = splitUnit(text);
    const parsed = readNumber(digits, text.slice(digits.length));
    if (!("value" in parsed)) return parsed;
    if (unit === "") return invalid(`"${text}" has no unit; expected ${expects}.`, `Use ${digits}/s.`);
    const seconds = secondsPerUnit[unit.replace(/^(\/|per)\s*/, "")];
    if (seconds !== undefined && /^(\/|per )/.test(unit)) return { value: parsed.value / seconds };
    return invalid(
      `"${unit}" isn't a valid rate unit; expected ${expects}.`,
      `Use ${digits}/s, ${digits}/min, ${digits}/h, or ${digits}/d.`,
    );
  };
  return scalar<number>({
    expects,
    valueType: "number",
    interpret,
    limit: (value, text) => {
      if (value < 0) return invalid(`"${text}" is negative.`, `Use ${text.slice(1)}.`);
      if (value === 0 && !allowZero) return invalid(`"${text}" is zero; expected ${expects}.`, "Use a positive rate.");
      return value <= 1e9 ? { value } : invalid(`"${text}" is above one billion per second.`, "Use a smaller rate.");
    },
  });
}

/** Reads a fraction from 0 to 1, written as 2% or 0.02. */
export function fraction(lowerBound: "from 0" | "above 0" = "from 0"): Reader<number> {
  const expects = lowerBound === "from 0" ? "a percentage from 0% to 100%" : "a percentage above 0%, up to 100%";
  const interpret = (text: string): ParseResult<number> => {
    const [digits, unit] = splitUnit(text);
    const parsed = readNumber(digits, text.slice(digits.length));
    if (!("value" in parsed) || unit === "") return parsed;
    if (unit === "%") return { value: parsePercentDigits(digits) };
    return invalid(`"${unit}" isn't a valid unit for a percentage.`, `Use ${digits}%.`);
  };
  return scalar<number>({
    expects,
    valueType: "number",
    interpret,
    limit: (value, text) => {
      if (value < 0) return invalid(`${text} is negative; expected ${expects}.`, "Use 0% or more.");
      if (value === 0 && lowerBound === "above 0") {
        return invalid(`${text} is zero; expected ${expects}.`, "Use more than 0%.");
      }
      if (value <= 1) return { value };
      const isPercent = !text.includes("%") && value <= 100;
      const hint = isPercent ? `Use ${text}% for a percentage, or a number up to 1.` : "Use at most 100%.";
      return invalid(`${text} is more than 100%; expected ${expects}.`, hint);
    },
  });
}

/** Converts 99.9 to exactly the same number as 0.999. Dividing by 100 can be off by one bit. */
const parsePercentDigits = (digits: string): number => Number(`${digits}e-2`);

/** A boolean, in any spelling that YAML 1.2's core schema allows. */
export const boolean: Reader<boolean> = scalar<boolean>({
  expects: "true or false",
  valueType: "boolean",
  interpret: (text) => {
    if (/^(true|True|TRUE)$/.test(text)) return { value: true };
    if (/^(false|False|FALSE)$/.test(text)) return { value: false };
    const suggestion = /^(yes|on|y|true)$/i.test(text)
      ? "true"
      : /^(no|off|n|false)$/i.test(text)
        ? "false"
        : undefined;
    const hint = suggestion === undefined ? "Use true or false." : `Use ${suggestion}.`;
    return invalid(`"${text}" isn't true or false.`, hint);
  },
});

const verbatim = <Value>(text: string): ParseResult<Value> => ({ value: text as Value });

/** Reads a nonempty string. */
export const text = (maxLength: number): Reader<string> =>
  scalar<string>({
    expects: "a string",
    valueType: "string",
    interpret: verbatim,
    limit: (value) => {
      if (value === "") return invalid("The string is empty.", "Add a value, or remove the key.");
      if (value.length <= maxLength) return { value };
      return invalid(`The string has ${value.length} characters; the limit is ${maxLength}.`, "Shorten it.");
    },
  });

/** Reads one of a fixed set of keywords. */
export const keyword = <const Word extends string>(words: readonly Word[]): Reader<Word> =>
  scalar<Word>({
    expects: words.join(" or "),
    valueType: "string",
    interpret: verbatim,
    limit: (value) =>
      words.includes(value) ? { value } : invalid(`"${value}" isn't a valid value here.`, `Use ${words.join(" or ")}.`),
  });

/** Reads the name of something that the file declares. */
export function referenceTo(...kinds: readonly NamedKind[]): Reader<string> {
  const expects = `the name of a ${joinWords(kinds)}`;
  return {
    expects,
    read(node, path, context) {
      context.recordPosition(path, node.at);
      if (node.kind !== "scalar") {
        return context.reject(node.at, path, `Expected ${expects}; got ${describeNode(node)}.`, "Use one name.");
      }
      return context.isDeclared(node.text, kinds, node.at, path) ? node.text : undefined;
    },
  };
}
