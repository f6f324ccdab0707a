/** One kind of thing to practice: its first item, the reader's next one, and a fold with all of them. */
import { escapeHtml } from "../html.ts";

export interface PracticeItem {
  readonly url: string;
  readonly title: string;
  /** The end of the title. The full list shows only this. */
  readonly number?: number;
  readonly note?: string;
  /** The key that says whether the reader has finished it, such as "lab:raft". */
  readonly step: string;
  /** Data attributes, which a script uses to replace the note with the reader's stored result. */
  readonly data?: Readonly<Record<string, string>>;
}

interface PracticeList {
  readonly id: string;
  /** A plural noun. */
  readonly title: string;
  readonly lead: string;
  readonly items: readonly PracticeItem[];
  /** The item to start with. Default: the first. */
  readonly firstUrl?: string | undefined;
  /** Trusted HTML. */
  readonly after?: string;
}

/** @param content Trusted HTML, with no anchors in it. Not every browser opens a fold for a link into it. */
export const renderFold = (summary: string, content: string): string =>
  `<details class="practice-fold"><summary>${summary}</summary>${content}</details>`;

/** @param title Trusted HTML. */
function renderLink({ url, note = "", step, data }: PracticeItem, title: string): string {
  const attributes = Object.entries({ ...data, progress: step }).map(
    ([name, value]) => ` data-${name}="${escapeHtml(value)}"`,
  );
  return `<a href="${escapeHtml(url)}"${attributes.join("")}><b>${title}</b> <small>${escapeHtml(note)}</small></a>`;
}

function renderListed(item: PracticeItem): string {
  const { title, number } = item;
  if (number === undefined) return `<li>${renderLink(item, escapeHtml(title))}</li>`;
  const prefix = title.slice(0, -String(number).length);
  return `<li>${renderLink(item, `<span class="practice-prefix">${escapeHtml(prefix)}</span>${number}`)}</li>`;
}

/** A script replaces the second link with the reader's next unfinished item. */
function renderShortcuts(first: PracticeItem, next: PracticeItem | undefined): string {
  const render = (label: string, item: PracticeItem): string =>
    `<dt>${label}</dt><dd>${renderLink(item, escapeHtml(item.title))}</dd>`;
  return `<dl class="practice-shortcuts" data-search-ignore>${render("First", first)}${next === undefined ? "" : render("Next", next)}</dl>`;
}

/** An empty list keeps its heading, because other pages link to it. */
export function renderPracticeList({ id, title, lead, items, firstUrl, after = "" }: PracticeList): string {
  const render = (text: string, content: string): string =>
    `<section class="practice-list"><div><h3 id="${id}">${title}</h3><p>${text}</p></div><div>${content}${after}</div></section>`;
  const plural = title.toLowerCase();
  const first = items.find(({ url }) => url === firstUrl) ?? items[0];
  if (first === undefined) return render(`There are no ${plural} here yet.`, "");
  const next = items.find((item) => item !== first);
  const all = renderFold(`All ${items.length} ${plural}`, `<ul>${items.map(renderListed).join("\n")}</ul>`);
  return render(lead, renderShortcuts(first, next) + (next === undefined ? "" : all));
}
