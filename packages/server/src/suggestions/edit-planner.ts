/** Works out the change that a suggestion would make to the edition's files. It only reads them. */
import { bookDir } from "@fieldbook/book/dir";
import type { SuggestionCheck } from "@fieldbook/content/discussion";
import type * as Edits from "@fieldbook/content/edits";
import type { PublishedText } from "../anchors/published-text.ts";
import { VersionedCache } from "../versioned-cache.ts";
import type { QuoteLocation } from "./quote-location.ts";

export interface ApplicableEdit {
  readonly edit: Edits.SourceEdit;
  /** Whether it removes a link, a citation, or other formatting. */
  readonly removesMarkup: boolean;
  /** The lines that it removes and adds, with the rest of their block. */
  readonly diff: readonly Edits.DiffLine[];
  readonly file: string;
  /** The block's text after the edit. The built page has to contain it. */
  readonly expected: { readonly chapter: string; readonly text: string };
}

export type Plan = ApplicableEdit | { readonly problem: string };

/** The Markdown parser takes memory that most servers never need. */
export const loadEdits = (): Promise<typeof Edits> => import("@fieldbook/content/edits");

/** Parsing can be quadratic, and it blocks every other request. A line of 3,000 dashes and spaces takes about 20 s. */
const maxAddedLength = 1_000;

const maxCachedLength = 2_000_000;

function planTarget(edits: typeof Edits, target: Edits.EditTarget, suggestion: string): ApplicableEdit {
  const { edit, lostMarkup } = edits.planEdit(target, suggestion, { maxAddedLength, rejectsMarkup: true });
  const { chapter, block, quote } = target;
  const text = block.text.slice(0, quote.start) + suggestion + block.text.slice(quote.end);
  const diff = edits.listDiffLines(edit);
  const file = edits.getEditedFile(edit);
  return { edit, removesMarkup: lostMarkup !== undefined, diff, file, expected: { chapter, text } };
}

/** Returns an action's result, or the reason that the suggestion can't be applied. */
async function catchEditError<Result>(
  action: (edits: typeof Edits) => Result,
): Promise<Result | { readonly problem: string }> {
  const edits = await loadEdits();
  try {
    return action(edits);
  } catch (error) {
    if (error instanceof edits.EditError) return { problem: error.message };
    throw error;
  }
}

export class EditPlanner {
  readonly #sources: Edits.PublishedSources;
  readonly #editionDir: string;
  /** Every view of a thread needs its plans. They don't change, because a planner only reads the published files. */
  readonly #plans = new VersionedCache<Plan>(maxCachedLength);

  constructor(sources: NonNullable<PublishedText["sources"]>, editionDir: string) {
    this.#sources = sources;
    this.#editionDir = editionDir;
  }

  /** @param location `undefined` if the page no longer has the quote. */
  async plan(location: QuoteLocation | undefined, suggestion: string): Promise<Plan> {
    const target = await catchEditError((edits) => this.#findTarget(edits, location));
    if ("problem" in target) return target;
    const key = JSON.stringify([target.chapter, target.block.id, target.quote, suggestion]);
    const plan = this.#plans.get(key, 0) ?? (await catchEditError((edits) => planTarget(edits, target, suggestion)));
    this.#plans.set(key, 0, plan, key.length + JSON.stringify(plan).length);
    return plan;
  }

  /** Without a suggestion, this only checks that the quote's block can be changed. */
  async check(location: QuoteLocation | undefined, quote: string, suggestion?: string): Promise<SuggestionCheck> {
    const drafted = await catchEditError((edits) => ({
      draft: edits.draftSuggestion(this.#findTarget(edits, location)),
    }));
    if ("problem" in drafted) return { draft: quote, verdict: "fails", ...drafted };
    if (suggestion === undefined) return { ...drafted, verdict: "unknown", problem: null };
    const plan = await this.plan(location, suggestion);
    return "problem" in plan
      ? { ...drafted, verdict: "fails", ...plan }
      : { ...drafted, verdict: "applies", problem: null };
  }

  #findTarget(edits: typeof Edits, location: QuoteLocation | undefined): Edits.EditTarget {
    if (location === undefined) throw new edits.EditError("The text has changed since this thread was started.");
    const source = this.#sources.blocks[`${location.chapter}#${location.block.id}`];
    // A title comes from a file's front matter, or from a heading that the build has moved.
    if (source === undefined && location.block.kind === "heading")
      throw new edits.EditError("A suggestion can't change a title.");
    if (source === undefined) throw edits.createGeneratedTextError();
    if (source.edition !== undefined && source.edition !== this.#sources.edition)
      throw new edits.EditError(
        `This text belongs to the base edition "${source.edition}", so it has to change there.`,
      );
    const dir = source.edition === undefined ? bookDir : this.#editionDir;
    return { ...location, source, fileText: edits.readPublishedFile(this.#sources, source, dir) };
  }
}
