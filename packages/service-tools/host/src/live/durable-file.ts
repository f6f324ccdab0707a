import { writeFileAtomically } from "@fieldbook/processes/atomic-write";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { deserializeMessage, serializeMessage } from "./message-text.ts";

type Fields = Readonly<Record<string, unknown>>;

/** Stores a node's durable fields in a file. Writes are atomic and survive a power failure. */
export class DurableFile {
  readonly #path: string;
  #lastWritten = "";

  constructor(dir: string, node: string) {
    this.#path = join(dir, `${node}.json`);
  }

  read(): Fields | undefined {
    if (!existsSync(this.#path)) return undefined;
    this.#lastWritten = readFileSync(this.#path, "utf8");
    return deserializeMessage(this.#lastWritten) as Fields;
  }

  write(fields: Fields): void {
    const text = serializeMessage(fields);
    if (text === this.#lastWritten) return;
    writeFileAtomically(this.#path, text, { tempPath: `${this.#path}.new` });
    this.#lastWritten = text;
  }
}
