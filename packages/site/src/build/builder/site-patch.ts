import { writeFileAtomically } from "@fieldbook/processes/atomic-write";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";

/** Changes to a built site's text files. They stay in memory until they're all known to work. */
export class SitePatch {
  readonly #dir: string;
  readonly #written = new Map<string, string>();
  readonly #removed = new Set<string>();

  constructor(dir: string) {
    this.#dir = dir;
  }

  /** The new text, by path. */
  get written(): Readonly<Record<string, string>> {
    return Object.fromEntries(this.#written);
  }

  get removed(): readonly string[] {
    return [...this.#removed];
  }

  has(path: string): boolean {
    return this.#written.has(path) || (!this.#removed.has(path) && existsSync(join(this.#dir, path)));
  }

  read(path: string): string {
    return this.#written.get(path) ?? readFileSync(join(this.#dir, path), "utf8");
  }

  set(path: string, text: string): void {
    this.#removed.delete(path);
    this.#written.set(path, text);
  }

  setAll(files: Readonly<Record<string, string>>): void {
    for (const [path, text] of Object.entries(files)) this.set(path, text);
  }

  remove(path: string): void {
    this.#written.delete(path);
    this.#removed.add(path);
  }

  /**
   * Replaces a passage in a file, if the site has that file.
   *
   * @throws Error unless the passage is there exactly once
   */
  replace(path: string, before: string, after: string): void {
    if (before === after || !this.has(path)) return;
    const pieces = this.read(path).split(before);
    if (pieces.length !== 2) throw new Error(`${path} doesn't have exactly one copy of the text to replace.`);
    this.set(path, pieces.join(after));
  }

  /** Replaces files instead of writing into them, because they can be hard links to the site that's being served. */
  save(): { readonly written: readonly string[]; readonly removed: readonly string[] } {
    const options = { tempPath: join(this.#dir, ".partial"), isDurable: false };
    for (const [path, text] of this.#written) writeFileAtomically(join(this.#dir, path), text, options);
    for (const path of this.#removed) rmSync(join(this.#dir, path), { force: true });
    return { written: [...this.#written.keys()], removed: this.removed };
  }
}
