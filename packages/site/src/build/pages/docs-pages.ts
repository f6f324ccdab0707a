import type { Lookups } from "@fieldbook/content";
import { escapeHtml } from "../html.ts";
import type { Manual } from "../data/manuals.ts";
import type { Page } from "./page.ts";
import type { SiteBook } from "../data/site-book.ts";

type Tool = Lookups["tools"][number];

const renderToolCard = ({ url, title, description, command }: Tool): string =>
  `<li><a href="${escapeHtml(url)}">${escapeHtml(title)}</a>${command === undefined ? "" : ` <code>${escapeHtml(command)}</code>`}<span>${escapeHtml(description)}.</span></li>`;

const renderToolCards = (tools: readonly Tool[]): string =>
  `<ul class="link-cards not-content">\n${tools.map(renderToolCard).join("\n")}\n</ul>`;

export const buildDocsPages = (manuals: readonly Manual[]): readonly Page[] =>
  manuals.map(({ name, title, summary, html, headings }) => ({
    id: `docs/${name}`,
    title,
    description: summary,
    html,
    headings,
    hasToc: true,
  }));

/** Links a chapter to the tools that apply it, and to the drills that are based on it. */
export function renderChapterTools(chapter: string, { lookups: { tools } }: SiteBook): string {
  const related = tools.filter(({ chapters }) => chapters.includes(chapter));
  return `<h2>Apply it to your system</h2>
<div class="chapter-tools not-content">${renderToolCards(related.length === 0 ? tools.slice(0, 1) : related)}</div>`;
}
