/** Finds the incident that a runbook's `testedBy` names. */
import { suggestNames } from "@fieldbook/input";
import { toPrintable } from "@fieldbook/kernel/printable";
import { join } from "node:path";
import { ContentError } from "../content-error.ts";
import type { SourceLocation } from "../content-error.ts";
import type { EditionDir } from "../editions/edition-dir.ts";
import { listIncidentPages } from "../editions/edition-incidents.ts";
import { hasIncidentScript, listVariations, loadIncidentFile } from "../extract/incident-file.ts";
import type { IncidentFile } from "../extract/incident-file.ts";
import { listStockRehearsals, readStoredResult } from "../extract/rehearsals.ts";
import { listStockIncidentFiles, loadStockIncident, readStockIncidentCard } from "../extract/stock-incidents.ts";
import { findPageFile } from "../pages/page-ids.ts";
import { isUnpublished } from "../pages/unpublished.ts";
import { fingerprintIncident } from "./test-digest.ts";

/** It doesn't hold the incident itself, whose `files=` can have 20 MB. */
export interface TestIncident {
  /** A stock incident's name, or a page's path in `pages/` without its extension. */
  readonly name: string;
  readonly variations: number;
  /** False for a stock incident that's written in code. */
  readonly isMarkdown: boolean;
  /** Changes whenever the incident may run differently. */
  readonly fingerprint: string;
  /** Its path in the edition. Absent for a stock incident. */
  readonly file?: string;
  /** That file's path for messages, which starts with its edition's name. */
  readonly pagePath?: string;
}

/** The reason that a name doesn't lead to an incident. */
type Problem = Pick<ContentError, "problem" | "hint">;

const toName = (file: string): string => file.replace(/^pages\//, "").replace(/\.\w+$/, "");

const loadPage = (dir: EditionDir, file: string): IncidentFile =>
  loadIncidentFile(dir.read(file), file, join(dir.path, file));

/**
 * Lists an edition's pages once, and reads each incident once, however many runbooks name it. It doesn't notice later
 * changes, so create one for each reading of the edition.
 */
export class IncidentFinder {
  readonly dir: EditionDir;
  readonly #bookDir: string;
  /** By the name in `testedBy`. */
  readonly #results = new Map<string, TestIncident | Problem>();
  #pages: readonly string[] | undefined;
  #publishedNames: readonly string[] | undefined;

  constructor(dir: EditionDir, bookDir: string) {
    this.dir = dir;
    this.#bookDir = bookDir;
  }

  /** Whether a name is a stock incident's, or that of a page with a `fault` block. */
  has(name: string): boolean {
    return this.#listStockNames().includes(name) || this.#hasIncidentPage(name);
  }

  /**
   * Like `fieldbook rehearse`, this prefers a built-in incident to the edition's, and the edition's to a stock Markdown
   * one. It only takes a page from the runbook's own edition, so that a test never runs a file from somewhere else.
   *
   * @throws ContentError at `location`, if there's no such incident, or if it can't be played
   */
  find(name: unknown, location: SourceLocation): TestIncident {
    if (typeof name !== "string" || name.trim() === "") {
      const hint = "Name one incident, as in testedBy: redis-full, or testedBy: postmortems/locked-table.";
      throw new ContentError(location, "testedBy isn't the name of an incident.", hint);
    }
    const result = this.#results.get(name) ?? this.#read(name);
    this.#results.set(name, result);
    if ("problem" in result) throw new ContentError(location, result.problem, result.hint);
    return result;
  }

  #listPages(): readonly string[] {
    return (this.#pages ??= this.dir.listPages().pages);
  }

  #listStockNames(): readonly string[] {
    return [...listStockRehearsals(this.#bookDir), ...listStockIncidentFiles(this.#bookDir)];
  }

  #hasIncidentPage(name: string): boolean {
    const file = findPageFile(name, this.#listPages());
    return file !== undefined && hasIncidentScript(this.dir.scan(file));
  }

  #readStockFile(name: string): TestIncident | Problem {
    // `fieldbook rehearse` would play the base's page, so a pass against ours would be taken for one against that.
    const inherited = listIncidentPages(this.dir.path).filter(({ isPublished }) => isPublished);
    if (
      findPageFile(
        name,
        inherited.map(({ file }) => file),
      ) !== undefined
    ) {
      const problem = `testedBy names "${name}", which is a base edition's incident.`;
      return { problem, hint: "A test only runs its own edition's pages, so copy that page into this edition." };
    }
    const { variations } = readStockIncidentCard(this.#bookDir, name);
    return { name, variations, isMarkdown: true, fingerprint: fingerprintIncident(name) };
  }

  #read(name: string): TestIncident | Problem {
    const { dir } = this;
    if (listStockRehearsals(this.#bookDir).includes(name)) {
      const { variations } = readStoredResult(this.#bookDir, name)!.card;
      return { name, variations, isMarkdown: false, fingerprint: fingerprintIncident(name) };
    }
    // A page without a fault, such as the runbook itself, can have the same name.
    if (listStockIncidentFiles(this.#bookDir).includes(name) && !this.#hasIncidentPage(name))
      return this.#readStockFile(name);
    const file = findPageFile(name, this.#listPages());
    if (file === undefined) {
      // A team server can post this warning in a thread, so it mustn't name a draft.
      this.#publishedNames ??= this.#listPages()
        .filter((page) => hasIncidentScript(dir.scan(page)) && !isUnpublished(dir, page))
        .map(toName);
      const suggestion = suggestNames(name, [...this.#listStockNames(), ...this.#publishedNames]);
      const hint = `Use a stock incident's name, or a page's path in pages/. ${suggestion}`;
      return { problem: `testedBy names "${toPrintable(name)}", but there's no such incident.`, hint };
    }
    try {
      const loaded = loadPage(dir, file);
      const [variations, fingerprint] = [listVariations(loaded).length, fingerprintIncident(loaded)];
      return { name: toName(file), variations, isMarkdown: true, fingerprint, file, pagePath: dir.resolvePath(file) };
    } catch (error) {
      if (!(error instanceof ContentError)) throw error;
      const problem = `testedBy names ${file}, which can't be played (line ${error.line}). ${error.problem}`;
      return { problem, hint: error.hint };
    }
  }
}

/**
 * Returns the incident to run a test against: a built-in incident's name, or a Markdown incident with its files.
 *
 * @throws ContentError if it has changed since it was found, because a pass would be recorded for the earlier version
 */
export function loadTestIncident(
  dir: EditionDir,
  bookDir: string,
  { name, isMarkdown, file, fingerprint }: TestIncident,
): IncidentFile | string {
  if (file === undefined) return isMarkdown ? loadStockIncident(bookDir, name) : name;
  const loaded = loadPage(dir, file);
  if (fingerprintIncident(loaded) === fingerprint) return loaded;
  const location = { path: dir.resolvePath(file), line: loaded.faultLine };
  throw new ContentError(location, "This incident changed after the tests started.", "Run them again.");
}
