import type { Block, Chapter } from "../chapter.ts";
import { ContentError } from "../content-error.ts";
import type { SourceLocation } from "../content-error.ts";
import type { EditionDir } from "./edition-dir.ts";
import type { Override, PinnedText } from "./override.ts";
import { matchesPin } from "./pins.ts";

/** An override's status relative to the current base. */
export type PinStatus = Pick<Override, "pin" | "baseThen" | "state">;

/** Snapshots of the base text, saved as `base/<pin>.txt` when overrides are pinned. */
export class BaseTexts {
  /** Whether the base is another edition. */
  readonly isEdition: boolean;
  readonly #dir: EditionDir;
  readonly #isPinning: boolean;
  readonly #warnings: ContentError[];

  /** @param isPinning Whether to fill in missing pins from the current base, as `edition pin` does. */
  constructor(dir: EditionDir, isPinning: boolean, warnings: ContentError[], isEdition: boolean) {
    this.isEdition = isEdition;
    this.#warnings = warnings;
    this.#dir = dir;
    this.#isPinning = isPinning;
  }

  /**
   * Whether an override's original text may be an edition's. A snapshot doesn't record who wrote it, so one that no
   * longer matches only counts as the handbook's if there's no base edition.
   */
  isPrivate(
    pin: string | undefined,
    current: PinnedText | undefined,
    chapter: Chapter,
    blocks: readonly Block[],
  ): boolean {
    if (chapter.isEditionPage === true || blocks.some(({ override }) => override !== undefined)) return true;
    return this.isEdition && pin !== undefined && pin !== current?.hash;
  }

  /**
   * Returns the snapshot for a pin, or `undefined` if there isn't one.
   *
   * @throws ContentError if the snapshot doesn't match the pin
   */
  text(pin: string | undefined): string | undefined {
    if (pin === undefined) return undefined;
    const file = `base/${pin}.txt`;
    if (!this.#dir.has(file)) return undefined;
    // Git can check it out with other line endings than it was written with.
    const text = this.#dir.readToHash(file).replaceAll("\r\n", "\n");
    if (matchesPin(pin, text)) return text;
    const location = { path: this.#dir.resolvePath(file), line: 1 };
    throw new ContentError(
      location,
      "This isn't the text that was pinned.",
      "Restore it from your repository's history.",
    );
  }

  /**
   * Compares an override's pin with the current base. `current` is `undefined` if the base no longer has the target.
   *
   * @throws ContentError if the base doesn't match the pin, and its snapshot is missing
   */
  checkPin(pin: string | undefined, current: PinnedText | undefined, location: SourceLocation): PinStatus {
    const hint = `Run: fieldbook edition pin ${this.#dir.inputPath}`;
    if (pin === undefined) {
      if (current !== undefined && this.#isPinning) return { pin: current.hash, baseThen: current.text, state: "fits" };
      const problem = "The override isn't pinned, so changes to the text that it's based on aren't tracked.";
      this.#warnings.push(new ContentError(location, problem, hint));
      return { state: "not tracked" };
    }
    const baseThen = this.text(pin);
    if (current !== undefined && current.hash === pin) return { pin, baseThen: current.text, state: "fits" };
    if (baseThen === undefined) {
      if (current !== undefined && this.#isPinning) return { pin: current.hash, baseThen: current.text, state: "fits" };
      const snapshotPath = this.#dir.resolvePath(`base/${pin}.txt`);
      const restoreHint = `Restore ${snapshotPath} from your repository's history, or pin it again: fieldbook edition pin ${this.#dir.inputPath}`;
      throw new ContentError(
        location,
        `The base has no text with the pin ${pin}, and ${snapshotPath} is missing.`,
        restoreHint,
      );
    }
    return { pin, baseThen, state: current === undefined ? "base gone" : "base changed" };
  }
}
