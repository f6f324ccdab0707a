import { parseCompoundDuration } from "./compound-duration.ts";
import { QueryError } from "./expression.ts";

export interface Token {
  readonly kind: "duration" | "number" | "name" | "string" | "symbol" | "end";
  readonly text: string;
  readonly from: number;
}

const patterns = [
  ["skip", /(?:\s+|#[^\n]*)+/y],
  ["duration", /(?:\d+(?:ms|[smhdwy]))+(?![a-zA-Z0-9_])/y],
  ["number", /0x[0-9a-f]+|(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?/iy],
  ["name", /(?:[a-zA-Z_]|:(?=[a-zA-Z_]))[a-zA-Z0-9_:]*/y],
  ["string", /"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|`[^`]*`/y],
  ["symbol", /=~|!~|==|!=|>=|<=|[-+*/%^<>=(){}[\],:@]/y],
] as const;

/** @throws QueryError for an invalid character. */
export function tokenize(text: string): readonly Token[] {
  const tokens: Token[] = [];
  for (let from = 0; from < text.length;) {
    const token = patterns.flatMap(([kind, pattern]) => {
      pattern.lastIndex = from;
      const match = pattern.exec(text)?.[0];
      return match === undefined ? [] : [{ kind, text: match }];
    })[0];
    if (token === undefined) {
      throw new QueryError(`Syntax error at "${text.slice(from, from + 20)}" in the query "${shorten(text)}".`);
    }
    if (token.kind !== "skip") tokens.push({ kind: token.kind, text: token.text, from });
    from += token.text.length;
  }
  return [...tokens, { kind: "end", text: "", from: text.length }];
}

/** Shortens a query to fit on one line of an error message. */
export const shorten = (text: string): string => {
  const line = text.replaceAll(/\s+/g, " ").trim();
  return line.length <= 120 ? line : `${line.slice(0, 117)}…`;
};

const unitMs: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
  w: 604_800_000,
  y: 31_536_000_000,
};

/** Parses a duration into ms: "1h30m" → 5,400,000. Returns undefined if it's invalid. */
export function readDuration(text: string): number | undefined {
  // Unlike Go, PromQL has no fractions.
  return text.includes(".") ? undefined : parseCompoundDuration(text, unitMs);
}

/** Formats minutes in the largest unit that divides them evenly: 90 → "90m", 2,880 → "2d". */
export function minutesText(minutes: number): string {
  if (minutes % 1_440 === 0) return `${minutes / 1_440}d`;
  return minutes % 60 === 0 ? `${minutes / 60}h` : Number.isInteger(minutes) ? `${minutes}m` : `${minutes * 60}s`;
}
