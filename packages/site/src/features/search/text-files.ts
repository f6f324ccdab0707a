import type { EntryText, IndexPart } from "@fieldbook/content/search";
import type { PartFile } from "./index-files.ts";

/** Downloads and parses a JSON file, given its path in the site. */
export type ReadJson = (path: string, timeoutMs?: number) => Promise<unknown>;

/** How long to wait for a file that search can do without. */
export const optionalFileTimeoutMs = 5_000;

const noText: EntryText = { text: "" };

/** Browsers fail requests once too many are pending, and a query for "IT" reads every section. */
const maxDownloads = 24;

/** The entries' text that has been downloaded. Reading any other entry returns no text, and notes its file as missing. */
export class TextFiles {
  readonly #readJson: ReadJson;
  readonly #loaded = new Map<string, readonly EntryText[]>();
  #missing = new Set<string>();

  constructor(readJson: ReadJson) {
    this.#readJson = readJson;
  }

  open({ stored, textFiles }: PartFile): IndexPart {
    const readText = (index: number): EntryText => {
      let [file, offset] = [0, index];
      for (; offset >= textFiles[file]![1]; file += 1) offset -= textFiles[file]![1];
      const [path] = textFiles[file]!;
      const texts = this.#loaded.get(path);
      if (texts === undefined) this.#missing.add(path);
      return texts?.[offset] ?? noText;
    };
    return { stored, readText };
  }

  /** Returns a function's result, and the files that it read from before they were downloaded. */
  track<Result>(compute: () => Result): { readonly result: Result; readonly missing: readonly string[] } {
    this.#missing = new Set();
    return { result: compute(), missing: [...this.#missing] };
  }

  /**
   * Downloads files, and reports whether they all arrived.
   *
   * @param signal Stops it from starting more downloads.
   */
  async download(paths: readonly string[], signal: AbortSignal): Promise<boolean> {
    const queue = paths.values();
    const downloadEach = async (): Promise<void> => {
      for (const path of queue) {
        signal.throwIfAborted();
        this.#loaded.set(path, (await this.#readJson(path, optionalFileTimeoutMs)) as EntryText[]);
      }
    };
    const outcomes = await Promise.allSettled(Array.from({ length: maxDownloads }, downloadEach));
    signal.throwIfAborted();
    return outcomes.every(({ status }) => status === "fulfilled");
  }
}
