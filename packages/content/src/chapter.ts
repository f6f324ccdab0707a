import type { Blockquote, Code, List, Paragraph, PhrasingContent, RootContentMap, Table, ThematicBreak } from "mdast";
import type { ClaimView } from "./parse/claim-view.ts";
import type { SourceLocation } from "./content-error.ts";
import type { FrontMatter, MovedTarget } from "./parse/front-matter.ts";
import type { Override } from "./editions/override.ts";
import type { Comparison, Decision } from "./leaders/model.ts";
import type { Lens } from "./lens.ts";
import type { QuotedNumber } from "./parse/quoted-number.ts";
import type { PageTest } from "./runbook-tests/page-test.ts";
import type { Source } from "./assemble/sources.ts";
import type { TwoBars } from "./parse/two-bars.ts";
import type { Calculator } from "./calculators/calculator.ts";

/** Maps former heading and claim IDs to current IDs. */
export type FormerIds = ReadonlyMap<string, string>;

/** A `::step`, which changes the picture beside the text, or a `::guess`. */
export interface Cue {
  readonly kind: "step" | "guess";
  /** A step without an ID removes the picture. */
  readonly id: string | undefined;
  readonly location: SourceLocation;
}

interface BlockBase {
  /**
   * Unique in the chapter: a claim ID, a heading slug, `the-brief`, or `b-` plus the hash. It's stable until the
   * block itself is edited, even if other blocks are added or removed.
   */
  readonly id: string;
  /** A 12-digit hex hash of the block's kind and canonical text. */
  readonly hash: string;
  /** The text without formatting. */
  readonly text: string;
  /** The lenses that show the block. */
  readonly lenses: readonly Lens[];
  /** The path for error messages, if the block isn't in the chapter's own file. */
  readonly file?: string;
  /** The 1-based line in its file. */
  readonly line: number;
  /** ID of the heading above the block, or `undefined` in the introduction. */
  readonly section: string | undefined;
  /** The edition's override, if this block has one. */
  readonly override?: Override;
  /** The steps and guesses directly above the block. */
  readonly cues?: readonly Cue[];
}

/** The front matter of a file in `answers/`. */
export interface AnswerMetadata {
  /** The file's name. It's the heading's ID too, whatever the title says. */
  readonly id: string;
  /** The answer's former title. Search still matches it, and editions' pins made with it stay current. */
  readonly formerTitle?: string | undefined;
  readonly topic: string | undefined;
  /** The exact error messages that the answer explains. */
  readonly errors: readonly string[];
  /** The former locations of the answers that were merged into this one. */
  readonly merged?: readonly MovedTarget[] | undefined;
  /** The questions that an edition's file adds, for search. */
  readonly questions?: readonly string[] | undefined;
}

export interface HeadingBlock extends BlockBase {
  readonly kind: "heading";
  readonly depth: 2 | 3 | 4;
  readonly content: readonly PhrasingContent[];
  /** Set if the section comes from a file in `answers/`. */
  readonly answer?: AnswerMetadata;
}

/** An ordinary Markdown block. */
export interface TextBlock extends BlockBase {
  readonly kind: "paragraph" | "list" | "table" | "code" | "quote" | "rule";
  readonly content:
    | Paragraph
    | List
    | Table
    | Code
    | Blockquote
    | RootContentMap["question"]
    | ThematicBreak
    | RootContentMap["htmlElement" | "incident"];
}

/** A placeholder for a live claim. */
export interface ClaimBlock extends BlockBase {
  readonly kind: "claim";
  readonly claim: string;
  readonly view?: ClaimView;
}

/** An item in a manager's checklist. */
export interface Check {
  /** Unique in the chapter. Chosen by the author, so it survives rewording. A box without a headline uses its text's hash. */
  readonly id: string;
  readonly text: string;
  /** The evidence that the item is satisfied. */
  readonly evidence: string | undefined;
}

/** A brief, a decision, or a `:::lens` box for one audience. */
export interface LensBlock extends BlockBase {
  readonly kind: "lens";
  /** A brief or a decision counts as the manager's box, because it has the checklist. */
  readonly for: "manager" | "executive";
  /** Absent in a `:::lens` box. */
  readonly form?: "brief" | "decision";
  readonly blocks: readonly TextBlock[];
  readonly checks: readonly Check[];
  /** The manager's question or the executive's takeaway, which is also the first block. Absent in a free-form box. */
  readonly headline?: string;
  /** The claim whose figure the executive sees. */
  readonly picture?: string;
  /** A bar chart to show instead of the claim's own figure. */
  readonly bars?: TwoBars;
  /** A calculator for the manager's own numbers. */
  readonly sum?: Calculator;
  /** The calculator's question, if it isn't the box's. */
  readonly sumTitle?: string;
  /** A brief's picture. */
  readonly comparison?: Comparison;
  readonly decision?: Decision;
}

export type Block = HeadingBlock | TextBlock | ClaimBlock | LensBlock;

/** A link to another chapter, validated once the whole book is loaded. */
export interface Reference {
  readonly chapter: string;
  readonly fragment: string | undefined;
  /** The path for error messages, if the link isn't in the chapter's own file. */
  readonly file?: string | undefined;
  readonly line: number;
}

/** A parsed chapter, used by pages, exports, discussions, and editions. */
export interface Chapter extends FrontMatter {
  /** The directory and file name, such as "operate/ducks-in-a-row". */
  readonly id: string;
  /** The path for error messages, such as "book/operate/ducks-in-a-row.md". */
  readonly path: string;
  readonly blocks: readonly Block[];
  /** Claim IDs in order of appearance. */
  readonly claims: readonly string[];
  /** The number of an edition's claims that can no longer run, which `claims` leaves out. */
  readonly retiredClaimCount?: number;
  /** Numbers backed by a claim, including those in boxes. */
  readonly numbers: readonly QuotedNumber[];
  /** Keys of the linked glossary terms, in order of first use. */
  readonly terms: readonly string[];
  /** Sources cited by the text and its claims, in bibliography order. */
  readonly sources: readonly Source[];
  readonly references: readonly Reference[];
  readonly formerIds: FormerIds;
  /** All of the edition's overrides, including removals. Absent in the handbook itself. */
  readonly overrides?: readonly Override[];
  /** Set if an edition wrote the whole page. */
  readonly isEditionPage?: true;
  /** The tests that an edition declares with `testedBy`, for the page or its answers. */
  readonly tests?: readonly PageTest[];
}

/** Whether the handbook wrote a block. An edition's page can include one of our answers, whose blocks name their file. */
export const isHandbookText = ({ override, file }: Block, { isEditionPage }: Chapter): boolean =>
  override === undefined && (isEditionPage !== true || file !== undefined);

/** Returns the chapter's name for use in lists. */
export const getChapterSubject = ({ subject, title }: Pick<Chapter, "subject" | "title">): string => subject ?? title;

/** Returns the chapter's root-relative URL. */
export const chapterUrl = (id: string, fragment?: string): string =>
  `/${id}/${fragment === undefined ? "" : `#${fragment}`}`;
