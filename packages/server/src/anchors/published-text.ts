import { indexInSteps } from "@fieldbook/content/anchors";
import type { AnchorChapter, Revision } from "@fieldbook/content/anchors";
import type { PublishedSources } from "@fieldbook/content/edits";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as v from "valibot";
import { StoreError } from "../data/store-error.ts";
import { runGradually } from "./run-gradually.ts";

/** The text the site serves, with its index. */
export interface PublishedText {
  /** A hash of the content. */
  readonly revision: string;
  readonly chapters: readonly AnchorChapter[];
  /** Returns the index, and builds it without holding up requests if this is its first use. */
  readonly loadIndex: () => Promise<Revision>;
  /** Chapter titles by ID, in book order. */
  readonly titles: ReadonlyMap<string, string>;
  /** Claim statements by ID. */
  readonly claims: ReadonlyMap<string, string>;
  /** The pages that an edition wrote. Absent for the handbook, and for a site that doesn't list them. */
  readonly pages?: readonly PublishedPage[] | undefined;
  /** Links to the Git host's editor. The first one that matches a passage applies. */
  readonly editLinks?: readonly v.InferOutput<typeof editLinkSchema>[] | undefined;
  readonly outdatedAnswers?: readonly OutdatedAnswer[] | undefined;
  /** Each block's file and lines. Absent for the handbook, and for a site that doesn't list them. */
  readonly sources?: PublishedSources | undefined;
}

const rangeEntries = { line: v.number(), nextLine: v.optional(v.number()) };

const blockSourceSchema = v.object({
  ...rangeEntries,
  edition: v.optional(v.string()),
  file: v.string(),
  entry: v.optional(v.number()),
  box: v.optional(v.object({ ...rangeEntries, id: v.string(), hash: v.string(), text: v.string() })),
  recipeInfo: v.optional(v.string()),
  isLinked: v.optional(v.literal(true)),
});

const sourcesSchema = v.object({
  edition: v.string(),
  blocks: v.record(v.string(), blockSourceSchema),
  hashes: v.record(v.string(), v.string()),
});

const outdatedAnswerSchema = v.object({
  file: v.string(),
  baseHash: v.string(),
  url: v.string(),
  owner: v.optional(v.string()),
});

/** An edition's replacement for an answer that has since changed in the handbook. `owner` is the edition's. */
export type OutdatedAnswer = v.InferOutput<typeof outdatedAnswerSchema>;

const editLinkSchema = v.object({
  chapter: v.string(),
  /** The IDs of an answer's blocks. Absent for a whole chapter or page. */
  blocks: v.optional(v.array(v.string())),
  url: v.string(),
});

const pageSchema = v.object({
  id: v.string(),
  title: v.string(),
  file: v.string(),
  /** A hash of the file. */
  hash: v.string(),
  /** The commit and path that created it. */
  origin: v.optional(v.string()),
  /** The other origins that it may have been published with. */
  otherOrigins: v.optional(v.array(v.string())),
  /** The origins of other pages that once had one of its IDs. */
  predecessors: v.optional(v.array(v.string())),
  formerIds: v.array(v.string()),
  owner: v.optional(v.string()),
  /** YYYY-MM-DD. */
  reviewed: v.optional(v.string()),
  /** YYYY-MM-DD. The first review is due counting from this date. */
  published: v.optional(v.string()),
  reviewEveryDays: v.number(),
});

export type PublishedPage = v.InferOutput<typeof pageSchema>;

const blockKinds = ["heading", "paragraph", "list", "table", "code", "quote", "rule", "claim"] as const;

const chaptersSchema = v.array(
  v.object({
    id: v.string(),
    blocks: v.array(
      v.object({
        id: v.string(),
        hash: v.string(),
        kind: v.picklist(blockKinds),
        text: v.string(),
        // JSON omits undefined values.
        section: v.optional(v.string()),
        formerly: v.optional(v.array(v.string())),
        answers: v.optional(v.array(v.string())),
      }),
    ),
  }),
);

const textSchema = v.object({
  revision: v.pipe(v.string(), v.regex(/^[0-9a-f]{12}$/)),
  chapters: chaptersSchema,
  pages: v.optional(v.array(pageSchema)),
  editLinks: v.optional(v.array(editLinkSchema)),
  outdatedAnswers: v.optional(v.array(outdatedAnswerSchema)),
  sources: v.optional(sourcesSchema),
  titles: v.record(v.string(), v.string()),
  claims: v.record(v.string(), v.string()),
});

const withSections = (chapters: v.InferOutput<typeof chaptersSchema>): readonly AnchorChapter[] =>
  chapters.map(({ id, blocks }) => ({ id, blocks: blocks.map((block) => ({ ...block, section: block.section })) }));

/** Builds an index without holding up requests. The whole handbook takes several hundred milliseconds. */
export const indexGradually = (chapters: readonly AnchorChapter[]): Promise<Revision> =>
  runGradually(indexInSteps(chapters));

/** Parses stored chapters. */
export const readChapters = (json: string): readonly AnchorChapter[] =>
  withSections(v.parse(chaptersSchema, JSON.parse(json)));

/**
 * Reads the text published by the site build.
 *
 * @returns Undefined if the site was built without it. Threads then attach only to chapters.
 * @throws StoreError if the file is invalid.
 */
export function readPublishedText(siteDir: string): PublishedText | undefined {
  const path = join(siteDir, "published", "text.json");
  let json: string;
  try {
    json = readFileSync(path, "utf8");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw error;
  }
  try {
    const { revision, chapters, titles, claims, ...edition } = v.parse(textSchema, JSON.parse(json));
    const parsed = withSections(chapters);
    let indexing: Promise<Revision> | undefined;
    return {
      revision,
      chapters: parsed,
      ...edition,
      // Built lazily, because it's rarely needed unless the text has changed.
      loadIndex: () => (indexing ??= indexGradually(parsed)),
      titles: new Map(Object.entries(titles)),
      claims: new Map(Object.entries(claims)),
    };
  } catch (error) {
    throw new StoreError(`${path} is invalid. Rebuild the site.`, { cause: error });
  }
}
