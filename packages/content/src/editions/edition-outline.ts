import type { Chapter } from "../chapter.ts";
import type { LinkSource, PageReader } from "../pages/draft-page.ts";
import type { PageTraits } from "../pages/page-outline.ts";
import { collectTraits, listLinkTargets } from "../pages/page-outline.ts";
import type { Vocabulary } from "../parse/inline.ts";
import type { DirectoryOwners } from "./directory-owners.ts";

/** The plain data that it takes to read one ordinary page again, besides the other pages' `Chapter`s. */
export interface EditionOutline {
  /** By ID, for the ordinary pages and the edition's own chapters. */
  readonly traits: ReadonlyMap<string, PageTraits>;
  /** The anchors in the files in `answers/`, each with its chapter's ID. */
  readonly answers: readonly Pick<LinkSource, "id" | "anchors">[];
  /** The IDs that links name, and that are hashes of a block's text. */
  readonly namedBlocks: ReadonlySet<string>;
  /** The targets of all links, as `PAGE#BLOCK`. */
  readonly linkTargets: ReadonlySet<string>;
  /** The paths, for messages, of the files that other pages include. */
  readonly included: ReadonlySet<string>;
  /** The titles in each `SUMMARY.md`, by file. */
  readonly labels: ReadonlyMap<string | undefined, string | undefined>;
  /** The IDs of the pages and blocks that the edition hides. */
  readonly hidden: ReadonlySet<string>;
  /** The next `publishDate` or `expiryDate`, in milliseconds since 1970, or `Infinity`. */
  readonly validUntil: number;
  readonly companies: readonly string[];
  readonly owners: DirectoryOwners;
  readonly vocabulary: Pick<Vocabulary, "merges" | "rerunClaims" | "retiredClaims">;
}

interface Assembly extends Pick<EditionOutline, "labels" | "hidden"> {
  readonly reader: PageReader;
  readonly vocabulary: Vocabulary;
  readonly citations: ReadonlyMap<string, ReadonlySet<string>>;
}

/** @param pages Everything that's published, with its links resolved. */
export function outlineEdition(pages: readonly Chapter[], assembly: Assembly): EditionOutline {
  const { reader, citations, labels, hidden } = assembly;
  const { merges, rerunClaims, retiredClaims } = assembly.vocabulary;
  const ownPages = pages.filter(({ id }) => reader.pages.has(id));
  const namedBlocks = [
    ...[...reader.pages.values(), ...reader.answers].flatMap((file) => file.namedBlocks),
    ...pages.flatMap(({ references }) => references.flatMap(({ fragment }) => fragment ?? [])),
  ];
  const traits = collectTraits(ownPages, reader, citations);
  return {
    traits,
    linkTargets: new Set(pages.flatMap((page) => traits.get(page.id)?.linkTargets ?? listLinkTargets(page))),
    answers: reader.answers.map(({ id, anchors }) => ({ id, anchors })),
    namedBlocks: new Set(namedBlocks),
    included: reader.included,
    labels,
    hidden,
    validUntil: reader.unpublished.validUntil,
    companies: reader.companies,
    owners: reader.owners,
    vocabulary: { merges, rerunClaims, retiredClaims },
  };
}
