import { readFirstOutput } from "../data/manuals.ts";
import { escapeHtml } from "../html.ts";

/** Renders the start of a guide's first output as a terminal. Long lines wrap at their own indentation. */
export function renderToolOutput(guideUrl: string, command: string, maxLines = 8): string {
  const lines = readFirstOutput(guideUrl).split("\n");
  const shown = lines.length > maxLines ? [...lines.slice(0, maxLines), "…"] : lines;
  const rows = shown.map((line) => {
    const text = line.trimStart();
    return `<samp style="--indent: ${line.length - text.length}ch">${escapeHtml(text)}</samp>`;
  });
  return `<figure class="tool-output not-content" data-search-ignore><figcaption>$ ${escapeHtml(command)} …</figcaption>${rows.join("")}</figure>`;
}
