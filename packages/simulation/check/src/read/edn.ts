import { createErrorAt } from "../history-error.ts";
import type { HistoryError } from "../history-error.ts";
import type { Value } from "../history.ts";
import { encodeCollection, parseExactInteger } from "./values.ts";

const isWhitespace = (code: number): boolean => code <= 32 || code === 44 || code === 0xa0 || code === 0xfeff;

/** Checks for a character that ends a number, keyword, or symbol: whitespace, or one of " ( ) ; [ ] { }. */
const endsToken = (code: number): boolean =>
  isWhitespace(code) ||
  code === 34 ||
  code === 40 ||
  code === 41 ||
  code === 59 ||
  code === 91 ||
  code === 93 ||
  code === 123 ||
  code === 125;

const integer = /^[+-]?(?:0|[1-9]\d*)N?$/;
const decimal = /^[+-]?\d+(?:\.\d*)?(?:[eE][+-]?\d+)?M?$/;
const escapes: Readonly<Record<string, string>> = { n: "\n", t: "\t", r: "\r", b: "\b", f: "\f" };
const characters: Readonly<Record<string, string>> = { newline: "\n", space: " ", tab: "\t", return: "\r" };
const closers: Readonly<Record<string, string>> = { "[": "]", "(": ")", "{": "}" };
const maxNesting = 500;
/** The size of the token cache. Must be a power of two. */
const maxNames = 256;
const maxNameLength = 24;

function matchesAt(text: string, start: number, name: string): boolean {
  for (let index = 0; index < name.length; index += 1)
    if (text.charCodeAt(start + index) !== name.charCodeAt(index)) return false;
  return true;
}

/**
 * Parses EDN, Clojure's data notation. Keywords keep their colon, so `:a` differs from "a". Lists become vectors, and
 * tags are dropped. A map or set becomes a tagged array with its entries sorted.
 */
export class EdnReader {
  readonly #text: string;
  readonly #end: number;
  readonly #names: (string | undefined)[] = [];
  #depth = 0;
  offset: number;

  constructor(text: string, offset = 0, end = text.length) {
    this.#text = text;
    this.offset = offset;
    this.#end = end;
  }

  /** Skips whitespace, comments, and discarded forms. Returns false at the end of the text. */
  skip(): boolean {
    for (;;) {
      while (this.offset < this.#end && isWhitespace(this.#text.charCodeAt(this.offset))) this.offset += 1;
      if (this.offset >= this.#end) return false;
      const code = this.#text.charCodeAt(this.offset);
      if (code === 59) {
        const lineEnd = this.#text.indexOf("\n", this.offset);
        this.offset = lineEnd === -1 ? this.#end : lineEnd;
      } else if (code === 35 && this.#text.charCodeAt(this.offset + 1) === 95) {
        this.offset += 2;
        this.read();
      } else if (code === 35 && !'{"#'.includes(this.#text.charAt(this.offset + 1))) {
        this.offset += 1;
        this.#token();
      } else {
        return true;
      }
    }
  }

  /** Returns the first character of the current form. */
  peek(): string {
    return this.#text.charAt(this.offset);
  }

  /** Steps over an opening or closing bracket. */
  step(): void {
    this.offset += 1;
  }

  /** @throws HistoryError for invalid EDN. */
  read(): Value {
    if (!this.skip()) throw this.truncationError("a value");
    return this.readForm();
  }

  /** Reads the current form. Call `skip` first. */
  readForm(): Value {
    const code = this.#text.charCodeAt(this.offset);
    // Most tokens in a history are keywords and numbers.
    if (code === 58 || (code >= 48 && code <= 57)) return this.#atom();
    const first = this.peek();
    if (first === '"') return this.#string();
    if (first === "\\") return this.#character();
    if (first === "[" || first === "(") return this.#items(first);
    if (first === "{")
      return encodeCollection(
        "map",
        toPairs(this.#items(first), (problem) => this.error(problem)),
      );
    if (first === "#" && this.#text.charAt(this.offset + 1) === "{") {
      this.offset += 1;
      return encodeCollection("set", this.#items("{"));
    }
    if (first === "#") return this.#symbolic();
    if (first === ")" || first === "]" || first === "}") throw this.error(`"${first}" has no opening bracket`);
    return this.#atom();
  }

  error(problem: string, offset = this.offset): HistoryError {
    return createErrorAt(this.#text, offset, `${problem}.`);
  }

  truncationError(expected: string): HistoryError {
    return this.error(
      `expected ${expected}, but the file ends here. It may be truncated. Remove the incomplete part`,
      this.#end,
    );
  }

  /** A fast path for `[1 2 3]`, which dominates long histories. It counts first, so the array is allocated once. */
  #smallIntegers(): number[] | undefined {
    const text = this.#text;
    let pos = this.offset + 1;
    let count = 0;
    let inNumber = false;
    let code = text.charCodeAt(pos);
    for (; code === 32 || (code >= 48 && code <= 57); code = text.charCodeAt((pos += 1))) {
      if (code !== 32 && !inNumber) count += 1;
      inNumber = code !== 32;
    }
    if (code !== 93 || pos >= this.#end) return undefined;
    const numbers: number[] = [];
    numbers.length = count;
    pos = this.offset + 1;
    for (let index = 0; index < count; index += 1) {
      while (text.charCodeAt(pos) === 32) pos += 1;
      const first = pos;
      let value = 0;
      for (code = text.charCodeAt(pos); code >= 48; code = text.charCodeAt((pos += 1))) {
        if (code === 93) break;
        value = value * 10 + code - 48;
      }
      // Leading zeros and large integers take the slow path.
      if (pos - first > 15 || (pos - first > 1 && text.charCodeAt(first) === 48)) return undefined;
      numbers[index] = value;
    }
    this.offset = text.indexOf("]", pos) + 1;
    return numbers;
  }

  #items(opener: string): Value[] {
    const numbers = opener === "[" ? this.#smallIntegers() : undefined;
    if (numbers !== undefined) return numbers;
    const start = this.offset;
    const closer = closers[opener] ?? "";
    if (this.#depth >= maxNesting) throw this.error(`values are nested more than ${maxNesting} deep`);
    this.#depth += 1;
    this.offset += 1;
    const items: Value[] = [];
    for (;;) {
      if (!this.skip()) {
        throw this.error(`"${opener}" is never closed. The file may be truncated. Remove the incomplete part`, start);
      }
      if (this.peek() === closer) break;
      items.push(this.read());
    }
    this.offset += 1;
    this.#depth -= 1;
    // An array that grew by `push` has room for 17 items. A copy only takes the space it needs.
    return items.slice();
  }

  /** ##NaN, ##Inf, ##-Inf. */
  #symbolic(): number {
    const start = this.offset;
    this.offset += 1;
    const name = this.peek() === "#" ? this.#token() : "";
    if (name === "#NaN") return NaN;
    if (name === "#Inf") return Infinity;
    if (name === "#-Inf") return -Infinity;
    throw this.error(`"#${name}" isn't valid EDN`, start);
  }

  /** Reads up to the next whitespace or bracket. Names repeat constantly, so they're interned. */
  #token(): string {
    const text = this.#text;
    const start = this.offset;
    let pos = start;
    let hash = 0;
    for (; pos < this.#end; pos += 1) {
      const code = text.charCodeAt(pos);
      const isLetter = code >= 97 && code <= 122;
      if (!isLetter && endsToken(code)) break;
      hash = (Math.imul(hash, 31) + code) | 0;
    }
    this.offset = pos;
    const slot = hash & (maxNames - 1);
    const cached = this.#names[slot];
    if (cached !== undefined && cached.length === pos - start && matchesAt(text, start, cached)) return cached;
    const token = text.slice(start, pos);
    if (token.length > maxNameLength) return token;
    // Property names are interned by the engine, like the literals they'll be compared with.
    const [name] = Object.keys({ [token]: true });
    this.#names[slot] = name;
    return name!;
  }

  #atom(): Value {
    const start = this.offset;
    if (this.#text.charCodeAt(start) === 58) return this.#token();
    const small = this.#smallInteger();
    if (small !== undefined) return small;
    const token = this.#token();
    if (token === "nil") return null;
    if (token === "true") return true;
    if (token === "false") return false;
    const first = token.charCodeAt(0);
    const sign = first === 43 || first === 45;
    const digit = sign ? token.charCodeAt(1) : first;
    if (!(digit >= 48 && digit <= 57)) return token;
    if (integer.test(token)) return parseExactInteger(token.replace("N", ""));
    if (decimal.test(token)) return Number(token.replace("M", ""));
    if (/^[+-]?\d+\/\d+$/.test(token)) return token;
    throw this.error(`"${token}" isn't a number`, start);
  }

  /** A fast path for integers of up to 15 digits that allocates no string. */
  #smallInteger(): number | undefined {
    const text = this.#text;
    let pos = this.offset;
    const negative = text.charCodeAt(pos) === 45;
    if (negative) pos += 1;
    const firstDigit = pos;
    let value = 0;
    for (; pos < this.#end; pos += 1) {
      const digit = text.charCodeAt(pos) - 48;
      if (!(digit >= 0 && digit <= 9)) break;
      value = value * 10 + digit;
    }
    const digits = pos - firstDigit;
    if (digits === 0 || digits > 15 || (pos < this.#end && !endsToken(text.charCodeAt(pos)))) return undefined;
    if (digits > 1 && text.charCodeAt(firstDigit) === 48) return undefined;
    this.offset = pos;
    return negative && value !== 0 ? -value : value;
  }

  #string(): string {
    const start = this.offset;
    let from = start + 1;
    let result = "";
    for (let pos = from; pos < this.#end; pos += 1) {
      const code = this.#text.charCodeAt(pos);
      if (code === 34) {
        this.offset = pos + 1;
        return result + this.#text.slice(from, pos);
      }
      if (code !== 92) continue;
      result += this.#text.slice(from, pos);
      const escape = this.#text.charAt(pos + 1);
      if (escape === "u") {
        result += String.fromCharCode(this.#hexadecimal(pos + 2));
        pos += 5;
      } else {
        result += escapes[escape] ?? escape;
        pos += 1;
      }
      from = pos + 1;
    }
    throw this.error("this string is never closed. The line may be truncated. Remove it or complete it", start);
  }

  #hexadecimal(pos: number): number {
    const digits = this.#text.slice(pos, pos + 4);
    if (!/^[0-9a-fA-F]{4}$/.test(digits)) throw this.error(`"\\u${digits}" isn't a valid escape`, pos - 2);
    return Number.parseInt(digits, 16);
  }

  #character(): string {
    this.offset += 1;
    const first = this.peek();
    this.offset += 1;
    const name = first + this.#token();
    return (
      characters[name] ??
      (/^u[0-9a-fA-F]{4}$/.test(name) ? String.fromCharCode(Number.parseInt(name.slice(1), 16)) : name)
    );
  }
}

function toPairs(items: readonly Value[], error: (problem: string) => HistoryError): Value[] {
  if (items.length % 2 === 1) throw error("a map has a key without a value");
  const entries: Value[] = [];
  for (let index = 0; index < items.length; index += 2) entries.push([items[index]!, items[index + 1]!]);
  return entries;
}
