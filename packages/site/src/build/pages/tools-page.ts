import type { Lookups } from "@fieldbook/content";
import { groupManuals, isForReaders } from "../data/manuals.ts";
import type { ManualLink } from "../data/manuals.ts";
import { probeLab } from "../data/probe-lab.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { renderToolOutput } from "../sections/tool-output.ts";
import type { Page } from "./page.ts";

type Tool = Lookups["tools"][number];

const renderLink = ({ url, title }: Tool | ManualLink): string =>
  `<a href="${escapeHtml(url)}">${escapeHtml(title)}</a>`;

const renderFeaturedTool = ({ url, title, description, command = title, outputLines }: Tool): string =>
  `<section class="featured-tool"><div><h2>${escapeHtml(title)}</h2>
<p>${escapeHtml(description)}.</p>
<p><a href="${escapeHtml(url)}">Get started with <code>${escapeHtml(command)}</code></a></p></div>
${renderToolOutput(url, command, outputLines)}</section>`;

function renderRow(tool: Tool): string {
  const name =
    tool.command === undefined
      ? `<th scope="row" colspan="2">${renderLink(tool)}</th>`
      : `<th scope="row">${renderLink(tool)}</th><td><code>${escapeHtml(tool.command)}</code></td>`;
  return `<tr>${name}<td>${escapeHtml(tool.description)}.</td></tr>`;
}

const renderRowGroup = (id: string, title: string, tools: readonly Tool[]): string =>
  `<tbody id="${id}"><tr><th scope="rowgroup" colspan="3">${title}</th></tr>\n${tools.map(renderRow).join("\n")}</tbody>`;

function renderToolTable(tools: readonly Tool[]): string {
  const commands = tools.filter(({ command }) => command !== undefined);
  const pages = tools.filter(({ command }) => command === undefined);
  return `<h2 id="more-tools">More tools</h2>
<div class="not-content"><table class="tool-table" aria-labelledby="more-tools">
${renderRowGroup("on-the-command-line", "On the command line", commands)}
${renderRowGroup("in-your-browser", "In your browser", pages)}
</table></div>
<p>Two labs let you try a tool first: <a href="${probeLab.url}">find three bugs with <code>probe</code></a>, or <a href="/lab/any-language/">write nodes in any language</a> for <code>test</code>.</p>`;
}

function renderManuals(manuals: readonly ManualLink[]): string {
  const groups = groupManuals(manuals.filter(isForReaders))
    .filter((group) => group.manuals.length > 0)
    .map((group) => {
      const items = group.manuals.map((manual) => `<li>${renderLink(manual)}</li>`);
      return `<section><h3 id="${group.dir}">${group.title}</h3><ul>${items.join("\n")}</ul></section>`;
    });
  return `<h2 id="docs">Docs</h2>
<p>Manuals for the <code>fieldbook</code> command and for running the server. <span id="contributing">If you write for an edition, also see <a href="/docs/contributing/chapters/">the chapter syntax</a>.</span></p>
<div class="link-index not-content" data-search-ignore>${groups.join("\n")}</div>`;
}

/** Builds /tools/: the featured tools with their output, a table of the rest, and the manuals. */
export function buildToolsPage({ lookups: { tools } }: SiteBook, manuals: readonly ManualLink[]): Page {
  const featured = tools.filter((tool) => tool.outputLines !== undefined);
  return {
    id: "tools",
    title: "Tools",
    description: "Apply the book to your own system, in your browser or on the command line.",
    html: `<p>Apply the book to your own system. Start with a rehearsal, <a href="/docs/reference/which-tool/">pick a tool by your question</a>, or go to <a href="#docs">the docs</a>.</p>
${featured.map(renderFeaturedTool).join("\n")}
${renderToolTable(tools.filter((tool) => !featured.includes(tool)))}
${renderManuals(manuals)}`,
    headings: [],
    hasToc: false,
    layout: "index",
  };
}
