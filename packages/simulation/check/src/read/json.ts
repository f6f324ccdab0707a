import { createErrorAt } from "../history-error.ts";
import type { HistoryError } from "../history-error.ts";
import type { Value } from "../history.ts";
import { encodeCollection, parseExactInteger } from "./values.ts";

const maxNesting = 500;
const numberPattern = /-?(?:0|[1-9]\d*)(\.\d+)?([eE][+-]?\d+)?/y;
const plainText = /[^"\\\u0000-\u001f]*/y;
const escapes: Readonly<Record<string, string>> = {
  '"': '"',
  "\\": "\\",
  "/": "/",
  b: "\b",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
};

/**
 * Parses JSON incrementally, so that every error has a location. Integers too large for a double keep their digits. An
 * object becomes a tagged array with its entries sorted.
 */
export class JsonReader {
  readonly #text: string;
  #depth = 0;
  offset: number;

  constructor(text: string, offset = 0) {
    this.#text = text;
    this.offset = offset;
  }

  /** Skips whitespace. Returns false at the end of the text. */
  skip(): boolean {
    for (; this.offset < this.#text.length; this.offset += 1) {
      const code = this.#text.charCodeAt(this.offset);
      if (code > 32 && code !== 0xfeff) return true;
    }
    return false;
  }

  peek(): string {
    return this.#text.charAt(this.offset);
  }

  /** Consumes a required character. */
  expect(character: string): void {
    if (!this.skip()) throw this.truncationError(`"${character}"`);
    if (this.peek() !== character) throw this.error(`expected "${character}"; got "${this.peek()}"`);
    this.offset += 1;
  }

  /** @throws HistoryError for invalid JSON. */
  read(): Value {
    if (!this.skip()) throw this.truncationError("a value");
    const first = this.peek();
    if (first === '"') return this.string();
    if (first === "{") return this.#object();
    if (first === "[") return this.#array();
    if (first === "-" || (first >= "0" && first <= "9")) return this.#number();
    return this.#literal();
  }

  /** Calls `entry` for each key in an object. The callback must read the value. */
  entries(entry: (key: string) => void): void {
    this.expect("{");
    this.#enterNested();
    for (let first = true; ; first = false) {
      if (!this.skip()) throw this.truncationError('"}"');
      if (this.peek() === "}") break;
      if (!first) this.expect(",");
      if (!this.skip()) throw this.truncationError("a key");
      if (this.peek() !== '"') throw this.error(`expected a key in double quotes; got "${this.peek()}"`);
      const key = this.string();
      this.expect(":");
      entry(key);
    }
    this.offset += 1;
    this.#depth -= 1;
  }

  /** Calls `readItem` at the start of each item in an array. The callback must read the item. */
  items(readItem: (index: number) => void): void {
    this.expect("[");
    this.#enterNested();
    for (let index = 0; ; index += 1) {
      if (!this.skip()) throw this.truncationError('"]"');
      if (this.peek() === "]") break;
      if (index > 0) this.expect(",");
      if (!this.skip()) throw this.truncationError("a value");
      readItem(index);
    }
    this.offset += 1;
    this.#depth -= 1;
  }

  error(problem: string, offset = this.offset): HistoryError {
    return createErrorAt(this.#text, offset, `${problem}.`);
  }

  truncationError(expected: string): HistoryError {
    const end = this.#text.length;
    return this.error(
      `expected ${expected}, but the file ends here. It may be truncated. Remove the incomplete part`,
      end,
    );
  }

  string(): string {
    const start = this.offset;
    this.offset += 1;
    let result = "";
    for (;;) {
      plainText.lastIndex = this.offset;
      plainText.test(this.#text);
      result += this.#text.slice(this.offset, plainText.lastIndex);
      this.offset = plainText.lastIndex;
      const next = this.peek();
      if (next === '"') break;
      if (next !== "\\") {
        const problem = "this string is never closed. The line may be truncated. Remove it or complete it";
        throw this.error(problem, start);
      }
      result += this.#escape();
    }
    this.offset += 1;
    return result;
  }

  #escape(): string {
    const escape = this.#text.charAt(this.offset + 1);
    if (escape === "u") {
      const digits = this.#text.slice(this.offset + 2, this.offset + 6);
      if (!/^[0-9a-fA-F]{4}$/.test(digits)) throw this.error(`"\\u${digits}" isn't a valid escape`);
      this.offset += 6;
      return String.fromCharCode(Number.parseInt(digits, 16));
    }
    const character = escapes[escape];
    if (character === undefined) throw this.error(`"\\${escape}" isn't a valid escape`);
    this.offset += 2;
    return character;
  }

  #object(): Value {
    const entries: Value[] = [];
    this.entries((key) => entries.push([key, this.read()]));
    return encodeCollection("map", entries);
  }

  #array(): Value {
    const items: Value[] = [];
    this.items(() => items.push(this.read()));
    // An array that grew by `push` has room for 17 items. A copy only takes the space it needs.
    return items.slice();
  }

  #number(): Value {
    numberPattern.lastIndex = this.offset;
    const match = numberPattern.exec(this.#text);
    if (match === null) throw this.error("expected a number");
    this.offset = numberPattern.lastIndex;
    const isInteger = match[1] === undefined && match[2] === undefined;
    return isInteger ? parseExactInteger(match[0]) : Number(match[0]);
  }

  #literal(): Value {
    for (const [word, value] of [
      ["null", null],
      ["true", true],
      ["false", false],
    ] as const) {
      if (this.#text.startsWith(word, this.offset)) {
        this.offset += word.length;
        return value;
      }
    }
    const rest = this.#text.slice(this.offset, this.offset + 20).split(/[\s,\]}]/)[0] ?? "";
    throw this.error(`expected a value; got "${rest}"`);
  }

  #enterNested(): void {
    this.#depth += 1;
    if (this.#depth > maxNesting) throw this.error(`values are nested more than ${maxNesting} deep`);
  }
}
