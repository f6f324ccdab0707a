import type { MovesPicture, Tone } from "@fieldbook/lab/internal";
import { indexTracks, readTrack } from "../../cells.ts";
import type { Tracks } from "../../cells.ts";
import { clamp, dot, path, rect, scatter, text } from "../../draw.ts";
import type { Point } from "../../draw.ts";
import { isNarrow } from "../../kind.ts";
import type { SceneKind } from "../../kind.ts";
import { drawSymbols } from "../../legend.ts";
import type { LegendEntry } from "../../legend.ts";

const boxHeight = 62;
const labelHeight = 17;
const [beforeTop, afterTop] = [22, 194];
/** How long a key's trip takes, in steps. */
const trip = 6;

interface Key {
  readonly placedAt: number;
  readonly movedAt: number;
  readonly from: number;
  readonly to: number;
  readonly tone: Tone;
  /** Its positions among the keys of its old and new servers. */
  readonly seats: readonly [number, number];
}

function listKeys(tracks: Tracks, firstNewServer: number): Key[] {
  const moves = [...tracks].filter(([of]) => of.endsWith("/text")).map(([, events]) => events);
  const counts = [new Map<number, number>(), new Map<number, number>()] as const;
  const takeSeat = (row: 0 | 1, server: number): number =>
    counts[row].set(server, (counts[row].get(server) ?? 0) + 1).get(server)! - 1;
  return moves.map(([placed, moved]) => {
    const [from, to] = [Number(placed!.value), Number(moved!.value)];
    const tone = from === to ? "idle" : to >= firstNewServer ? "ok" : "retry";
    return { placedAt: placed!.at, movedAt: moved!.at, from, to, tone, seats: [takeSeat(0, from), takeSeat(1, to)] };
  });
}

/** Lays out the columns, with the largest dots that fit in the fullest server. */
function layOut(total: number, fullest: number, width: number) {
  const gap = isNarrow(width) ? 3 : 8;
  const pitch = (width - 2 + gap) / total;
  const boxWidth = pitch - gap;
  const countColumns = (size: number): number => Math.max(1, Math.floor((boxWidth - 4) / size));
  let size = 12;
  while (size > 3 && Math.ceil(fullest / countColumns(size)) * size > boxHeight - labelHeight - 3) size -= 0.5;
  const columns = countColumns(size);
  const middle = (server: number): number => 1 + server * pitch + boxWidth / 2;
  const findSeat = (server: number, seat: number, isBefore: boolean): Point => {
    const depth = 3 + (Math.floor(seat / columns) + 0.5) * size;
    const x = middle(server) + ((seat % columns) - (columns - 1) / 2) * size;
    return [x, isBefore ? beforeTop + boxHeight - depth : afterTop + depth];
  };
  return { boxWidth, radius: size * 0.4, middle, findSeat };
}

type Layout = ReturnType<typeof layOut>;

function drawServers(servers: number, total: number, { boxWidth, middle }: Layout): string {
  return Array.from({ length: total }, (_, server) => {
    const [x, isNew] = [middle(server), server >= servers];
    const box = (top: number, className: string): string =>
      rect(x - boxWidth / 2, top, boxWidth, boxHeight, `box ${className}`, 4);
    const label = (y: number): string => text(x, y, String(server), `tiny middle bold ${isNew ? "ok" : ""}`);
    const after = box(afterTop, isNew ? "ok" : "actor") + label(afterTop + boxHeight - 5);
    return isNew ? after : after + box(beforeTop, "actor") + label(beforeTop + 13);
  }).join("");
}

/** Draws as much of a key's trip as it has made, and the key itself. */
function drawTrip(key: Key, index: number, time: number, layout: Layout, isLatest: boolean): [string, string] {
  const { from, to, tone, seats } = key;
  const { boxWidth, radius, middle, findSeat } = layout;
  const home = findSeat(from, seats[0], true);
  if (time <= key.movedAt) return ["", dot(...home, "idle", radius)];
  const progress = clamp((time - key.movedAt) / trip, 0, 1);
  const offset = scatter(index) * boxWidth * 0.7;
  const [left, right, top] = [middle(from) + offset, middle(to) + offset, beforeTop + boxHeight];
  const points = Array.from({ length: 13 }, (_, step): Point => {
    const part = (progress * step) / 12;
    return [left + (right - left) * part * part * (3 - 2 * part), top + (afterTop - top) * part];
  });
  const line = path(`M${points.join("L")}`, `line ${tone}`, isLatest ? 3 : tone === "ok" ? 1.8 : 1);
  const position = progress < 1 ? points.at(-1)! : findSeat(to, seats[1], false);
  return [line, dot(...home, tone === "idle" ? "idle" : "abandoned", radius - 0.5) + dot(...position, tone, radius)];
}

export const drawMoves: SceneKind<MovesPicture> = ({ servers, added = 1, rule }, view) => {
  const total = servers + added;
  const tracks = indexTracks(view.events);
  const keys = listKeys(tracks, servers);
  const fullest = 1 + Math.max(...keys.flatMap(({ seats }) => seats));
  return (time, width) => {
    const layout = layOut(total, fullest, width);
    const placed = keys.filter(({ placedAt }) => placedAt <= time);
    const moved = keys.filter(({ movedAt }) => movedAt <= time);
    const trips = placed.map((key, index) => drawTrip(key, index, time, layout, key === moved.at(-1)));
    const countMoves = (tone: Tone): number => moved.filter((key) => key.tone === tone).length;
    const count = (tone: Tone, label: string): LegendEntry => [
      (x, y) => dot(x, y, tone),
      `**${countMoves(tone)}** ${label}`,
    ];
    const legend = [
      count("idle", "stay"),
      count("ok", added === 1 ? "fill the new server" : "fill the new servers"),
      count("retry", "move between old servers"),
    ];
    const bottom = afterTop + boxHeight;
    const svg =
      text(0, 13, `**Before:** ${servers} servers, ${rule}`, "muted") +
      trips.map(([line]) => line).join("") +
      drawServers(servers, total, layout) +
      trips.map(([, key]) => key).join("") +
      text(0, bottom + 17, `**After:** ${total} servers, ${rule}`, "muted") +
      text(width, bottom + 17, "new", "end bold ok") +
      text(0, bottom + 40, String(readTrack(tracks, "note", time)?.value ?? ""), "small muted") +
      drawSymbols(legend, bottom + 60, width);
    const readings = { moved: countMoves("ok") + countMoves("retry"), needless: countMoves("retry") };
    return { svg, height: bottom + (isNarrow(width) ? 83 : 66), readings };
  };
};
