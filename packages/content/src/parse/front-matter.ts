import { textSchema } from "@fieldbook/input";
import * as v from "valibot";
import { ContentError } from "../content-error.ts";
import type { PageIncident } from "../pages/page-incident.ts";
import type { SourceLocation } from "../content-error.ts";
import { addDays } from "../date.ts";
import { dateSchema, keySchema, readYaml } from "../yaml-data.ts";
import { blankFrontMatter, findFrontMatter, opensFrontMatter } from "./find-front-matter.ts";

/** Maturity levels for a practice. */
export const rings = ["ready for production", "trial", "assess", "hold"] as const;
export type Ring = (typeof rings)[number];

const defaultReviewEveryDays = 180;

const reviewDaysProblem = "the review interval must be 1 to 730 days";

export const movedTargetSchema = v.pipe(
  v.string("expected a chapter and an ID"),
  v.regex(/^[a-z0-9-]+\/[a-z0-9-]+#[a-z0-9-]+$/, "expected a chapter and an ID, such as operate/queues#backlogs"),
  v.transform((target): MovedTarget => {
    const [chapter = "", fragment = ""] = target.split("#");
    return { chapter, fragment };
  }),
);

const frontMatterSchema = v.strictObject({
  title: textSchema,
  /** The chapter's topic in standard terms, used as its name in lists. Defaults to the title. */
  subject: v.optional(textSchema),
  subtitle: textSchema,
  /** One or two plain sentences for lists of chapters. */
  summary: textSchema,
  /** The person responsible for the chapter, if any. */
  owner: v.optional(textSchema),
  /** Maps former block IDs to current IDs. */
  formerly: v.optional(v.record(keySchema, keySchema)),
  /** Maps the IDs of headings and claims that are now in another chapter to their new locations. */
  moved: v.optional(v.record(keySchema, movedTargetSchema)),
  /** The IDs in `formerly` or `moved` whose headings were cut. They forward links, but not an edition's entries. */
  cutHeadings: v.optional(v.array(keySchema, "expected a list of heading IDs")),
  /** The heading IDs of the answers that people need during an incident. */
  emergencies: v.optional(v.array(keySchema, "expected a list of heading IDs")),
  /** The review interval, in days. */
  reviewEveryDays: v.optional(
    v.pipe(
      v.number("expected a number of days"),
      v.integer("expected a whole number of days"),
      v.minValue(1, reviewDaysProblem),
      v.maxValue(730, reviewDaysProblem),
    ),
    defaultReviewEveryDays,
  ),
  /** Accepted from older pages; the ledger decides the ring. */
  ring: v.optional(v.picklist(rings, `expected one of ${rings.join(", ")}`)),
  /** The date of the owner's last review. Used only for an edition's own pages; handbook reviews are in the ledger. */
  reviewed: v.optional(dateSchema),
});

/** A person's review of a chapter's advice. */
export interface Review {
  /** YYYY-MM-DD. */
  readonly day: string;
  /** The person who signed it. */
  readonly by: string;
  /** The scope of the review, in the reviewer's words. Absent if only the date was recorded. */
  readonly checked?: string;
  /** Where the review is recorded. */
  readonly location: SourceLocation;
  /** Set if it's in an edition's ledger, and not the handbook's. */
  readonly isFromEdition?: true;
}

/** The new location of a heading or claim that moved to another chapter. */
export interface MovedTarget {
  readonly chapter: string;
  readonly fragment: string;
}

/** An answer that the handbook merged into another. */
export interface Merge {
  readonly from: MovedTarget;
  readonly into: MovedTarget;
  /** Its title before the merge. */
  readonly title: string;
  readonly topic: string | undefined;
}

/** An answer as it was before an edition changed its chapter. Its replacement keeps its URL, topic, and errors. */
export interface BaseAnswer {
  readonly id: string;
  readonly topic: string | undefined;
  readonly errors: readonly string[];
  readonly merged?: readonly MovedTarget[] | undefined;
  /** Its heading's ID, followed by the former ones. */
  readonly anchors: readonly [string, ...string[]];
  /** The hash of its text. */
  readonly pin: string;
  /** Absent if the edition replaced the whole chapter. */
  readonly blocks: readonly { readonly id: string; readonly hash: string }[] | undefined;
  /** Set if a base edition had already changed it. */
  readonly isChanged?: true;
}

export interface FrontMatter {
  readonly title: string;
  readonly subject?: string;
  readonly subtitle: string;
  readonly summary: string;
  readonly owner?: string;
  readonly formerly?: Readonly<Record<string, string>>;
  readonly moved?: Readonly<Record<string, MovedTarget>>;
  readonly cutHeadings?: readonly string[];
  readonly emergencies?: readonly string[];
  /** For search: the questions that an edition's page answers, and the error messages that it explains. */
  readonly questions?: readonly string[];
  readonly errors?: readonly string[];
  /** Set for an edition's page that `fieldbook rehearse` can play. It isn't written in the front matter. */
  readonly incident?: PageIncident;
  /** Set when an edition is applied. It isn't written in the page. */
  readonly baseAnswers?: readonly BaseAnswer[];
  /** The IDs of the headings under which an edition hides or replaces something. It isn't written in the page either. */
  readonly changedSections?: readonly string[];
  readonly reviewEveryDays: number;
  /** "assess" until the ledger says otherwise. */
  readonly ring: Ring;
  /** The date of first publication, if known. It isn't written in the page, because editions pin that text. */
  readonly published?: string;
  /** The latest review, if any. */
  readonly review?: Review;
}

/** Returns the next review's due date, counting from the last review or else from publication. */
export function getReviewDueDate({ review, published, reviewEveryDays }: FrontMatter): string | undefined {
  const since = review?.day ?? published;
  return since === undefined ? undefined : addDays(since, reviewEveryDays);
}

/** A chapter's front matter and body, with line numbers preserved. */
export interface SplitChapter {
  readonly frontMatter: FrontMatter;
  readonly body: string;
}

/**
 * Splits the front matter from a chapter, replacing it with blank lines to preserve line numbers.
 *
 * @throws ContentError if it's missing, unterminated, or invalid
 */
export function splitFrontMatter(text: string, path: string): SplitChapter {
  const { yaml, body } = splitYaml(text, path, "chapter");
  return { frontMatter: readFrontMatter(yaml, path), body };
}

/** Like `splitFrontMatter`, but returns the YAML's lines without parsing them. */
export function splitYaml(text: string, path: string, kind: "chapter" | "answer"): { yaml: string[]; body: string } {
  if (!opensFrontMatter(text)) {
    throw new ContentError({ path, line: 1 }, `The ${kind} has no front matter.`, 'Start it with a "---" line.');
  }
  const parts = findFrontMatter(text.replaceAll("\r\n", "\n"));
  if (parts === undefined) {
    throw new ContentError({ path, line: 1 }, "The front matter isn't closed.", 'Close it with a "---" line.');
  }
  return { yaml: parts.yaml.split("\n").slice(0, -1), body: blankFrontMatter(parts) };
}

export const frontMatterKeys: readonly string[] = Object.keys(frontMatterSchema.entries);

/**
 * @param lines The YAML between the fences.
 * @param directoryOwner The reviewer, if the lines have `reviewed` and no `owner`.
 * @throws ContentError
 */
export function readFrontMatter(lines: readonly string[], path: string, directoryOwner?: string): FrontMatter {
  const { ring = "assess", reviewed, ...data } = readYaml(lines.join("\n"), frontMatterSchema, { path, firstLine: 2 });
  const locate = (key: string): SourceLocation => ({
    path,
    line: lines.findIndex((line) => line.startsWith(`${key}:`)) + 2,
  });
  checkCutHeadings(data, locate("cutHeadings"));
  return { ...data, ring, ...parseOwnerReview(reviewed, data.owner ?? directoryOwner, locate("reviewed")) };
}

function checkCutHeadings(
  { cutHeadings = [], formerly = {}, moved = {} }: Pick<FrontMatter, "cutHeadings" | "formerly" | "moved">,
  location: SourceLocation,
): void {
  const unforwarded = cutHeadings.find((id) => !Object.hasOwn(formerly, id) && !Object.hasOwn(moved, id));
  if (unforwarded === undefined) return;
  throw new ContentError(
    location,
    `"cutHeadings" lists "${unforwarded}", but links to it lead nowhere.`,
    'Check its spelling, or map it to the closest heading under "formerly" or "moved".',
  );
}

function parseOwnerReview(
  day: string | undefined,
  by: string | undefined,
  location: SourceLocation,
): Pick<FrontMatter, "review"> {
  if (day === undefined) return {};
  if (by !== undefined) return { review: { day, by, location } };
  const hint = "Add owner: with the reviewer's name, or remove `reviewed`.";
  throw new ContentError(location, "The front matter says when the chapter was reviewed, but not by whom.", hint);
}
