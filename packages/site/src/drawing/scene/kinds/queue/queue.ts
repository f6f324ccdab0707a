import type { QueuePicture } from "@fieldbook/lab/internal";
import { countUntil } from "../../count-until.ts";
import { count, crowd, dot, formatLength, path, rect, text, textWidth } from "../../draw.ts";
import type { Point } from "../../draw.ts";
import type { SceneKind } from "../../kind.ts";
import { drawChart, listBars, measureServed } from "./chart.ts";
import { layOut } from "./layout.ts";
import type { Layout } from "./layout.ts";
import { indexRun, isAbandoned, measureCurrent } from "./queue-run.ts";
import type { QueueRun, Request } from "./queue-run.ts";
import { drawWires } from "./wires.ts";

export const drawQueue: SceneKind<QueuePicture> = (picture, view) => {
  const run = indexRun(picture, view);
  const bars = listBars(run);
  return (time, width) => {
    const layout = layOut(picture, width);
    const { clients, door, front, top, middle, bottom, narrow } = layout;
    const base = bottom + (bottom - top < 100 ? 136 : 128);
    const svg =
      rect(door, top, front - door, bottom - top, "box", 5) +
      path(`M${front} ${middle}H${layout.workersLeft}`, "wire", 7) +
      drawWaiting(run, layout, time) +
      rect(0, middle - 26, clients, 66, "box actor", 8) +
      text(clients / 2, middle + 12, picture.labels.clients, narrow ? "middle bold small" : "middle bold") +
      text(0, middle + 57, picture.labels.load, narrow ? "ok bold small" : "ok bold") +
      drawWorkers(run, layout, time) +
      (picture.isCompact ? "" : drawChart(run, bars, layout, base, time));
    const readings = {
      served: measureServed(run, bars, 0, time),
      ...(picture.groups && { backgroundServed: measureServed(run, bars, 1, time) }),
    };
    return { svg, height: picture.isCompact ? bottom + 35 : base + 40, readings };
  };
};

function drawWaiting(run: QueueRun, layout: Layout, time: number): string {
  const { queued, picture } = run;
  const { door, front, top, middle, bottom, rows, pitch, size, narrow } = layout;
  const { perDot = 1, labels, groups } = picture;
  const head = picture.isLifo ? 0 : countUntil(queued, "start", time);
  const arrived = queued.slice(head, countUntil(queued, "at", time));
  const waiting = picture.isLifo ? arrived.filter(({ start }) => start > time).toReversed() : arrived;
  const blocker = run.blockers.find(({ at, start }) => at <= time && start > time);
  const first = front - 4 - (picture.blockers ? 14 : 0);
  const spots: Point[][] = [[], [], []];
  for (const [index, request] of waiting.slice(0, picture.room).entries()) {
    // Each request keeps its row, so the queue slides instead of reshuffling.
    const place = (head + index) / perDot;
    const x = first - (Math.floor(place / rows) - head / perDot / rows + 1.5) * pitch + pitch / 2;
    const y = middle + ((place % rows) - (rows - 1) / 2) * pitch;
    if (place % 1 === 0) spots[isAbandoned(request, time) ? 2 : request.lane]!.push([Math.min(x, first - size / 2), y]);
  }
  const [fresh, second, hollow] = spots as [Point[], Point[], Point[]];
  const reach = (dots: number): number => Math.max(door, first - (dots / rows + 0.5) * pitch);
  const [tail, edge] = [reach(waiting.length / perDot), reach(hollow.length)];
  let svg =
    drawWires(run, layout, time, tail, edge) +
    crowd(hollow, "idle", size) +
    crowd(hollow, "casing", size - 2) +
    crowd(fresh, "ok", size) +
    (groups
      ? second.map(([x, y]) => rect(x - size / 2, y - size / 2, size, size, "idle")).join("")
      : crowd(second, "retry", size));
  const note = hollow.length > 0 ? "○ client left" : labels.queue;
  if (first - edge > 104) {
    const x = (edge + first) / 2;
    const total = waiting.filter((request) => isAbandoned(request, time)).length;
    svg +=
      rect(x - 54, middle - 21, 108, 42, "tag", 6) +
      text(x, middle - 3, `${count(total)} abandoned`, "middle bold small");
    svg += text(x, middle + 13, "clients have left", "middle muted small");
  } else if (!picture.hasRetries && !blocker) svg += text(Math.min(door, front - 130), top - 7, note, "muted small");
  else if (tail - door > textWidth(note, 12) + 14) svg += text(door + 8, top + 18, note, "muted small");
  if (blocker) {
    svg += rect(front - 14, top + 3, 11, bottom - top - 6, "retry", 3);
    svg += text(front - 3, top - 7, `${blocker.group} ↓`, `retry bold end ${narrow ? "small" : ""}`);
  }
  return svg;
}

function drawWorkers(run: QueueRun, layout: Layout, time: number): string {
  const { picture, danger } = run;
  const { width, workersLeft, top, middle, bottom, narrow } = layout;
  const { labels, timeout = Infinity } = picture;
  const isImpaired = labels.impaired && danger && time >= danger.at && time < (danger.until ?? Infinity);
  const [boxWidth, height] = [width - workersLeft - 1, bottom - top];
  let svg = rect(workersLeft, top, boxWidth, height, isImpaired ? "box bad" : "box actor", 8);
  svg += text(width, top - 7, isImpaired ? labels.impaired : labels.workers, isImpaired ? "end bold bad" : "end bold");
  const columns = Math.round(Math.sqrt((picture.workers * boxWidth) / height)) || 1;
  const rows = Math.ceil(picture.workers / columns);
  const [dx, dy] = [(boxWidth - 8) / columns, (height - 8) / rows];
  const serving = run.workers
    .map((jobs) => jobs[countUntil(jobs, "end", time)])
    .map((job) => (job && job.start <= time ? job : undefined));
  const toneOf = (job: Request): string =>
    isAbandoned(job, time) ? "abandoned" : !job.lane ? "ok" : picture.groups ? "idle" : "retry";
  for (const [index, job] of serving.entries()) {
    const [x, y] = [
      workersLeft + 4 + ((index % columns) + 0.5) * dx,
      top + 4 + (Math.floor(index / columns) + 0.5) * dy,
    ];
    svg += job ? dot(x, y, toneOf(job), Math.min(6.5, dx * 0.33, dy * 0.33)) : path(`M${x - 2} ${y}h4`, "wire", 2);
  }
  const holder = run.blockers.find(({ start, end }) => start <= time && end > time);
  if (holder) {
    svg += rect(workersLeft + 3, middle - 30, boxWidth - 6, 60, "box retry", 5);
    svg += text(workersLeft + boxWidth / 2, middle + 4, holder.group!, "middle bold tiny");
  }
  if (serving.every((job) => job && isAbandoned(job, time)))
    svg += text(width, bottom + 16, "all wasted", "end bad bold");
  const value = measureCurrent(run, time);
  const words = labels.comparison.replace("#", `**${formatLength(value, run.view.clock)}**`);
  const y = bottom + (narrow && height < 100 ? 30 : 16);
  return (
    svg +
    text(
      narrow ? 0 : layout.left,
      y,
      words,
      narrow ? "muted small" : "muted",
      value > timeout ? "bold bad" : "bold ink",
    )
  );
}
