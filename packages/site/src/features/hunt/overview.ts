/** The pictures that the on-call engineer starts with. */
import type { Events } from "@fieldbook/book/hunt";
import { beforeChanges, beforePage, between, pagedAt } from "@fieldbook/book/hunt";
import { percentileOfUnsorted } from "@fieldbook/kernel/internal";
import type { Markup } from "../../drawing/dashboard/markup.ts";
import { markup } from "../../drawing/dashboard/markup.ts";
import { formatCoord } from "../../drawing/figures/svg.ts";
import { formatCount } from "./parts.ts";

const renderBox = (x: number, y: number, name: string): Markup =>
  markup`<rect x="${x}" y="${y - 14}" width="76" height="28" rx="7"/><text x="${x + 38}" y="${y + 5}">${name}</text>`;

export function renderSystemMap(): Markup {
  const devices = Array.from(
    { length: 12 },
    (_, index) =>
      markup`<g transform="translate(${8 + (index % 4) * 25} ${17 + Math.floor(index / 4) * 24})"><rect width="18" height="18" rx="6"/><circle cx="9" cy="9" r="2.2"/></g>`,
  );
  return markup`<svg xmlns="http://www.w3.org/2000/svg" class="hunt-map" viewBox="0 0 440 106" role="img" aria-label="Access points call a gateway, which calls auth, config, and stats. Config calls a database.">
<path d="M108 50H370M214 50c24 0 16-35 42-35M214 50c24 0 16 35 42 35"/>${devices}<text x="64" y="102">1,200 access points</text>
${renderBox(138, 50, "gateway")}${renderBox(256, 15, "auth")}${renderBox(256, 50, "config")}${renderBox(256, 85, "stats")}${renderBox(362, 50, "database")}</svg>`;
}

const measureLatency =
  (percent: number) =>
  (events: Events): number =>
    percentileOfUnsorted(
      events.map(({ ms }) => ms),
      percent,
    )!;

const charts = [
  { title: "Errors", tone: "ok", unit: "", measure: (events: Events) => events.filter((e) => e.hasFailed).length },
  { title: "Median", tone: "ok", unit: " ms", measure: measureLatency(50) },
  { title: "p99", tone: "bad", unit: " ms", measure: measureLatency(99) },
];

export function renderDashboard(events: Events): Markup {
  const minutes = Array.from({ length: pagedAt / 60 }, (_, minute) => between(events, 60 * minute, 60 * minute + 60));
  const drawn = charts.map(({ title, tone, unit, measure }) => {
    const values = minutes.map(measure);
    const top = Math.max(...values, 1) * (tone === "bad" ? 1.1 : 2);
    const points = values
      .map((value) => formatCoord(98 - (98 * value) / top))
      .map((y, minute) => `${minute},${y} ${minute + 1},${y}`)
      .join(" ");
    return markup`<div class="tone-${tone}"><p>${title}<br/><b>${formatCount(measure(beforePage(events)))}${unit}</b> <small>was ${formatCount(measure(beforeChanges(events)))}</small></p>
<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 15 100" preserveAspectRatio="none" aria-hidden="true"><polygon points="0,100 ${points} 15,100"/><path d="M5 0v100"/><polyline points="${points}"/></svg><small class="hunt-tick">9:05</small></div>`;
  });
  return markup`<div class="hunt-charts">${drawn}</div>`;
}
