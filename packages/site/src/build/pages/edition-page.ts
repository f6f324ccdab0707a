import { chapterUrl, describeOverride } from "@fieldbook/content";
import type { Chapter, Override, OverrideTarget } from "@fieldbook/content";
import { getBaseQuotes, isOutdated } from "@fieldbook/content/browser";
import { pluralize } from "@fieldbook/kernel/internal";
import { listChangedParameters } from "../../features/claim/edition-claim.ts";
import { readEditionDrills } from "../data/drills.ts";
import type { LoadedDrill } from "../data/drills.ts";
import { escapeHtml } from "../html.ts";
import type { Page } from "./page.ts";
import type { EditionClaim } from "../data/read-edition.ts";
import type { SiteBook } from "../data/site-book.ts";

/** Search skips these quotes, because they're the advice that the edition rejected. */
const renderQuote = (label: string, text: string | undefined): string =>
  text === undefined
    ? ""
    : `<p data-search-ignore>${label}</p><blockquote data-search-ignore><p>${escapeHtml(text).replaceAll("\n\n", "</p><p>")}</p></blockquote>`;

/** Renders an override's reason, and the base text if it's no longer on the page. */
function renderDetails(override: Override): string {
  const { why, state, action } = override;
  const { current, former } = getBaseQuotes(override);
  const base = action === "add" || action === "parameters" ? "" : renderQuote("The handbook says:", current);
  const before = renderQuote("When this was written, it said:", former);
  return `<details class="edition-note" data-state="${state}"><summary>${escapeHtml(describeOverride(override))}</summary>
${why === "" ? "" : `<p>${escapeHtml(why)}</p>`}${base}${before}</details>`;
}

/** Renders the edition changes that can't be shown inline: whole-page changes, ring changes, and removals. */
export function renderEditionHeader(chapter: Chapter, book: SiteBook): string {
  if (book.edition === undefined) return "";
  const ring = book.edition.overrides.filter(({ target, id }) => target === "ring" && id === chapter.id);
  const pageOverrides = (chapter.overrides ?? []).filter(
    ({ target, action, state }) => target === "page" || action === "hide" || state === "base gone",
  );
  return [...pageOverrides, ...ring].map((override) => renderDetails(withoutPage(override))).join("\n");
}

/** Drops the base text of a page override. It's too long to quote. */
const withoutPage = (override: Override): Override => {
  if (override.target !== "page") return override;
  const { now: _, baseThen: __, ...rest } = override;
  return rest;
};

const titles: Readonly<Record<OverrideTarget, string>> = {
  page: "Pages",
  block: "Passages",
  claim: "Claims",
  term: "Terms",
  source: "Sources",
  ring: "Rings",
};

const findOverrideUrl = ({ target, id, movedTo }: Override, book: SiteBook): string | undefined => {
  const chapters = book.parts.flatMap((part) => part.chapters);
  const [page = "", block] = (movedTo ?? id).split("#");
  if (target === "term") return `/glossary/#${id}`;
  if (target === "source") return undefined;
  const claimChapter = target === "claim" ? chapters.find(({ claims }) => claims.includes(id)) : undefined;
  if (claimChapter !== undefined) return chapterUrl(claimChapter.id, id);
  const chapter = chapters.find((candidate) => candidate.id === page);
  if (chapter === undefined) return undefined;
  const exists = chapter.blocks.some((candidate) => candidate.id === block);
  return chapterUrl(chapter.id, exists ? block : undefined);
};

function renderOverrideEntry(override: Override, book: SiteBook): string {
  const url = findOverrideUrl(override, book);
  const name = url === undefined ? override.id : `<a href="${url}">${override.id}</a>`;
  return `<li>${name}${renderDetails(withoutPage(override))}</li>`;
}

const statusLabels = {
  holds: "holds",
  "does not hold": "doesn't hold",
  "no difference": "holds with and without the mechanism",
  "not run again": "not verified since the handbook or its engine changed; previously",
} as const;

function renderClaimRow(result: EditionClaim, book: SiteBook): string {
  const url = findOverrideUrl(result.override, book);
  const statement = escapeHtml(result.claim.description);
  const base = result.handbook === undefined ? "not verified with this engine" : `verified (${result.handbook.date})`;
  return `<tr><td>${url === undefined ? statement : `<a href="${url}">${statement}</a>`}</td>
<td>${escapeHtml(listChangedParameters(result).join("; "))}</td>
<td><strong>${statusLabels[result.standing]}</strong>: ${escapeHtml(result.evidence.sides.claim.message)}</td><td>${base}</td></tr>`;
}

function renderClaimTable(book: SiteBook): string {
  const results = [...book.here.values()].filter(({ override }) => override.action === "parameters");
  if (results.length === 0) return "";
  const rows = results.map((result) => renderClaimRow(result, book));
  return `<h2 id="own-numbers">Claims rerun with our numbers</h2>
<div class="table-frame" tabindex="0" role="region" aria-label="Claims rerun with our numbers"><table>
<thead><tr><th>Claim</th><th>Our numbers</th><th>In this edition</th><th>In the handbook</th></tr></thead>
<tbody>${rows.join("\n")}</tbody></table></div>`;
}

/** Drills don't need a reason, because they don't replace anything. */
function renderDrillList(drills: readonly LoadedDrill[]): string {
  if (drills.length === 0) return "";
  const items = drills.map(({ id, drill }) => `<li><a href="/on-call/${id}/">${escapeHtml(drill.name)}</a></li>`);
  return `<h2 id="evenings">On-call drills</h2>\n<ul class="edition-list">${items.join("\n")}</ul>`;
}

/** Lists an edition's changes with their reasons, and the claims' results with its numbers. */
export function buildEditionPages(book: SiteBook): readonly Page[] {
  if (book.edition === undefined) return [];
  const { edition, overrides } = book.edition;
  const groups = (Object.keys(titles) as OverrideTarget[]).map((target) => {
    const matching = overrides.filter((override) => override.target === target);
    if (matching.length === 0) return "";
    return `<h2 id="${target}s">${titles[target]}</h2>\n<ul class="edition-list">${matching.map((item) => renderOverrideEntry(item, book)).join("\n")}</ul>`;
  });
  const drills = readEditionDrills(book);
  const additions = [
    ...(book.pages.length === 0 ? [] : [`<a href="/pages/">${pluralize(book.pages.length, "page")}</a>`]),
    ...(drills.length === 0 ? [] : [pluralize(drills.length, "on-call drill")]),
  ];
  const added = additions.length === 0 ? "" : ` and adds ${additions.join(" and ")}`;
  const stale = overrides.filter((override) => isOutdated(override)).length;
  const untracked = overrides.filter(({ state }) => state === "not tracked").length;
  const currentNote =
    untracked === 0
      ? "The text they replace hasn't changed since."
      : `Changes to the original text aren't tracked for ${untracked} of them.`;
  const staleNote =
    stale === 0
      ? currentNote
      : `The original text of <strong>${stale}</strong> of them has since changed and hasn't been reviewed yet.`;
  return [
    {
      id: "edition",
      title: "This edition",
      description: `What ${edition.title} changes in the handbook, and why.`,
      html: `<p>${escapeHtml(edition.title)} is an edition of Fieldbook. ${escapeHtml(edition.owner)} is responsible for it. It makes
${pluralize(overrides.length, "change")}${added}; everything else is the handbook’s original text. ${overrides.length === 0 ? "" : staleNote}</p>
${renderClaimTable(book)}
${groups.join("\n")}
${renderDrillList(drills)}`,
      headings: [],
      hasToc: false,
    },
  ];
}
