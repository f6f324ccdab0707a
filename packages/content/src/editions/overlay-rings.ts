import type { BookDraft } from "../assemble/assemble-book.ts";
import { ContentError } from "../content-error.ts";
import { indexLatestEntries, parseLedger } from "../lifecycle/ledger.ts";
import type { Ledger, LedgerEntry } from "../lifecycle/ledger.ts";
import { getLatestReview, getCurrentRing } from "../lifecycle/ledger-status.ts";
import type { EditionPlan } from "./edition-file.ts";
import type { EditionDir } from "./edition-dir.ts";
import type { Override } from "./override.ts";

type PartDraft = BookDraft["parts"][number];

interface EditionRings {
  readonly parts: readonly PartDraft[];
  readonly ledger: Ledger;
  readonly overrides: readonly Override[];
}

/**
 * Applies the edition's ring decisions after the base's. The `from` ring of a chapter's first entry acts as its pin: if
 * the base's ring has changed since, the page shows a notice.
 *
 * @throws ContentError
 */
export function overlayRings(
  parts: readonly PartDraft[],
  baseLedger: Ledger,
  plan: EditionPlan,
  dir: EditionDir,
): EditionRings {
  const pages = new Set(parts.flatMap((part) => part.pages.map(({ draft }) => draft.id)));
  const editionLedger = dir.has("ledger.yaml")
    ? parseLedger(dir.read("ledger.yaml"), dir.resolvePath("ledger.yaml"), true)
    : [];
  const isOrdinaryPage = (id: string): boolean => id.startsWith("pages/") && !pages.has(id);
  const retained = baseLedger.filter(({ practice }) => pages.has(practice) || isOrdinaryPage(practice));
  const before = indexLatestEntries(retained);
  const ledger = [...retained, ...editionLedger];
  const added = new Set(plan.pages?.flatMap(({ add }) => add ?? []));
  const overrides = listFirstEntries(editionLedger).flatMap((entry) => {
    const isOwn = added.has(entry.practice) || isOrdinaryPage(entry.practice);
    const base = before.get(entry.practice)?.to ?? (isOwn ? undefined : "assess");
    return buildOverrides(entry, base, plan);
  });
  const withRings = parts.map((part) => ({
    ...part,
    pages: part.pages.map((page) => {
      const { draft } = page;
      const { review } = getLatestReview(editionLedger, draft.id);
      const ring = getCurrentRing(ledger, draft.id);
      const status = review === undefined ? { ring } : { ring, review: { ...review, isFromEdition: true as const } };
      return { ...page, draft: { ...draft, frontMatter: { ...draft.frontMatter, ...status } } };
    }),
  }));
  return { parts: withRings, ledger, overrides };
}

function listFirstEntries(ledger: Ledger): readonly LedgerEntry[] {
  const seen = new Set<string>();
  return ledger.filter(({ practice }) => !seen.has(practice) && seen.add(practice).has(practice));
}

function buildOverrides(
  entry: LedgerEntry,
  base: LedgerEntry["to"] | undefined,
  plan: EditionPlan,
): readonly Override[] {
  const location = { path: entry.path, line: entry.line };
  if (entry.to === "withdrawn") {
    const hint = `Add hide: ${entry.practice} under pages: in ${plan.path}.`;
    throw new ContentError(location, "An edition can hide a page, but not withdraw a practice.", hint);
  }
  if (base === undefined) {
    if (entry.from === undefined) return [];
    throw new ContentError(location, `"${entry.practice}" has no ring in the base.`, "Remove `from`.");
  }
  // A signed review that leaves the ring where it is changes nothing in the handbook.
  if (entry.review !== undefined && entry.to === base && (entry.from ?? "assess") === base) return [];
  return [
    {
      edition: plan.title,
      target: "ring",
      id: entry.practice,
      action: "replace",
      why: entry.why,
      location,
      state: entry.from === base ? "fits" : "base changed",
      baseThen: entry.from,
      now: { hash: base, text: base },
      ours: entry.to,
    },
  ];
}
