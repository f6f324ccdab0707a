/**
 * The sentences that depend on which chapters have been reviewed. The build writes each from the ledger, along with its
 * data, and the browser writes it again once it has the reviews that were signed on the server.
 */
import { englishAttribution } from "@fieldbook/content/browser";
import type { AttributionText } from "@fieldbook/content/browser";
import { uiText } from "./i18n/ui-text.ts";

/** A chapter's ID, and the day of its latest review as YYYY-MM-DD. */
export interface ChapterReview {
  readonly id: string;
  readonly day?: string | undefined;
}

export type ReviewNotice = { readonly chapters: readonly ChapterReview[] } & (
  | { readonly kind: "attribution"; readonly company: string; readonly isChanged: boolean }
  | { readonly kind: "lessons" | "briefs" }
);

const germanAttribution: AttributionText = {
  stock: "Allgemeiner Rat von Fieldbook, entworfen von einem KI-Modell.",
  describeInvolvement({ company, isChanged, reviewed }) {
    if (reviewed !== undefined)
      return `${company} hat ihn ${isChanged ? "" : "nicht "}geändert und das Kapitel zuletzt am ${reviewed} geprüft.`;
    return isChanged
      ? `${company} hat ihn geändert, aber keine Prüfung vermerkt.`
      : `${company} hat ihn weder geprüft noch geändert.`;
  },
};

export const attributionText = uiText.tag === "de" ? germanAttribution : englishAttribution;

export function describeNotice(notice: ReviewNotice): string {
  const { chapters } = notice;
  const reviewed = chapters.filter(({ day }) => day !== undefined).length;
  switch (notice.kind) {
    case "attribution":
      return attributionText.describeInvolvement({ ...notice, reviewed: chapters[0]?.day });
    case "lessons":
      return reviewed === 0 ? "no person has reviewed it yet" : `a person has reviewed ${reviewed} of its lessons`;
    case "briefs":
      if (reviewed === chapters.length) return "A person has reviewed each of these briefs.";
      return `No human has reviewed ${reviewed === 0 ? "" : `${chapters.length - reviewed} of `}these briefs yet.`;
  }
}
