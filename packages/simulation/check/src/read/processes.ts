import { HistoryError } from "../history-error.ts";
import type { TextLocation } from "../history-error.ts";
import type { Value } from "../history.ts";
import { showValue } from "../value.ts";
import { parseName } from "./fields.ts";

/** The first number assigned to a named process. */
const firstNamedProcess = 1_000_000;

/** Assigns numbers to processes. Events from non-clients, such as the nemesis, are counted and skipped. */
export class Processes {
  readonly #names = new Map<string, number>();
  /** Process names by number, for display. */
  get names(): ReadonlyMap<number, string> {
    return new Map([...this.#names].map(([name, number]) => [number, name]));
  }

  readonly skipped = new Map<string, number>();
  #unnamed = 0;
  #named = 0;

  /** True if no event had a process. */
  get isAnonymous(): boolean {
    return this.#unnamed > 0 && this.#named === 0;
  }

  /** Like `resolveNumber`, but if no event has a process, they're all treated as one sequential client. */
  numberForEvent(process: Value | undefined, isCall: boolean, location: TextLocation): number | undefined {
    if (process === undefined && this.#named === 0) {
      this.#unnamed += 1;
      return 0;
    }
    const number = this.resolveNumber(process, isCall, location);
    if (number === undefined) return undefined;
    if (this.#unnamed > 0) {
      throw new HistoryError(
        "this operation has a process, but earlier ones don't. Give every operation a process",
        location,
      );
    }
    this.#named += 1;
    return number;
  }

  /**
   * @param isCall Whether the model supports the event's operation.
   * @returns Undefined if the process isn't a client.
   */
  resolveNumber(process: Value | undefined, isCall: boolean, location: TextLocation): number | undefined {
    if (process === undefined || process === null) {
      const actual = process === null ? "this operation's process is null" : "this operation has no process";
      throw new HistoryError(`${actual}. Every operation needs one to identify its client`, location);
    }
    if (typeof process === "number" && Number.isSafeInteger(process) && process >= 0 && process < firstNamedProcess)
      return process;
    if (typeof process === "string" && /^(?:0|[1-9]\d{0,5})$/.test(process)) return Number(process);
    const name = typeof process === "number" ? String(process) : parseName(process);
    if (name === undefined) {
      const actual = showValue(process);
      throw new HistoryError(`a process must be a number or a name; got ${actual}`, location);
    }
    // A keyword may name a client or another actor, such as a nemesis. Its operation shows which.
    if (name === "nemesis" || (String(process).startsWith(":") && !isCall)) {
      this.skipped.set(name, (this.skipped.get(name) ?? 0) + 1);
      return undefined;
    }
    let number = this.#names.get(name);
    if (number === undefined) {
      // Start far above recorded process numbers to avoid collisions.
      number = firstNamedProcess + this.#names.size;
      this.#names.set(name, number);
    }
    return number;
  }
}
