import { arrowhead, clamp, count, cross, crowd, path, rect, scatter, text } from "../../draw.ts";
import type { Point } from "../../draw.ts";
import type { Layout } from "./layout.ts";
import { listArrivals } from "./queue-run.ts";
import type { QueueRun, Request } from "./queue-run.ts";
import { buildRoute } from "./route.ts";

/**
 * Draws arrivals, retries, and rejections. A wire takes no time in the models, so a dot travels just before it arrives.
 *
 * @param tail Where the queue ends.
 * @param edge Where in the queue clients give up.
 */
export function drawWires(run: QueueRun, layout: Layout, time: number, tail: number, edge: number): string {
  const { clients, door, front, top, middle, narrow, width } = layout;
  const { hasRetries, groups } = run.picture;
  const period = Math.max(3_000, time - (run.picture.chart.settledAt ?? time));
  const recent = listArrivals(run, time - period, time);
  const rate = (test: (request: Request) => boolean): number => recent.filter(test).length / (period / 1_000);
  const rates = [0, 1].map((index) => rate(({ lane }) => lane === index)) as [number, number];
  const rejected = rate(({ outcome }) => outcome === "rejected");
  const bounced = rejected / (rate(({ outcome }) => outcome !== "ok") || 1);
  const thickness = (perSecond: number): number => Math.min(24, 3 + perSecond / (narrow ? 16 : 11));
  const lanes = [middle + 12 + (thickness(rates[1]) + thickness(rates[0])) / 2 + 1, middle + 12];
  const [riser, away, tone] = [clamp(edge, door + 12, front - 20), door - 18, groups ? "idle" : "retry"];
  const home: Point[] = [
    [clients / 2, 16],
    [clients / 2, middle - 38],
  ];
  const loop = buildRoute([[riser, top], [riser, 16], ...home], 24);
  const bounce = buildRoute([[door, middle - 18], [away, middle - 18], [away, 16], ...home], 20);
  const cache = run.states.findLast(({ of, at }) => of === "cache" && at <= time);
  const stop = cache?.tone === "ok" ? door - 20 : tail;
  let svg = path(`M${clients} ${lanes[0]}H${tail}`, "wire", thickness(rates[0]));
  if (rates[1]) svg += path(`M${clients} ${lanes[1]}H${tail}`, `line faint ${tone}`, thickness(rates[1]));
  const travel = Math.min(1_200, run.view.speed * 0.6);
  const straight = hasRetries ? 0.2 + (0.4 * (tail - clients)) / (front - clients) : 1;
  const moving: [Point[], Point[]] = [[], []];
  for (const { at, id, lane } of listArrivals(run, time, time + travel)) {
    const [ahead, spread] = [(at - time) / travel, scatter(id) * (thickness(rates[lane]!) - 3)];
    const isBounce = (id * 0.377) % 1 < bounced;
    const fraction = (1 - ahead) / (1 - straight);
    if (ahead <= straight) moving[lane]!.push([stop - (ahead / straight) * (stop - clients), lanes[lane]! + spread]);
    else if (lane)
      moving[1].push((isBounce ? bounce : loop).pointAt(fraction, spread * (isBounce ? bounced : 1 - bounced)));
  }
  if (hasRetries && rates[1] >= 1) {
    const [x, y] = riser < width - (narrow ? 120 : 190) ? [riser + 18, 30] : [clients / 2 + 22, 44];
    const reason = rejected > 1 ? "timed out or rejected" : "after timeouts";
    svg +=
      path(loop.commands, "line retry faint", thickness(rates[1] * (1 - bounced))) +
      (rejected ? path(bounce.commands, "line retry faint", thickness(rates[1] * bounced)) : "") +
      arrowhead(clients / 2, middle - 27, 90, "retry", 11 + thickness(rates[1]) * 0.9) +
      text(x, y, `${count(rates[1])} retries${narrow ? "/s" : " per second"}`, "retry bold halo") +
      (narrow ? "" : text(x, y + 16, reason, "muted halo"));
    if (rejected > 1 && !narrow) svg += text(away - 14, middle - 44, "queue full", "muted end");
  } else if (hasRetries) {
    svg += path(loop.commands, "rule");
    if (moving[1].length === 0) svg += text(clients / 2 + 22, 34, "Nothing to retry", "muted");
  } else if (rejected > 1)
    svg +=
      drawRejections(run, layout, time, travel) +
      text(Math.min(door - 24, layout.width - 165), 14, `${count(rejected)} rejected per second`, "bad bold");
  const size = clamp(layout.size, 4, 6);
  svg += crowd(moving[0], "ok", size) + crowd(moving[1], tone, size * 0.85);
  if (!cache) return svg;
  const x = (clients + door) / 2 + (narrow ? 0 : 16);
  return (
    svg +
    rect(x - 22, middle - 14, 44, 54, `box ${cache.tone}`, 6) +
    text(x, middle + 9, "Cache", "middle bold small") +
    text(x, middle + 25, `${cache.value}`, `middle small ${cache.tone}`)
  );
}

/** Rejected requests bounce off the door. The second group's are gray, since the scene is about the first. */
function drawRejections(run: QueueRun, { door, middle }: Layout, time: number, travel: number): string {
  return listArrivals(run, time - travel, time)
    .filter(({ outcome }) => outcome === "rejected")
    .map(({ at, id, lane }) => {
      const age = (time - at) / travel;
      const [x, y] = [door - 8 - age * (22 + scatter(id) * 36), middle - 6 - age * (middle - 32)];
      return lane ? rect(x - 2, y - 2, 4, 4, "idle") : cross(x, y, 3);
    })
    .join("");
}
