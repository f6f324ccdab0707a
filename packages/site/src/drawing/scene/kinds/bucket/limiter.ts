import type { AttemptEvent, LimiterPicture } from "@fieldbook/lab/internal";
import { countUntil } from "../../count-until.ts";
import { count, cross, crowd, dot, path, rect, scatter, text } from "../../draw.ts";
import type { Point } from "../../draw.ts";
import { isNarrow } from "../../kind.ts";
import type { DrawFrame, SceneView } from "../../kind.ts";
import { drawLevel, drawPile, drawWalls, findMark, listStates } from "./parts.ts";

const [wire, floor, ground, base] = [226, 190, 242, 346];

const formatClock = (seconds: number): string => `${Math.floor(seconds / 60)}:${`${seconds % 60}`.padStart(2, "0")}`;

export function drawLimiter(picture: LimiterPicture, view: SceneView): DrawFrame {
  const { limit, size, drip, supply } = picture;
  const attempts = view.events.filter((event) => event.kind === "attempt");
  const admitted = attempts.filter(({ outcome }) => outcome === "ok");
  const levels = listStates(view, "tokens");
  const reset = findMark(view, "reset")?.at ?? Infinity;
  const getLevel = (time: number): number => {
    const last = levels[countUntil(levels, "at", time) - 1];
    return last ? Math.min(size, Number(last.value) + (time - last.at) * drip) : size;
  };
  return (time, width) => {
    const narrow = isNarrow(width);
    const [pitch, columns, client, left] = narrow ? [4.2, 25, 44, 50] : [5.4, 30, 72, width * 0.2];
    const side = columns * pitch + 8;
    const [gate, pile] = [left + side / 2, width - side - (narrow ? 1 : 70)];
    const heightOf = (dots: number): number => Math.ceil(dots / columns) * pitch;
    const [tokens, sent, through] = [
      Math.floor(getLevel(time)),
      countUntil(attempts, "at", time),
      countUntil(admitted, "at", time),
    ];
    const surface = floor - heightOf(tokens);
    let svg = text(gate, 13, supply, "middle bold") + drawWalls(left, side, floor - heightOf(size) - 8, floor, 22);
    if (drip)
      for (let k = 0; k < 6; k += 1)
        svg += dot(gate, 24 + ((k + ((time * drip) % 1)) / 6) * (surface - 28), "idle", pitch * 0.42);
    else if (time >= reset) svg += text(gate, 31, `+${size} at ${formatClock(reset)}`, "middle bad bold");
    svg += drawPile(tokens, [left, floor], columns, pitch, "idle");
    svg += text(
      gate,
      surface - 12,
      tokens ? `${tokens} ${tokens === 1 ? "token" : "tokens"}` : "empty",
      `middle halo ${tokens ? "muted" : "bad bold"}`,
    );
    svg +=
      path(`M${client} ${wire}H${pile}`, "wire", 12) +
      drawTraffic(attempts, time, view.speed * 0.3, [client, gate, pile]);
    svg +=
      rect(gate - 9, wire - 14, 18, 28, tokens ? "box actor" : "box bad", 4) +
      text(gate + 14, wire - 16, "Limiter", "bold small");
    svg +=
      rect(1, wire - 22, client, 44, "box actor", 8) + text(client / 2 + 1, wire + 4.5, "Client", "middle bold small");
    if (sent > through) svg += text(0, wire + 38, `${count(sent - through)} rejected`, "bad small");

    // One bucketful fills the server's pile up to the limit.
    const [line, center] = [ground - 3 - heightOf(limit), pile + side / 2];
    const excess = heightOf(Math.max(0, through - limit));
    svg += rect(pile, line, side, ground - line, "box", 4) + rect(pile, line - excess, side, excess, "danger");
    svg += drawPile(through, [pile, ground], columns, pitch, "ok");
    svg += path(`M${pile} ${line}h${side}`, "casing", 4) + path(`M${pile - 4} ${line}h${side + 4}`, "line", 2);
    svg += text(center, ground + 17, `${count(through)} admitted`, through > limit ? "middle bold bad" : "middle bold");
    if (!narrow) svg += text(pile + side + 6, line + 4, `limit: ${limit}`, "small");
    else if (through <= limit * 1.5) svg += text(center, line - excess - 6, `limit: ${limit}`, "middle small");
    const early = countUntil(admitted, "at", reset);
    const tag = (y: number, words: string): string =>
      rect(center - 52, y - 11, 104, 22, "tag", 6) + text(center, y + 4, words, "middle bold small");
    if (narrow && through > limit * 1.5) svg += tag(line, `limit: ${limit}`);
    if (!drip && through - early > limit * 0.6) {
      svg += tag(line + heightOf(limit) / 2, `${early} before ${formatClock(reset)}`);
      svg += tag(line - heightOf(limit) / 2, `${through - early} after ${formatClock(reset)}`);
    }
    return { svg: svg + drawChart(picture, view, attempts, getLevel, time, width), height: base + 40 };
  };
}

/** A wire takes no time in the model, so a dot travels just before and after its request. */
function drawTraffic(
  attempts: readonly AttemptEvent[],
  time: number,
  travel: number,
  [client, gate, server]: readonly [number, number, number],
): string {
  const dots: Point[] = [];
  let svg = "";
  for (
    let index = countUntil(attempts, "at", time - travel);
    index < countUntil(attempts, "at", time + travel);
    index += 1
  ) {
    const { at, outcome } = attempts[index]!;
    const age = (time - at) / travel;
    if (age < 0 || outcome === "ok")
      dots.push([gate + age * (age < 0 ? gate - client : server - gate), wire + scatter(index) * 8]);
    else if (index % 5 === 0) svg += cross(gate + scatter(index * 3) * (10 + 30 * age), wire + 19 + age * 20, 2.5);
  }
  return svg + crowd(dots, "ok", 4);
}

/** Tokens over time, above the burst's admitted and rejected requests. */
function drawChart(
  { axis: [from, until], limit }: LimiterPicture,
  view: SceneView,
  attempts: readonly AttemptEvent[],
  getLevel: (time: number) => number,
  time: number,
  width: number,
): string {
  const x = (at: number): number => ((at - from) / (until - from)) * width;
  const step = (until - from) / 220;
  const times = [
    ...Array.from({ length: Math.max(0, Math.ceil((time - from) / step)) }, (_, index) => from + index * step),
    time,
  ];
  let svg =
    drawLevel(
      times.map((at) => [x(at), base - (getLevel(at) / limit) * 48]),
      base,
    ) + text(0, base - 55, "Tokens left", "muted small");
  const [burst, reset] = [findMark(view, "burst"), findMark(view, "reset")];
  if (burst?.until) {
    svg += rect(x(burst.at), base + 4, x(burst.until) - x(burst.at), 14, "box abandoned");
    for (let at = burst.at; at + 0.25 <= Math.min(time, burst.until); at += 0.25) {
      const slice = attempts.slice(countUntil(attempts, "at", at), countUntil(attempts, "at", at + 0.25));
      const height = (14 * slice.filter(({ outcome }) => outcome === "ok").length) / (slice.length || 1);
      svg += rect(x(at), base + 18 - height, x(from + 0.25) - 0.6, height, "ok");
    }
    const isLate = x(burst.at) > width / 3;
    svg += text(
      isLate ? x(burst.at) - 6 : x(burst.until) + 6,
      base + 15,
      "The burst",
      isLate ? "end muted small" : "muted small",
    );
  }
  if (reset)
    svg +=
      path(`M${x(reset.at)} ${base - 66}V${base + 22}`, "rule") +
      text(x(reset.at) + 5, base - 55, reset.label ?? "", "muted small");
  for (let at = Math.ceil(from / 5) * 5; at < until; at += 5)
    svg += text(x(at), base + 35, formatClock(at), "middle muted small");
  return svg;
}
