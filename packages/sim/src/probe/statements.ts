import { frameType, splitFrames } from "../databases/postgres-wire.ts";
import { quoted } from "../databases/sql-text.ts";
import type { Message } from "../model.ts";
import { toPlainText } from "../report/describe-message.ts";

/** Remembers prepared statements, because a driver only sends their SQL once per connection. */
export class Statements {
  readonly #prepared = new Map<string, string>();

  /** Returns the SQL that a client's message runs. It's empty if the message only prepares a statement. */
  read({ id, segment }: Message): string {
    if (typeof segment === "string") return "";
    const keyOf = (name: string): string => name || id.split("/")[0]!;
    const texts = splitFrames(segment).frames.flatMap((frame) => {
      const [type, [first = "", second = ""]] = [frameType(frame), frame.toString("latin1", 5).split("\0", 2)];
      if (type === "P") this.#prepared.set(keyOf(first), second);
      return type === "Q" ? first : type === "B" ? (this.#prepared.get(keyOf(second)) ?? "(prepared statement)") : [];
    });
    // Comments may hold a trace ID, and a line comment would hide the rest once it's all on one line.
    return toPlainText(texts.join(";\n").replaceAll(quoted, (text) => (/^[-/]/.test(text) ? " " : text)));
  }
}
