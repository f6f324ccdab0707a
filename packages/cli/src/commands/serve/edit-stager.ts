/**
 * Stages edits to one full build, at a cost that doesn't grow with the site. It keeps two copies of the site, which take
 * turns:
 *
 * 1. The edit is applied to the spare copy. A failure or a crash here leaves the served one alone.
 * 2. The publisher swaps the two, as it does after a full build, and the server switches over.
 * 3. The copy that was being served gets the same few files, and becomes the spare.
 */
import { EditorProcess, findEdits, linkUpdate } from "@fieldbook/site/builder";
import type { Snapshot, SiteUpdate } from "@fieldbook/site/builder";
import { existsSync, renameSync } from "node:fs";
import { createStaging, removeStaging } from "../../replace-dir.ts";
import type { Staging } from "../../replace-dir.ts";
import { getBuilderEnvironment } from "../edition/build-pages.ts";
import { snapshotEdition } from "./build-inputs.ts";
import { recordEdit, recordFile } from "./build-record.ts";

export class EditStager {
  readonly #edition: string;
  readonly #siteDir: string;
  readonly #staging: Staging;
  readonly #process: EditorProcess;
  #snapshot: Snapshot;
  /** Set from `stage` until `recycle`. */
  #staged: SiteUpdate | undefined;

  /** @param snapshot The edition as it was before the site in `siteDir` was built. */
  constructor(edition: string, siteDir: string, snapshot: Snapshot) {
    this.#edition = edition;
    this.#siteDir = siteDir;
    this.#snapshot = snapshot;
    this.#staging = createStaging(siteDir);
    this.#process = new EditorProcess(siteDir, this.#staging.next, getBuilderEnvironment(edition));
  }

  /**
   * Prepares a site with every edit so far. If it doesn't return one, close this and run a full build.
   *
   * @throws Error if the edit fails
   */
  async stage(): Promise<{ readonly staging: Staging; readonly warnings: string } | undefined> {
    // This comes first, so that a change during the edit is found next time.
    const snapshot = snapshotEdition(this.#edition);
    const edits = snapshot && findEdits(this.#snapshot, snapshot);
    if (snapshot === undefined || edits === undefined) return undefined;
    const result = await this.#process.apply(edits);
    if ("error" in result) throw new Error(result.error);
    if (result.update === undefined) return undefined;
    const warnings = result.update.warnings.map((warning) => `${warning}\n`).join("");
    recordEdit(this.#staging.next, warnings);
    this.#snapshot = snapshot;
    this.#staged = result.update;
    return { staging: this.#staging, warnings };
  }

  /** Takes back a workspace whose site is now being served. Returns false if it isn't from this object. */
  recycle(staging: Staging): boolean {
    if (staging !== this.#staging || this.#staged === undefined) return false;
    const { written, removed } = this.#staged;
    linkUpdate(this.#siteDir, staging.previous, { written: [...written, recordFile], removed });
    renameSync(staging.previous, staging.next);
    this.#staged = undefined;
    return true;
  }

  /** Leaves the workspace if it has the previous site, which the server may still be reading. */
  async close(): Promise<void> {
    await this.#process.stop();
    if (!existsSync(this.#staging.previous)) await removeStaging(this.#staging);
  }
}
