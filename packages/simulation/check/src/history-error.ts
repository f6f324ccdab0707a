import { UserError } from "@fieldbook/kernel";

/** A location in a text. Lines and columns start at 1. */
export interface TextLocation {
  readonly line: number;
  readonly column: number;
}

/** Thrown for a history that's unreadable or malformed. The message gives the location, the problem, and the fix. */
export class HistoryError extends UserError {
  override readonly name = "HistoryError";
  /** Undefined if the history wasn't parsed from text. */
  readonly place: TextLocation | undefined;
  /** The message without its location. */
  readonly problem: string;

  constructor(message: string, location?: TextLocation) {
    super(location === undefined ? message : `${formatLocation(location)}: ${message}`);
    this.place = location;
    this.problem = message;
  }
}

// Most histories have one operation per line, so column 1 isn't worth printing.
export const formatLocation = ({ line, column }: TextLocation): string =>
  column === 1 ? `Line ${line}` : `Line ${line}, column ${column}`;

/** Creates an error at a character offset. */
export function createErrorAt(text: string, offset: number, message: string): HistoryError {
  return new HistoryError(message, new LocationFinder(text).locate(offset));
}

/** Converts increasing offsets to lines and columns, in linear time overall. */
export class LocationFinder {
  readonly #text: string;
  #line = 1;
  #lineStart = 0;
  #next: number;

  constructor(text: string) {
    this.#text = text;
    this.#next = text.indexOf("\n");
  }

  locate(offset: number): TextLocation {
    while (this.#next !== -1 && this.#next < offset) {
      this.#line += 1;
      this.#lineStart = this.#next + 1;
      this.#next = this.#text.indexOf("\n", this.#lineStart);
    }
    return { line: this.#line, column: offset - this.#lineStart + 1 };
  }
}
