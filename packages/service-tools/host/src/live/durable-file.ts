import { closeSync, existsSync, fsyncSync, openSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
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
    const tempPath = `${this.#path}.new`;
    writeFileSync(tempPath, text);
    sync(tempPath);
    renameSync(tempPath, this.#path);
    // The rename isn't durable until the directory is synced.
    sync(dirname(this.#path));
    this.#lastWritten = text;
  }
}

function sync(path: string): void {
  const descriptor = openSync(path, "r");
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}
