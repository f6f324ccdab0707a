// Finds the player's commands in a terminal's output, using the markers that bashrc.sh prints.
import type { TimelineCommand } from "@fieldbook/content/runbook-steps";
import { stripVTControlCharacters } from "node:util";

/** A marker is this prefix, a command in Base64, and a bell. One with no command means that the prompt is back. */
const prefix = "\u001B]7770;";
const bell = "\u0007";
const leaveFullScreen = "\u001B[?1049l";
const maxMarkerBytes = 20_000;
const maxOutputBytes = 16_000;

/** Approximates the text that output leaves on the screen. An editor's or pager's screen is gone once it exits. */
function readScreen(output: string): string {
  const lines = stripVTControlCharacters(output.split(leaveFullScreen).at(-1)!).split("\n");
  return lines.map(readLine).join("\n");
}

function readLine(line: string): string {
  const chars: string[] = [];
  for (const char of line.split("\r").findLast((part) => part !== "") ?? "") {
    if (char === "\b") chars.pop();
    else chars.push(char);
  }
  return chars.join("");
}

/** Whether more bytes could turn this text into a marker. */
const isPartialMarker = (text: string): boolean =>
  prefix.startsWith(text) ||
  (text.startsWith(prefix) && text.length < maxMarkerBytes && /^[\w+/=]*$/u.test(text.slice(prefix.length)));

/** Its strings are Latin-1, with one character for each byte, so that any output passes through unchanged. */
export class TerminalCommands {
  readonly #onCommand: (command: TimelineCommand) => void;
  #partialMarker = "";
  #running: TimelineCommand | undefined;
  #output = "";

  /** @param onCommand Called when a command finishes, or starts another shell. */
  constructor(onCommand: (command: TimelineCommand) => void) {
    this.#onCommand = onCommand;
  }

  /** Reads the next chunk of output, and returns it without markers. */
  read(chunk: Buffer, at: number): Buffer {
    const text = this.#partialMarker + chunk.toString("latin1");
    const lastEscape = text.slice(Math.max(0, text.lastIndexOf(prefix[0]!)));
    this.#partialMarker = isPartialMarker(lastEscape) ? lastEscape : "";
    const complete = text.slice(0, text.length - this.#partialMarker.length);
    // Splitting on a group alternates between output and markers.
    const parts = complete.split(new RegExp(`${prefix.replace("]", "\\]")}([\\w+/=]*)${bell}`, "u"));
    for (const [index, part] of parts.entries()) {
      if (index % 2 === 0) this.#output = (this.#output + part).slice(-maxOutputBytes);
      else {
        this.finishCommand();
        // `history` prints a number before the command.
        const entry = Buffer.from(part, "base64").toString();
        if (entry !== "") this.#running = { at, text: entry.replace(/^ *\d+\*? +/u, "").trimEnd() };
      }
    }
    return Buffer.from(parts.filter((_, index) => index % 2 === 0).join(""), "latin1");
  }

  finishCommand(): void {
    if (this.#running !== undefined && this.#running.text !== "exit") {
      this.#onCommand({ ...this.#running, output: readScreen(Buffer.from(this.#output, "latin1").toString()) });
    }
    this.#running = undefined;
    this.#output = "";
  }
}
