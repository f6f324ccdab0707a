/** Renders a section of an incident's file. */
import type { TextBlock, TextSpan } from "@fieldbook/content/incident-file";
import { markup } from "../../drawing/dashboard/markup.ts";
import type { Markup } from "../../drawing/dashboard/markup.ts";

const tags = { code: "code", strong: "strong", emphasis: "em", delete: "del" };

function renderStyle({ text, style }: TextSpan): Markup {
  return style === undefined ? markup`${text}` : markup`<${tags[style]}>${text}</${tags[style]}>`;
}

const renderSpans = (spans: readonly TextSpan[]): readonly Markup[] =>
  spans.map((span) =>
    span.url === undefined
      ? renderStyle(span)
      : markup`<a href="${span.url}" rel="noreferrer">${renderStyle(span)}</a>`,
  );

function renderBlock(block: TextBlock): Markup {
  switch (block.kind) {
    case "paragraph":
      return markup`<p>${renderSpans(block.spans)}</p>`;
    case "heading":
      return markup`<h3>${renderSpans(block.spans)}</h3>`;
    case "code":
      return markup`<pre tabindex="0">${block.text}</pre>`;
    case "quote":
      return markup`<blockquote>${renderRichText(block.blocks)}</blockquote>`;
    case "list": {
      const items = block.items.map((item) => markup`<li>${renderRichText(item)}</li>`);
      return block.start === undefined ? markup`<ul>${items}</ul>` : markup`<ol start="${block.start}">${items}</ol>`;
    }
    case "table": {
      const [header = [], ...rows] = block.rows;
      const body = rows.map((row) => markup`<tr>${row.map((cell) => markup`<td>${renderSpans(cell)}</td>`)}</tr>`);
      return markup`<div class="table-frame" tabindex="0" role="group" aria-label="Table"><table><tr>${header.map((cell) => markup`<th>${renderSpans(cell)}</th>`)}</tr>${body}</table></div>`;
    }
  }
}

export const renderRichText = (blocks: readonly TextBlock[]): readonly Markup[] => blocks.map(renderBlock);
