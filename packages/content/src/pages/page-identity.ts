/** Works out which page each former name belongs to, from Git and from `movedFrom` in the front matter. */
import type { ContentError } from "../content-error.ts";
import type { EditionDir } from "../editions/edition-dir.ts";
import type { Ledger } from "../lifecycle/ledger.ts";
import { Advisory } from "./advisory.ts";
import type { PageLinks } from "./draft-page.ts";
import type { PageFacts } from "./page-front-matter.ts";
import type { Departure, Lineage, PageHistory } from "./page-history.ts";
import { toPageFile, toPageId } from "./page-ids.ts";

/** Where an edition's page comes from. */
export interface PageRecord extends Pick<PageFacts, "status" | "date"> {
  /** The local path of the edition that has the file. */
  readonly dir: string;
  readonly file: string;
  /** A hash of the file. */
  readonly hash: string;
  /** The commit and path that created it. */
  readonly origin: string | undefined;
  /** The time of its first commit, in ISO 8601. */
  readonly created?: string | undefined;
  /** The time of the last commit that changed its text, in ISO 8601. */
  readonly changed: string | undefined;
  /** Its former IDs, except those that another page has now. */
  readonly formerIds: readonly string[];
}

export class PageIdentities {
  readonly #pages: ReadonlyMap<string, PageLinks>;
  readonly #histories: ReadonlyMap<EditionDir, PageHistory>;
  readonly #departures: readonly Departure[];
  readonly #currentIds = new Map<Lineage | undefined, string>();
  /** Current IDs by former ID. */
  readonly #moves = new Map<string, string | undefined>();

  constructor(pages: ReadonlyMap<string, PageLinks>, histories: ReadonlyMap<EditionDir, PageHistory>) {
    this.#pages = pages;
    this.#histories = histories;
    this.#departures = [...histories.values()].flatMap(({ departures }) => departures);
    for (const page of pages.values()) this.#currentIds.set(this.#findLineage(page), page.id);
    const declared = this.#readDeclarations();
    const current = [...histories.values()].flatMap(({ files }) => [...files.values()]);
    // The last page to have an ID keeps it, even if that page is gone or a draft.
    const holders = new Map([
      ...this.#departures.map(({ id, lineage }) => [id, lineage] as const),
      ...current.map((lineage) => [lineage.id, lineage] as const),
    ]);
    for (const [id, lineage] of holders) {
      const to = declared.get(id);
      if (to !== undefined && !this.#currentIds.has(lineage)) this.#currentIds.set(lineage, to);
    }
    for (const [id, lineage] of holders) this.#moves.set(id, this.#currentIds.get(lineage));
    for (const [id, to] of declared) this.#moves.set(id, to);
    for (const id of pages.keys()) this.#moves.delete(id);
    for (const page of pages.values()) this.#reportResemblance(page);
  }

  #findLineage({ dir, source }: PageLinks): Lineage | undefined {
    return this.#histories.get(dir)?.files.get(source.file);
  }

  /** Front matter gets copied to new pages, so a name only counts if it's free and just one page claims it. */
  #readDeclarations(): ReadonlyMap<string, string> {
    const claims = [...this.#pages.values()].flatMap((page) =>
      (page.facts.movedFrom ?? []).map((name) => ({ page, name, id: toPageId(toPageFile(name)) })),
    );
    const declared = new Map<string, string>();
    for (const { page, name, id } of claims) {
      const rival = this.#pages.get(id) ?? claims.find((other) => other.id === id && other.page !== page)?.page;
      const isDraft = rival === undefined && page.dir.has(toPageFile(name)) && toPageFile(name) !== page.source.file;
      if (rival === undefined && !isDraft) declared.set(id, page.id);
      else if (rival !== page) {
        const problem = `"movedFrom: ${name}" is ignored, because ${rival?.source.file ?? toPageFile(name)} also uses that name.`;
        page.source.warn(1, problem, "Keep it only on the page that was moved.");
      }
    }
    return declared;
  }

  #reportResemblance(page: PageLinks): void {
    const file = this.#findLineage(page)?.resembles;
    if (file === undefined || page.facts.movedFrom !== undefined || this.#pages.has(toPageId(file))) return;
    page.source.advise(
      1,
      `This page resembles the deleted ${file}, but not enough to take over its URL, threads, and reviews.`,
      `If it's the same page, add "movedFrom: ${file.slice("pages/".length)}" to its front matter. If not, add "movedFrom: []".`,
    );
  }

  /** Returns the records by page ID. */
  listRecords(): ReadonlyMap<string, PageRecord> {
    const formerIds = Map.groupBy(this.#moves.keys(), (id) => this.#moves.get(id));
    return new Map(
      [...this.#pages].map(([id, page]) => {
        const { origin, created, changed } = this.#findLineage(page) ?? {};
        const { status, date } = page.facts;
        const { dir, source, hash } = page;
        return [
          id,
          {
            dir: dir.path,
            file: source.file,
            hash,
            origin,
            created,
            changed,
            status,
            date,
            formerIds: formerIds.get(id) ?? [],
          },
        ];
      }),
    );
  }

  /** Points each ledger entry at the page that had its ID when the entry was committed. */
  followLedger(ledger: Ledger, warnings: ContentError[]): Ledger {
    return ledger.flatMap((entry) => {
      const { practice } = entry;
      const isInUse = this.#pages.has(practice);
      const left = this.#departures.find(({ id, isAfter }) => id === practice && isAfter(entry));
      const to = left === undefined ? (this.#moves.get(practice) ?? practice) : this.#currentIds.get(left.lineage);
      if (to === practice || (to === undefined && !isInUse)) return [entry];
      if (to !== undefined) return [{ ...entry, practice: to }];
      const problem = `This entry is ignored, because it's about a deleted page that was also called "${practice}".`;
      warnings.push(new Advisory(entry, problem, "Remove it."));
      return [];
    });
  }
}

/** Returns the ID of the page that a name, current or former, refers to. */
export function findPageId(name: string, records: ReadonlyMap<string, PageRecord>): string | undefined {
  const file = toPageFile(name);
  const id = toPageId(file);
  const entries = [...records];
  const match =
    entries.find(([, record]) => record.file === file) ??
    entries.find(([current, { formerIds }]) => current === id || formerIds.includes(id));
  return match?.[0];
}
