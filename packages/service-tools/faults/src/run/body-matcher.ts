import type { Sample } from "../config/config.ts";

const maxStoredChars = 1_000_000;
const errorEvent = /[\r\n](event: ?error[\r\n]|data: ?\{ ?"error": ?(\{|"[^"]))/;
/** More than the longest match of `errorEvent`. */
const minOverlap = 32;

function hasGraphqlErrors(text: string): boolean {
  if (!text.includes('"errors"')) return false;
  try {
    const { errors, data: _data, extensions: _extensions, ...rest } = JSON.parse(text) as Record<string, unknown>;
    return Array.isArray(errors) && errors.length > 0 && Object.keys(rest).length === 0;
  } catch {
    // It isn't JSON, so it isn't a GraphQL response.
    return false;
  }
}

/** Checks a response body as it arrives, in bounded memory. */
export class BodyMatcher {
  /** The start of the body. */
  text = "";
  readonly #missing: Set<string>;
  readonly #excludes: readonly string[];
  /** The content type whose standard errors are detected. Empty if the request defines its own. */
  readonly #type: string;
  readonly #overlap: number;
  #tail = "";
  #error: string | undefined;

  constructor({ contains = [], excludes, status = 200 }: Pick<Sample, "contains" | "excludes" | "status">, type = "") {
    this.#missing = new Set(contains);
    this.#excludes = excludes ?? [];
    this.#type = excludes === undefined && status < 300 ? type.toLowerCase() : "";
    this.#overlap = Math.max(minOverlap, ...[...contains, ...this.#excludes].map(({ length }) => length));
  }

  add(chunk: string): void {
    const window = this.#tail + chunk;
    const isAtStart = this.text.length === this.#tail.length;
    this.text += chunk.slice(0, maxStoredChars - this.text.length);
    this.#tail = window.slice(-this.#overlap);
    for (const text of this.#missing) if (window.includes(text)) this.#missing.delete(text);
    if (this.#excludes.some((text) => window.includes(text))) this.#error = "with excluded text";
    if (this.#type.includes("event-stream") && errorEvent.test(isAtStart ? `\n${window}` : window))
      this.#error = "with an error event";
  }

  /** Whether an endless stream has shown enough to count as a success or a failure. */
  get isDecided(): boolean {
    return this.#error !== undefined || this.#missing.size === 0;
  }

  /** Returns why the body is a failure, if it is. It never quotes the body, because reports get shared. */
  findProblem(): string | undefined {
    if (this.#type.includes("json") && hasGraphqlErrors(this.text)) return "with GraphQL errors";
    return this.#error ?? (this.#missing.size > 0 ? "without the expected text" : undefined);
  }
}
