/** The first cards, which get from a page to a table of events. */
import type { Events } from "@fieldbook/book/hunt";
import { beforeChanges, beforePage, bucketBounds, changes, isSlow, recordedFields } from "@fieldbook/book/hunt";
import type { Content, Markup } from "../../drawing/dashboard/markup.ts";
import { markup } from "../../drawing/dashboard/markup.ts";
import type { Card, CardControls } from "../stage/card.ts";
import { listHints } from "../stage/card.ts";
import { guidedQuery } from "./guided.ts";
import { renderHeatmap } from "./heatmaps.ts";
import { renderDashboard, renderSystemMap } from "./overview.ts";
import { findLatest, formatCount, formatRate, listValues, renderBody, renderButton, renderNote } from "./parts.ts";
import type { LogLine, Snapshot, SnapshotSource } from "./snapshot.ts";

export const changeFields = changes.map(({ field }) => field);

export const createDashboardCard = (source: SnapshotSource): Card => ({
  title: "The dashboard",
  goal: "Four changes went out at 9:05, and check-ins got slow. Pick the one you suspect.",
  solution: ["hunch:firmware"],
  still: [],
  load: () => source.load(guidedQuery),
  hint: listHints("There's no wrong answer yet. Pick any of the four."),
  view(moves, { isStill }) {
    const hunch = findLatest(moves, "hunch", changeFields);
    const options = changes.map(({ name, field, value }) => {
      const label = markup`<b>${name}</b> <small>${field} ${value}</small>`;
      return isStill
        ? markup`<div class="hunt-option">${label}</div>`
        : renderButton(`hunch:${field}`, label, { style: "hunt-option", isPressed: field === hunch });
    });
    return {
      picture: renderBody(
        renderSystemMap(),
        renderDashboard(source.get(guidedQuery).events),
        markup`<div class="hunt-options">${options}</div>`,
      ),
      feedback:
        hunch === undefined
          ? "Nothing in these graphs names a change, so any pick is a hunch."
          : "That's a one-in-four bet for now. You'll get to test it.",
      isSolved: hunch !== undefined,
      isUngraded: true,
    };
  },
});

const topLine = bucketBounds.length - 1;
const lines = Array.from({ length: topLine }, (_, index) => String(index + 1));

/** Moves the line with the pointer. On a touch screen only the line itself does, so the page can still scroll. */
function attachDrag(picture: HTMLElement, controls: CardControls): void {
  const moveLine = ({ clientY }: PointerEvent): void => {
    const { bottom, height } = picture.querySelector(".hunt-plot")!.getBoundingClientRect();
    const line = Math.max(1, Math.min(topLine, Math.round(((bottom - clientY) / height) * bucketBounds.length)));
    if (controls.moves.at(-1) !== `line:${line}`) controls.move(`line:${line}`, "line:");
  };
  picture.addEventListener("pointerdown", (event) => {
    const handle = event.pointerType === "touch" ? ".hunt-line" : ".hunt-plot";
    if (!(event.target instanceof Element) || event.target.closest(handle) === null) return;
    picture.setPointerCapture(event.pointerId);
    moveLine(event);
  });
  picture.addEventListener("pointermove", (event) => {
    if (picture.hasPointerCapture(event.pointerId)) moveLine(event);
  });
}

export const createHeatmapCard = (source: SnapshotSource): Card => ({
  title: "Two kinds of check-in",
  goal: "Drag the line down until it separates the new band from the normal check-ins.",
  stillGoal: "What latency separates the new band from the normal check-ins?",
  solution: ["line:10"],
  load: () => source.load(guidedQuery),
  attach: attachDrag,
  hint: listHints("Look for the nearly empty rows between the two bands.", "Try about 200 ms."),
  view(moves, { isStill }) {
    const { events } = source.get(guidedQuery);
    const line = Number(findLatest(moves, "line", lines) ?? topLine);
    const label = `${formatCount(bucketBounds[line]!)} ms`;
    const getRate = (part: Events): number => part.filter(({ ms }) => ms >= bucketBounds[line]!).length / part.length;
    const [before, after] = [beforeChanges(events), beforePage(events)].map((part) => formatRate(getRate(part)));
    const isSolved = line >= 9 && line <= 12;
    const overlay = markup`<div class="hunt-line" style="bottom:${5 * line}%"><span>${!isStill && "↕ "}${label}</span></div>`;
    const slider = markup`<label class="hunt-slider"><span>Slow means over <b>${label}</b></span><input type="range" data-move="line" min="1" max="${topLine}" value="${line}" aria-valuetext="${label}"/></label>`;
    const miss =
      line < 9
        ? `Too low. ${before} were above that line before anything went wrong.`
        : `A stronger color means more check-ins. Since 9:05, ${after} are above the line.`;
    return {
      picture: renderBody(renderHeatmap(events, "large", { line, overlay }), !isStill && slider),
      feedback: isSolved
        ? `${after} are above the line, up from ${before} before 9:05. Anywhere in this gap works. We'll use 200 ms.`
        : miss,
      isSolved,
    };
  },
});

/** Scrambles a trace number into something that looks like an ID. */
const formatRequestId = (trace: number): string => ((trace * 40_503) % 65_536).toString(16).padStart(4, "0");

const renderLine = ({ trace, server, text }: LogLine): Markup =>
  markup`<span>${formatRequestId(trace)}</span> <span>${server}</span> <span>${text}</span>`;

/** The slow check-in's last line is at this index in the excerpt. */
const slowLine = 8;

function listExcerpt({ logs, slow }: Snapshot): readonly LogLine[] {
  const last = logs.findLastIndex(({ trace }) => trace === slow[0]!.event.trace);
  return logs.slice(last - slowLine, last + 5);
}

function renderWideEvent({ logs }: Snapshot, { trace, ms, fields }: Events[number]): Content {
  const own = logs.filter((line) => line.trace === trace);
  const facts = [["request", formatRequestId(trace)], ...recordedFields.map((field) => [field, fields[field]])];
  return [
    renderNote("Its lines, collected by request ID"),
    markup`<div>${own.map((line) => markup`<div class="hunt-log">${renderLine(line)}</div>`)}</div>`,
    renderNote("The same facts as one wide event"),
    markup`<dl class="hunt-event"><div class="tone-bad"><dt>duration</dt><dd>${formatCount(ms)} ms</dd></div>${facts.map(([name, value]) => markup`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>`,
  ];
}

export const createLogsCard = (source: SnapshotSource): Card => ({
  title: "The logs",
  goal: "Find a check-in that took over 200 ms, and select its line.",
  stillGoal: "Find a check-in that took over 200 ms.",
  solution: [`log:${slowLine}`],
  load: () => source.load(guidedQuery),
  hint: () => ({ text: "Only the gateway's lines have a duration.", move: `log:${slowLine}` }),
  view(moves) {
    const snapshot = source.get(guidedQuery);
    const excerpt = listExcerpt(snapshot);
    const trace = excerpt[Number(listValues(moves, "log").at(-1))]?.trace;
    const event = snapshot.events.find((candidate) => candidate.trace === trace);
    if (event !== undefined && isSlow(event)) {
      const feedback = "Now you know ten things about one slow check-in, but not which of them is unusual.";
      return { picture: renderBody(renderWideEvent(snapshot, event)), feedback, isSolved: true };
    }
    const buttons = excerpt.map((line, index) =>
      renderButton(`log:${index}`, renderLine(line), { style: "hunt-log", isPressed: line.trace === trace }),
    );
    return {
      picture: renderBody(markup`<div>${buttons}</div>`),
      feedback:
        event === undefined
          ? "Each line starts with a request ID and the server that wrote it."
          : `Those lines share a request ID, but that check-in only took ${formatCount(event.ms)} ms.`,
      isSolved: false,
    };
  },
});
