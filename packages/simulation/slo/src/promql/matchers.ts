import type { Matcher, Selector } from "./expression.ts";
import { QueryError } from "./expression.ts";
import type { Labels } from "./time-series.ts";

const syntaxChars = /[$()*+./?[\\\]^{|}]/;

const posixClasses: Readonly<Record<string, string>> = {
  alnum: "a-zA-Z0-9",
  alpha: "a-zA-Z",
  digit: "0-9",
  lower: "a-z",
  space: "\\s",
  upper: "A-Z",
  word: "\\w",
};

/** Translates RE2 syntax to JavaScript: escaped punctuation, `(?P<name>`, and classes such as [[:digit:]]. */
function fromRe2(pattern: string): string {
  let isInClass = false;
  return pattern
    .replaceAll("(?P<", "(?<")
    .replaceAll(/\[:([a-z]+):\]/g, (match, name: string) => posixClasses[name] ?? match)
    .replaceAll(/\\(.)|[[\]]/gsu, (match, escaped: string | undefined) => {
      if (escaped === undefined) isInClass = match === "[";
      else if (!/[a-zA-Z0-9]/.test(escaped) && !syntaxChars.test(escaped) && !(escaped === "-" && isInClass))
        return escaped;
      return match;
    });
}

/** Prometheus anchors its regular expressions at both ends. */
export function compileAnchored(pattern: string): RegExp {
  const [, flags = "", rest = fromRe2(pattern)] = /^\(\?([is]+)\)(.*)$/s.exec(fromRe2(pattern)) ?? [];
  try {
    return new RegExp(`^(?:${rest})$`, flags.includes("i") ? "isu" : "su");
  } catch {
    throw new QueryError(`"${pattern}" isn't a supported regular expression. Remove any special groups.`);
  }
}

/** Compiles matchers into a test on labels. A missing label counts as an empty string. */
export function matcherOf(matchers: readonly Matcher[]): (labels: Labels) => boolean {
  const tests = matchers.map(({ label, operator, value }) => {
    const pattern = operator === "=~" || operator === "!~" ? compileAnchored(value) : undefined;
    const isPositive = operator === "=" || operator === "=~";
    return (labels: Labels) => {
      const actual = Object.hasOwn(labels, label) ? labels[label]! : "";
      return (pattern === undefined ? actual === value : pattern.test(actual)) === isPositive;
    };
  });
  return (labels) => tests.every((test) => test(labels));
}

/** Detects a selector that no series can match. */
export const isContradictory = ({ matchers }: Selector): boolean =>
  matchers.some(({ label, operator, value }) => {
    const onLabel = matchers.filter((other) => other.label === label);
    if (operator === "=") return !matcherOf(onLabel)({ [label]: value });
    const isRequired = onLabel.some((other) => other.operator === "=~" && other.value === value);
    return operator === "!~" && (isRequired || /^\^?(?:\.\*|\(\.\*\))\$?$/.test(value));
  });
