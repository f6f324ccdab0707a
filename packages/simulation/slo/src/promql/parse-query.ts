import type { Aggregation, Binary, Expression, Matcher, Matching, Selector } from "./expression.ts";
import { QueryError } from "./expression.ts";
import type { Token } from "./tokens.ts";
import { readDuration, shorten, tokenize } from "./tokens.ts";

const precedences: Readonly<Record<string, number>> = {
  or: 1,
  and: 2,
  unless: 2,
  "==": 3,
  "!=": 3,
  "<": 3,
  "<=": 3,
  ">": 3,
  ">=": 3,
  "+": 4,
  "-": 4,
  "*": 5,
  "/": 5,
  "%": 5,
  "^": 7,
};
const unaryPrecedence = 6;
const aggregations = new Set(["sum", "min", "max", "avg", "count", "group", "stddev", "stdvar"]);
/** Aggregations that take a parameter. */
const parameterizedAggregations = new Set(["topk", "bottomk", "quantile", "count_values"]);
const escapes: Readonly<Record<string, string>> = { n: "\n", t: "\t", r: "\r" };

const unquote = (text: string): string =>
  text.startsWith("`")
    ? text.slice(1, -1)
    : text.slice(1, -1).replaceAll(/\\(.)/g, (_, char: string) => escapes[char] ?? char);

/**
 * Parses a PromQL query.
 *
 * @throws QueryError
 * @example
 * parseQuery("sum(rate(requests_total[5m]))").kind; // "aggregation"
 */
export const parseQuery = (text: string): Expression => new Parser(text).parse();

class Parser {
  readonly #text: string;
  readonly #tokens: readonly Token[];
  #next = 0;
  /** The token index of the last `@ start()` or `@ end()`. */
  #lastBoundary = -1;

  constructor(text: string) {
    this.#text = text;
    this.#tokens = tokenize(text);
  }

  parse(): Expression {
    const expression = this.#expression(0);
    if (this.#token.kind !== "end") this.#reject("an operator or the end");
    return expression;
  }

  get #token(): Token {
    return this.#tokens[this.#next]!;
  }

  #reject(expected: string): never {
    const found = this.#token.kind === "end" ? "the end" : `"${this.#token.text}"`;
    throw new QueryError(`Expected ${expected} but found ${found} in the query "${shorten(this.#text)}".`);
  }

  #peekIs(text: string): boolean {
    return this.#token.kind !== "string" && this.#token.text.toLowerCase() === text;
  }

  #take(text: string): boolean {
    if (!this.#peekIs(text)) return false;
    this.#next += 1;
    return true;
  }

  #expect(text: string): void {
    if (!this.#take(text)) this.#reject(`"${text}"`);
  }

  #expectKind(kind: Token["kind"], expected: string): string {
    if (this.#token.kind !== kind) this.#reject(expected);
    this.#next += 1;
    return this.#tokens[this.#next - 1]!.text;
  }

  #expression(minPrecedence: number): Expression {
    let left = this.#unary();
    for (;;) {
      const operator = this.#token.kind === "string" ? "" : this.#token.text.toLowerCase();
      const precedence = Object.hasOwn(precedences, operator) ? precedences[operator]! : 0;
      if (precedence === 0 || precedence < minPrecedence) return left;
      this.#next += 1;
      const isBool = this.#take("bool");
      const matching = this.#matching();
      const right = this.#expression(operator === "^" ? precedence : precedence + 1);
      left = { kind: "binary", operator, left, right, isBool, matching } satisfies Binary;
    }
  }

  #unary(): Expression {
    if (this.#take("+")) return this.#expression(unaryPrecedence);
    const start = this.#next;
    if (!this.#take("-")) return this.#postfix(this.#operand(), start);
    const operand = this.#expression(unaryPrecedence);
    const matching: Matching = { isOn: false, labels: [], many: undefined, include: [] };
    return operand.kind === "number"
      ? { kind: "number", value: -operand.value }
      : { kind: "binary", operator: "*", left: { kind: "number", value: -1 }, right: operand, isBool: false, matching };
  }

  #matching(): Matching {
    const isOn = this.#take("on");
    const labels = isOn || this.#take("ignoring") ? this.#names() : [];
    const many = this.#take("group_left") ? "left" : this.#take("group_right") ? "right" : undefined;
    const include = many !== undefined && this.#peekIs("(") ? this.#names() : [];
    return { isOn, labels, many, include };
  }

  #names(): readonly string[] {
    const names: string[] = [];
    this.#expect("(");
    while (!this.#take(")")) {
      names.push(this.#expectKind("name", "a label name"));
      if (!this.#peekIs(")")) this.#expect(",");
    }
    return names;
  }

  #operand(): Expression {
    const { kind, text } = this.#token;
    if (this.#take("(")) {
      const inner = this.#expression(0);
      this.#expect(")");
      return inner;
    }
    if (kind === "number") {
      this.#next += 1;
      return { kind: "number", value: Number(text) };
    }
    if (kind === "duration") return { kind: "number", value: this.#duration() / 1_000 };
    if (kind === "name" && /^(?:inf|nan)$/i.test(text)) {
      this.#next += 1;
      return { kind: "number", value: text.toLowerCase() === "inf" ? Infinity : NaN };
    }
    if (kind === "string") {
      this.#next += 1;
      return { kind: "text", value: unquote(text) };
    }
    const nextText = this.#tokens[this.#next + 1]?.text.toLowerCase() ?? "";
    const isAggregation = aggregations.has(text.toLowerCase()) || parameterizedAggregations.has(text.toLowerCase());
    if (kind === "name" && isAggregation && ["(", "by", "without"].includes(nextText)) return this.#aggregation();
    if (kind === "name" && nextText === "(") return this.#call();
    return this.#selector();
  }

  #aggregation(): Aggregation {
    const operation = this.#expectKind("name", "an aggregation").toLowerCase();
    const before = this.#grouping();
    this.#expect("(");
    const parameter = parameterizedAggregations.has(operation) ? { parameter: this.#expression(0) } : {};
    if (parameterizedAggregations.has(operation)) this.#expect(",");
    const operand = this.#expression(0);
    this.#take(",");
    this.#expect(")");
    return { kind: "aggregation", operation, of: operand, ...parameter, grouping: before ?? this.#grouping() };
  }

  #grouping(): Aggregation["grouping"] {
    const isWithout = this.#peekIs("without");
    if (!isWithout && !this.#peekIs("by")) return undefined;
    this.#next += 1;
    return { isWithout, labels: this.#names() };
  }

  #call(): Expression {
    const name = this.#expectKind("name", "a function");
    const args: Expression[] = [];
    this.#expect("(");
    while (!this.#take(")")) {
      args.push(this.#expression(0));
      if (!this.#peekIs(")")) this.#expect(",");
    }
    return { kind: "call", name, args };
  }

  #selector(): Selector {
    const from = this.#token.from;
    const matchers: Matcher[] = [];
    if (this.#token.kind === "name") {
      matchers.push({ label: "__name__", operator: "=", value: this.#expectKind("name", "a metric") });
    } else if (!this.#peekIs("{")) this.#reject("a metric, a function, or a number");
    if (this.#take("{")) {
      while (!this.#take("}")) {
        matchers.push(this.#matcher());
        if (!this.#peekIs("}")) this.#expect(",");
      }
    }
    const last = this.#tokens[this.#next - 1]!;
    const at = { from, to: last.from + last.text.length };
    return { kind: "selector", matchers, range: undefined, offset: 0, at, rangeAt: undefined };
  }

  #matcher(): Matcher {
    if (this.#token.kind === "string") {
      const quoted = unquote(this.#expectKind("string", "a label"));
      if (this.#peekIs(",") || this.#peekIs("}")) return { label: "__name__", operator: "=", value: quoted };
      return this.#condition(quoted);
    }
    return this.#condition(this.#expectKind("name", "a label name"));
  }

  #condition(label: string): Matcher {
    const operator = this.#expectKind("symbol", "=, !=, =~, or !~");
    if (operator !== "=" && operator !== "!=" && operator !== "=~" && operator !== "!~") {
      this.#next -= 1;
      this.#reject("=, !=, =~, or !~");
    }
    return { label, operator, value: unquote(this.#expectKind("string", "a quoted value")) };
  }

  /** Parses a duration in ms. Prometheus 3 also accepts a number of seconds. */
  #duration(): number {
    if (this.#token.kind === "number") return Number(this.#expectKind("number", "a number")) * 1_000;
    return readDuration(this.#expectKind("duration", "a duration such as 5m"))!;
  }

  /** Parses what can follow an operand: a range or subquery, then `offset` and `@` in either order. */
  #postfix(operand: Expression, start: number): Expression {
    return this.#modifiers(this.#take("[") ? this.#range(operand, start) : operand);
  }

  #modifiers(operand: Expression): Expression {
    if (!this.#peekIs("offset") && !this.#peekIs("@")) return operand;
    if (operand.kind !== "selector" && operand.kind !== "subquery")
      return this.#reject("a metric or subquery before the modifier");
    if (this.#peekIs("@")) return this.#modifiers({ ...operand, pinnedAt: this.#pinnedTime() });
    this.#expect("offset");
    return this.#modifiers({ ...operand, offset: (this.#take("-") ? -1 : 1) * this.#duration() });
  }

  #range(operand: Expression, start: number): Expression {
    const from = this.#token.from;
    const range = this.#duration();
    const to = this.#token.from;
    if (this.#take(":")) {
      const step = this.#peekIs("]") ? undefined : this.#duration();
      if (step === 0) this.#reject("a positive step");
      this.#expect("]");
      if (this.#lastBoundary > start) {
        throw new QueryError("@ start() and @ end() aren't supported inside a subquery.");
      }
      return { kind: "subquery", of: operand, range, step, offset: 0 };
    }
    if (operand.kind !== "selector") return this.#reject('":", since only metrics have a plain range,');
    this.#expect("]");
    return { ...operand, range, rangeAt: { from, to } };
  }

  /** Rules run as instant queries, where `start()` and `end()` are both the evaluation time and pin nothing. */
  #pinnedTime(): number | undefined {
    this.#expect("@");
    if (!this.#take("start") && !this.#take("end")) {
      return Math.round(Number(this.#expectKind("number", "a Unix timestamp, start(), or end()")) * 1_000);
    }
    this.#lastBoundary = this.#next;
    this.#expect("(");
    this.#expect(")");
    return undefined;
  }
}
