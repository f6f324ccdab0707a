import type { Chapter } from "../chapter.ts";
import { extractReviewItems } from "../extract/review-items.ts";
import type { ReviewGroup } from "../extract/review-items.ts";
import { computeTestDigest, readSnippetResult, snippetTests } from "../extract/snippet-tests.ts";
import type { SnippetTest } from "../extract/snippet-tests.ts";

/** @deprecated Use `AnchorLocation`. */
export type { AnchorLocation as AnchorPlace } from "../anchors/resolve-anchors.ts";

/** @deprecated Use `CodeMeta`. */
export type { CodeMeta as CodeUse } from "../extract/snippets.ts";

/** @deprecated Use `SourceLocation`. */
export type { SourceLocation as Place } from "../content-error.ts";

/** @deprecated Use `ReviewItem`. */
export type { ReviewItem as ReviewLine } from "../extract/review-items.ts";

/** @deprecated Use `UnmetCriterion`. */
export type { UnmetCriterion as Shortfall } from "../lifecycle/criteria.ts";

/** @deprecated Use `CriteriaContext`. */
export type { CriteriaContext as Standing } from "../lifecycle/criteria.ts";

/** @deprecated Use `SnippetResult`. */
export type { SnippetResult as TriedBlocks } from "../extract/snippet-tests.ts";

/** @deprecated Use `extractAlertRules`. */
export { extractAlertRules as alertRules } from "../extract/alert-rules.ts";

/** @deprecated Use `collectChapterChecks`. */
export { collectChapterChecks as chapterChecks } from "../extract/chapter-checks.ts";

/** @deprecated Use `resolveChapterId`. */
export { resolveChapterId as chapterIdIn } from "../assemble/parts.ts";

/** @deprecated Use `renderChapterMarkdown`. */
export { renderChapterMarkdown as chapterMarkdown } from "../render/chapter-markdown.ts";

/** @deprecated Use `extractCodeBlocks`. */
export { extractCodeBlocks as codeBlocks } from "../extract/snippets.ts";

/** @deprecated Use `parseCodeMeta`. */
export { parseCodeMeta as codeUseOf } from "../extract/snippets.ts";

/** @deprecated Use `computeBarLengths`. */
export { computeBarLengths as countBars } from "../parse/two-bars.ts";

/** @deprecated Use `addReviews`. */
export { addReviews as enterReviews } from "../lifecycle/add-reviews.ts";

/** @deprecated Use `suggestNames`. */
export { suggestNames as offerNames } from "@fieldbook/input";

/** @deprecated Use `collectReviewFacts`. */
export { collectReviewFacts as reviewFacts } from "../lifecycle/review-status.ts";

/** @deprecated Use `getChapterSubject`. */
export { getChapterSubject as subjectOf } from "../chapter.ts";

/** @deprecated Use `formatFeed`. */
export { formatFeed as writeFeed } from "../lifecycle/feeds.ts";

/** @deprecated Use `extractReviewItems`. */
export const reviewLines = (
  chapter: Pick<Chapter, "blocks">,
  heading: string,
): readonly (ReviewGroup & { readonly lines: ReviewGroup["items"] })[] =>
  extractReviewItems(chapter, heading).map((group) => ({ ...group, lines: group.items }));

/** @deprecated Use `SnippetTest`. */
export interface CopiedTest extends Pick<SnippetTest, "chapter" | "name" | "files" | "text"> {
  readonly triedFile: string;
}

const toSnippetTest = (test: CopiedTest): SnippetTest => ({ path: undefined, ...test, resultFile: test.triedFile });

/** @deprecated Use `snippetTests`. */
export const copiedTests = (bookDir: string, chapter: Pick<Chapter, "id" | "blocks">): readonly CopiedTest[] =>
  snippetTests(bookDir, chapter).map((test) => ({ ...test, triedFile: test.resultFile }));

/** @deprecated Use `computeTestDigest`. */
export const digestOfTest = (test: CopiedTest): string => computeTestDigest(toSnippetTest(test));

/** @deprecated Use `readSnippetResult`. */
export const readTried = (test: CopiedTest): ReturnType<typeof readSnippetResult> =>
  readSnippetResult(toSnippetTest(test));
