/** Works out which page each former name belongs to, from Git and from `movedFrom` in the front matter. */
import { ContentError } from "../content-error.ts";
import type { EditionDir } from "../editions/edition-dir.ts";
import type { Ledger } from "../lifecycle/ledger.ts";
import type { PageLinks } from "./draft-page.ts";
import type { PageFacts } from "./page-front-matter.ts";
import type { Departure, PageHistory } from "./page-history.ts";
import { toPageFile, toPageId } from "./page-ids.ts";
import type { Lineage, PageVersion } from "./page-snapshot.ts";

/** Where an edition's page comes from. */
export interface PageRecord extends Pick<PageFacts, "status" | "date"> {
  /** The local path of the edition that has the file. */
  readonly dir: string;
  readonly file: string;
  /** A hash of the file. */
  readonly hash: string;
  /** The commit and path that created it. */
  readonly origin: string | undefined;
  /** The other origins that a server may have stored for it, such as those of pages that were merged into it. */
  readonly otherOrigins: readonly string[];
  /** The origins of other pages that once had one of its IDs. */
  readonly predecessors: readonly string[];
  /** The time of its first commit, in ISO 8601. */
  readonly created?: string | undefined;
  /** The time of the last commit that changed its text, in ISO 8601. */
  readonly changed: string | undefined;
  /** Its former IDs, except those that another page has now. */
  readonly formerIds: readonly string[];
  /** The files that had those IDs, according to Git or `movedFrom`. */
  readonly formerFiles: readonly string[];
  /**
   * Each ID that it's had, starting with the current one, in a form that no other page has had. The second page to be
   * called "pages/outage" has "pages/outage~2".
   */
  readonly exclusiveIds: readonly string[];
  /** The time of the commit that gave it its file name, in ISO 8601. */
  readonly named?: string | undefined;
}

/** Lists the IDs of a decomposed file name and its composed form, if they differ. */
function listSpelledIds(file: string): readonly string[] {
  if (file === file.normalize()) return [];
  const ids = [toPageId(file), toPageId(file.normalize())];
  return ids[0] === ids[1] ? [] : ids;
}

export class PageIdentities {
  readonly #pages: ReadonlyMap<string, PageLinks>;
  readonly #histories: ReadonlyMap<EditionDir, PageHistory>;
  readonly #departures: readonly Departure[];
  /** Oldest first. */
  readonly #departuresById: ReadonlyMap<string, readonly Departure[]>;
  readonly #currentIds = new Map<Lineage | undefined, string>();
  /** Current IDs by former ID. */
  readonly #moves = new Map<string, string | undefined>();

  constructor(pages: ReadonlyMap<string, PageLinks>, histories: ReadonlyMap<EditionDir, PageHistory>) {
    this.#pages = pages;
    this.#histories = histories;
    this.#departures = [...histories.values()].flatMap(({ departures }) => departures);
    this.#departuresById = Map.groupBy(this.#departures, ({ id }) => id);
    for (const page of pages.values()) {
      const lineage = this.#findVersion(page)?.lineage;
      if (lineage !== undefined) this.#currentIds.set(lineage, page.id);
    }
    const all = [...histories.values()];
    for (const [from, to] of all.flatMap(({ joined }) => [...joined]).toReversed())
      this.#adopt(from, this.#currentIds.get(to));
    const declared = this.#readDeclarations();
    const formerHolders = all.flatMap((history) => [...history.formerHolders]);
    const current = all.flatMap(({ files }) => [...files.values()]);
    // The last page to have an ID keeps it, even if that page is gone or a draft.
    const holders = new Map([...formerHolders, ...current.map(({ id, lineage }) => [id, lineage] as const)]);
    for (const [id, to] of declared)
      this.#adopt(this.#findDeclaredPage(id, pages.get(to)!) ?? (id === to ? undefined : holders.get(id)), to);
    for (const page of pages.values()) for (const id of listSpelledIds(page.source.file)) this.#moves.set(id, page.id);
    const forwarded = new Map(all.flatMap(({ forwardedIds }) => [...forwardedIds]));
    for (const [id, lineage] of holders)
      this.#moves.set(id, this.#currentIds.get(lineage) ?? this.#currentIds.get(forwarded.get(id)));
    for (const [id, to] of declared) this.#moves.set(id, to);
    for (const id of pages.keys()) this.#moves.delete(id);
    for (const page of pages.values()) this.#reportResemblance(page);
  }

  #findVersion({ dir, source }: PageLinks): PageVersion | undefined {
    return this.#histories.get(dir)?.find(source.file);
  }

  /** Makes a page that no longer exists part of the page `id`. */
  #adopt(lineage: Lineage | undefined, id: string | undefined): void {
    if (lineage !== undefined && id !== undefined && !this.#currentIds.has(lineage)) this.#currentIds.set(lineage, id);
  }

  /** Returns the deleted page that `movedFrom` means, even if a page that's newer than `page` has had its ID since. */
  #findDeclaredPage(id: string, page: PageLinks): Lineage | undefined {
    const serial = this.#findVersion(page)?.lineage.serial ?? Infinity;
    const departures = this.#histories.get(page.dir)?.departures ?? [];
    const lineage = departures.findLast((left) => left.id === id && left.lineage.serial < serial)?.lineage;
    return (this.#currentIds.get(lineage) ?? page.id) === page.id ? lineage : undefined;
  }

  /** Front matter gets copied to new pages, so a name only counts if it's free and just one page claims it. */
  #readDeclarations(): ReadonlyMap<string, string> {
    const claims = [...this.#pages.values()].flatMap((page) =>
      (page.facts.movedFrom ?? []).map((name) => ({ page, name, id: toPageId(toPageFile(name)) })),
    );
    const claimsById = Map.groupBy(claims, ({ id }) => id);
    const declared = new Map<string, string>();
    for (const { page, name, id } of claims) {
      const claimant = claimsById.get(id)!.find((other) => other.page !== page)?.page;
      const rival = this.#pages.get(id) ?? claimant;
      const isDraft = rival === undefined && page.dir.has(toPageFile(name)) && toPageFile(name) !== page.source.file;
      const deleted = claimant === undefined ? this.#findDeclaredPage(id, page) : undefined;
      if (rival === page || (rival === undefined && !isDraft)) declared.set(id, page.id);
      // The name's new page has the URL, but not the deleted page's threads and reviews.
      else if (deleted !== undefined) this.#adopt(deleted, page.id);
      else {
        const problem = `"movedFrom: ${name}" is ignored, because ${rival?.source.file ?? toPageFile(name)} also uses that name.`;
        page.source.warn(1, problem, "Keep it only on the page that was moved.");
      }
    }
    return declared;
  }

  #reportResemblance(page: PageLinks): void {
    const file = this.#findVersion(page)?.resembles;
    if (file === undefined || page.facts.movedFrom !== undefined || this.#pages.has(toPageId(file))) return;
    page.source.warn(
      1,
      `This page resembles the deleted ${file}, but not enough to take over its URL, threads, and reviews.`,
      `If it's the same page, add "movedFrom: ${file.slice("pages/".length)}" to its front matter. If not, add "movedFrom: []".`,
    );
  }

  /**
   * @param ids The IDs that lead to the page now, starting with its own.
   * @param givenUp The IDs that it has left.
   */
  #listExclusiveIds(page: PageLinks, ids: readonly string[], givenUp: readonly string[]): readonly string[] {
    const own = this.#findVersion(page)?.lineage;
    const isOwn = (lineage: Lineage | undefined): boolean =>
      lineage === own || this.#currentIds.get(lineage) === page.id;
    return [...new Set([...ids, ...givenUp])].flatMap((id) => {
      const holders = new Set<Lineage | undefined>(this.#departuresById.get(id)?.map(({ lineage }) => lineage));
      if (ids.includes(id)) holders.add(own);
      return [...holders].flatMap((holder, index) => (isOwn(holder) ? [index === 0 ? id : `${id}~${index + 1}`] : []));
    });
  }

  /** Returns the records by page ID. */
  listRecords(): ReadonlyMap<string, PageRecord> {
    const formerIds = Map.groupBy(this.#moves.keys(), (id) => this.#moves.get(id));
    const lineages = Map.groupBy(this.#currentIds.keys(), (lineage) => this.#currentIds.get(lineage));
    // A page with a hashed ID may have been published without the hash.
    const departures = Map.groupBy(
      this.#departures.flatMap((left) => [left, { ...left, id: toPageId(left.file) }]),
      ({ id }) => id,
    );
    const departuresByPage = Map.groupBy(this.#departures, ({ lineage }) => this.#currentIds.get(lineage));
    return new Map(
      [...this.#pages].map(([id, page]) => {
        const version = this.#findVersion(page);
        const origin = version?.lineage.origins[0];
        const origins = (lineages.get(id) ?? []).flatMap((lineage) => lineage?.origins ?? []);
        // A new page can have the `HASH:PATH` origin of a deleted one with its name, so that form proves nothing here.
        const predecessors = [id, toPageId(page.source.file), ...(formerIds.get(id) ?? [])]
          .flatMap((name) => departures.get(name) ?? [])
          .flatMap(({ lineage }) => (this.#currentIds.get(lineage) === id ? [] : lineage.origins.slice(0, 1)));
        const givenUp = (departuresByPage.get(id) ?? []).map((left) => left.id);
        const { status, date, movedFrom = [] } = page.facts;
        const leftFiles = [...(departuresByPage.get(id) ?? []).map(({ file }) => file), ...movedFrom.map(toPageFile)];
        const { dir, source, hash } = page;
        return [
          id,
          {
            dir: dir.path,
            file: source.file,
            hash,
            origin,
            otherOrigins: origins.filter((other) => other !== origin),
            predecessors: [...new Set(predecessors)],
            created: version?.lineage.created,
            changed: version?.changed,
            status,
            date,
            formerIds: formerIds.get(id) ?? [],
            formerFiles: leftFiles.filter((file) => this.#moves.get(toPageId(file)) === id),
            exclusiveIds: this.#listExclusiveIds(page, [id, ...(formerIds.get(id) ?? [])], givenUp),
            named: version?.namedIn.time,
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
      const left = this.#departuresById.get(practice)?.find(({ isAfter }) => isAfter(entry));
      const to = left === undefined ? (this.#moves.get(practice) ?? practice) : this.#currentIds.get(left.lineage);
      if (to === practice || (to === undefined && !isInUse)) return [entry];
      if (to !== undefined) return [{ ...entry, practice: to }];
      const problem = `This entry is ignored, because it's about a deleted page that was also called "${practice}".`;
      warnings.push(
        new ContentError(
          entry,
          problem,
          `Remove it. If it's the same page, add "movedFrom: ${practice}" to its front matter.`,
        ),
      );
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
