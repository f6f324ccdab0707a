/** A sample of what `hide-every-id.nightly.test.ts` and `replace-every-id.nightly.test.ts` check. */
import { expect, it } from "vitest";
import manifest from "../../../package.json" with { type: "json" };
import { hashContent } from "../../../packages/content/src/parse/canonical-text.ts";
import { shareResults } from "../../../packages/site/src/build/result-store/stored-results.fixture.ts";
import { toKey } from "./descent.ts";
import { findProblems, isInTodaysBook, variants } from "./override-targets.ts";
import { targets, versions } from "./released-targets.ts";
import type { Target } from "./released-targets.ts";

shareResults();

const seed = manifest.version;

function pickOnePerChapter(candidates: readonly Target[]): readonly Target[] {
  const shuffled = candidates
    .map((target) => ({ target, order: hashContent(seed, toKey(target)) }))
    .toSorted((a, b) => a.order.localeCompare(b.order));
  return [...new Map(shuffled.map(({ target }) => [target.chapter, target])).values()];
}

const gone = targets.filter((target) => !isInTodaysBook(target));
// A heading that just left the book is the likeliest to be forwarded to the wrong place, so all of those are included.
const recentHeadings = gone.filter(({ kind, version }) => kind === "heading" && versions.indexOf(version) < 2);
const picked = [...pickOnePerChapter(targets.filter(isInTodaysBook)), ...pickOnePerChapter(gone), ...recentHeadings];
const sample = [...new Map(picked.map((target) => [toKey(target), target])).values()];

it.each(variants)("only changes the descendants of released blocks ($action, pinned: $isPinned)", (variant) => {
  expect(findProblems(sample, variant)).toEqual([]);
});
