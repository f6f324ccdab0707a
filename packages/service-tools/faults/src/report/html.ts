import { createHash } from "node:crypto";
import { deflateRawSync } from "node:zlib";
import { escapeHtml } from "@fieldbook/kernel/internal";
import type { Bar, Timeline } from "../finding.ts";
import { formatSkips } from "../finding.ts";
import { formatTime } from "../format.ts";
import type { GatedFinding, Report } from "./gate.ts";
import {
  getAdvice,
  formatTotals,
  groupFindings,
  buildHandbookUrl,
  marks,
  buildSectionUrl,
  describeStatus,
} from "./wording.ts";

const style = `
:root { color-scheme: light dark; --failed: #b3261e; --passed: #17693a; --unknown: #7a5800; --noted: #555; --line: #ccc; }
@media (prefers-color-scheme: dark) {
  :root { --failed: #ff9a91; --passed: #6fd39a; --unknown: #e8c35a; --noted: #bbb; --line: #444; }
}
body { font: 1rem/1.5 system-ui, sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem; overflow-wrap: anywhere; }
h2 { font-size: 1.15rem; margin: 2rem 0 0.5rem; }
details { border-top: 1px solid var(--line); padding: 0.5rem 0; }
summary { cursor: pointer; }
summary b { display: inline-block; min-width: 6.25rem; }
details > p, figure { margin: 0.5rem 0 0.5rem 1.1rem; }
figcaption { color: var(--noted); font-size: 0.875rem; }
svg { display: block; width: 100%; overflow: visible; }
text { fill: currentColor; font-size: 0.8rem; }
line { stroke: currentColor; stroke-width: 3; stroke-linecap: round; }
line.axis { stroke: var(--line); stroke-width: 1; }
line.failed { stroke-dasharray: 3 5; }
.failed { color: var(--failed); } .passed { color: var(--passed); }
.unknown { color: var(--unknown); } .noted { color: var(--noted); }
`;

/** Draws requests above calls. Positions are percentages, so the labels keep their size on a narrow screen. */
function drawTimeline({ requests, calls }: Timeline): string {
  const end = Math.max(1, ...[...requests, ...calls].map((bar) => bar[1]));
  const x = (time: number): string => `${((100 * time) / end).toFixed(2)}%`;
  const count = (bars: readonly Bar[]): string =>
    `${bars.length} shown, ${bars.filter((bar) => !bar[2]).length} failed`;
  const drawLane = (label: string, bars: readonly Bar[], top: number): string[] => [
    `<text y="${top + 12}">${label} (${count(bars)})</text>`,
    ...bars.map(([from, to, ok], index) => {
      const y = top + 22 + (index % 8) * 5;
      return `<line class="${ok ? "passed" : "failed"}" x1="${x(from)}" x2="${x(to)}" y1="${y}" y2="${y}"/>`;
    }),
  ];
  const label = `Timeline of ${formatTime(end)}. Requests: ${count(requests)}. Calls: ${count(calls)}.`;
  return [
    `<figure><svg height="154" role="img" aria-label="${label}">`,
    ...drawLane("Requests to the service", requests, 0),
    ...drawLane("Calls to the dependency", calls, 66),
    '<line class="axis" x1="0" x2="100%" y1="134" y2="134"/><text y="150">0</text>',
    `<text x="50%" y="150" text-anchor="middle">${formatTime(end / 2)}</text>`,
    `<text x="100%" y="150" text-anchor="end">${formatTime(end)}</text></svg>`,
    "<figcaption>Solid green lines succeeded. Dashed red lines failed or never finished.</figcaption></figure>",
  ].join("");
}

function renderFinding(report: Report, finding: GatedFinding): string {
  const { result, check, summary, timeline } = finding;
  const notes = [describeStatus(finding), getAdvice(finding)].flatMap((note) =>
    note === undefined ? [] : escapeHtml(note),
  );
  return `<details${result === "failed" ? " open" : ""}>
<summary><b class="${result}">${marks[result]} ${result}</b> <b>${check}</b> ${escapeHtml(summary)}</summary>
<p>${notes.join(" ")} <a href="${escapeHtml(buildSectionUrl(report, finding))}">Handbook: ${check}</a></p>
${timeline === undefined ? "" : drawTimeline(timeline)}</details>`;
}

const buildPlaygroundUrl = (report: Report, graph: string): string =>
  buildHandbookUrl(report, `playground/#graph=${deflateRawSync(graph).toString("base64url")}`);

/** Formats a page that needs no scripts or other files. */
export function formatHtml(report: Report, graph: string | undefined): string {
  const title = `Fault injection: ${escapeHtml(report.service)}`;
  const policy = `default-src 'none'; style-src 'sha256-${createHash("sha256").update(style).digest("base64")}'`;
  const sections = groupFindings(report).map(
    ([heading, findings]) =>
      `<h2>${escapeHtml(heading)}</h2>\n${findings.map((finding) => renderFinding(report, finding)).join("\n")}`,
  );
  const skips = formatSkips(report.skipped).map((line) => `<p>${escapeHtml(line)}</p>`);
  if (skips.length > 0) sections.push("<h2>Not tested</h2>", ...skips);
  const link =
    graph &&
    `<p><a href="${escapeHtml(buildPlaygroundUrl(report, graph))}">Open the measured policy in the playground</a></p>`;
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<title>${title}</title>
<style>${style}</style>
<main>
<h1>${title}</h1>
<p>${formatTotals(report)} Run on ${report.startedAt.slice(0, 10)}. The results only cover the sample requests.</p>
${report.warnings.map((warning) => `<p class="unknown">Warning: ${escapeHtml(warning)}</p>`).join("\n")}${link ?? ""}
${sections.join("\n")}
</main>
</html>
`;
}
