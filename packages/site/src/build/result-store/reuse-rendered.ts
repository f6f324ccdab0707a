/** The inputs that decide whether something rendered for the stock handbook is also right for an edition. */
import type { Chapter } from "@fieldbook/content";
import { hasResultStore, reuse } from "@fieldbook/content/browser";
import type { ResultGroup } from "@fieldbook/content/browser";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { findFollowUp } from "../data/follow-ups.ts";
import { findClaimView, getEditionNumber } from "../data/site-book.ts";
import type { SiteBook } from "../data/site-book.ts";
import { hashInputs } from "./stored-results.ts";

/** Like `reuse`, for a result that can contain UI text. */
export const reuseRendered = <Result>(inputs: readonly unknown[], render: () => Result): Result =>
  reuse("html", [uiText.tag, ...inputs], render);

/** Reuses a stock claim's result. A claim contains functions and can't be hashed, so a changed one is always rendered. */
export const reuseForClaim = <Result>(
  id: string,
  book: SiteBook,
  inputs: readonly unknown[],
  render: () => Result,
): Result => (!hasResultStore() || book.changedClaims.includes(id) ? render() : reuseRendered([...inputs, id], render));

/**
 * Hashes a chapter with its overrides, plus the data that `renderOptions` reads for it. Returns `undefined` if the
 * chapter mentions a claim that the edition changed, because that claim can't be hashed.
 */
function hashChapter(chapter: Chapter, book: SiteBook): string | undefined {
  const { changedClaims, claims, glossary } = book;
  // Figures, numbers, and boxes all name claims, so any mention counts.
  const text = changedClaims.length === 0 ? "" : JSON.stringify(chapter.blocks);
  if (changedClaims.some((id) => text.includes(id))) return undefined;
  const picturedClaims = chapter.blocks.flatMap((block) => (block.kind === "lens" ? (block.picture ?? []) : []));
  return hashInputs([
    chapter,
    chapter.terms.map((term) => glossary.get(term)),
    chapter.numbers.map((number) => getEditionNumber(book, number)),
    [...chapter.claims, ...picturedClaims].map((id) => findClaimView(id, book)),
    chapter.blocks.flatMap((block) =>
      block.kind === "lens" && block.decision ? (findFollowUp(block.decision, book)?.question ?? []) : [],
    ),
    // A guess or a step can depend on a claim in another chapter.
    changedClaims.map((id) => [id, claims.get(id)?.experiment.id, book.here.has(id)]),
  ]);
}

const hashesByBook = new WeakMap<SiteBook, Map<Chapter, string | undefined>>();

/**
 * Reuses the text of a chapter, one of its answers, or an ordinary page.
 *
 * @param inputs The step's name, and anything that `render` reads besides the chapter and `renderOptions`.
 */
export function reuseForChapter<Result>(
  chapter: Chapter,
  book: SiteBook,
  inputs: readonly unknown[],
  render: () => Result,
  group: ResultGroup = "html",
): Result {
  if (!hasResultStore()) return render();
  const hashes = hashesByBook.get(book) ?? new Map<Chapter, string | undefined>();
  hashesByBook.set(book, hashes);
  if (!hashes.has(chapter)) hashes.set(chapter, hashChapter(chapter, book));
  const hash = hashes.get(chapter);
  return hash === undefined ? render() : reuse(group, [uiText.tag, ...inputs, hash], render);
}
