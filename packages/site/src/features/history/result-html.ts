import { escapeText } from "../../drawing/figures/svg.ts";
import { drawCore } from "./core-figure.ts";
import type { HistoryDiagram } from "./history-diagram.ts";

const marks = { holds: "✓", violated: "✕", unknown: "?" } as const;

/** Renders a checked history: the verdict, the reason, and the operations involved. */
export function renderResult(diagram: HistoryDiagram, width?: number): string {
  const { verdict, title, message, core, notes, all } = diagram;
  const rows = core.map(({ label, location, lane, description: text }) => {
    const cells = [label, location, lane, text].map((cell) => `<td>${escapeText(cell)}</td>`).join("");
    return `<tr>${cells}</tr>`;
  });
  const headerCells = ["", "Location", "Client", "Operation"].map((name) => `<th scope="col">${name}</th>`).join("");
  const table = `<table><thead><tr>${headerCells}</tr></thead><tbody>${rows.join("")}</tbody></table>`;
  return `<h2 class="history-verdict history-${verdict}">${marks[verdict]} ${escapeText(title)}</h2>
${message === "" ? "" : `<p>${escapeText(message)}</p>`}
${core.length === 0 ? "" : `<figure>${drawCore(diagram, width)}</figure>\n<div class="history-table">${table}</div>`}
${notes.map((note) => `<p class="history-note">${escapeText(note)}</p>`).join("\n")}
<h3>All ${all.from.length} operations</h3>
<p class="history-note">Drag to pan. To zoom, press + or −, or hold Shift and scroll.</p>
<canvas class="history-lanes" tabindex="0" role="img" aria-label="All operations, one lane per client"></canvas>
<p class="history-description" aria-live="polite"></p>`;
}
