import type { CellPicture, SceneEvent, StateEvent, Tone } from "@fieldbook/lab/internal";
import { count, path, round, text, textWidth } from "./draw.ts";
import type { SceneView } from "./kind.ts";
import { isNarrow } from "./kind.ts";

/** The drawing that grids and logs share. */

export type Tracks = ReadonlyMap<string, readonly StateEvent[]>;

export interface Cell {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly tone: Tone;
  readonly label?: string | number | undefined;
}

/** Groups state events by the thing they describe. */
export function indexTracks(events: readonly SceneEvent[]): Tracks {
  const tracks = new Map<string, StateEvent[]>();
  for (const event of events) {
    if (event.kind !== "state") continue;
    if (!tracks.has(event.of)) tracks.set(event.of, []);
    tracks.get(event.of)!.push(event);
  }
  return tracks;
}

export const readTrack = (tracks: Tracks, of: string, time: number): StateEvent | undefined =>
  tracks.get(of)?.findLast(({ at }) => at <= time);

/** Returns the state of each cell in a group. */
export function readStates(picture: CellPicture, tracks: Tracks, group: number, size: number, time: number): string[] {
  const initial = Object.keys(picture.states)[0]!;
  return Array.from({ length: size }, (_, cell) =>
    String(readTrack(tracks, `${group}/${cell}`, time)?.value ?? initial),
  );
}

/** Tones differ in shape too: amber has cut corners, red has a cross, hollow has an outline, and gray is faint. */
function outline({ x, y, width, height, tone }: Cell): string {
  const [w, h] = [round(width), round(height)];
  if (tone !== "retry") return `M${round(x)} ${round(y)}h${w}v${h}h${-w}z`;
  const c = round(Math.min(w, h, 20) / 4);
  const [across, down] = [w - 2 * c, h - 2 * c];
  return `M${round(x + c)} ${round(y)}h${across}l${c} ${c}v${down}l${-c} ${c}h${-across}l${-c} ${-c}v${-down}z`;
}

export const fillOf = (tone: Tone): string => (tone === "idle" ? "idle faint" : tone);

/** Draws cells with one path per tone. A label appears only if it fits. */
export function drawCells(cells: readonly Cell[]): string {
  const shapes = new Map<string, string>();
  let crosses = "";
  let labels = "";
  for (const cell of cells) {
    const { width, height, tone } = cell;
    const [x, y, label] = [cell.x + width / 2, cell.y + height / 2, String(cell.label ?? "")];
    const r = round(Math.min(width, height, 18) / 4);
    const hasLabel = label !== "" && height >= 11 && textWidth(label, 11) <= width;
    // No text color has enough contrast on solid amber in both themes.
    const fill = hasLabel && tone === "retry" ? "box retry" : fillOf(tone);
    shapes.set(fill, (shapes.get(fill) ?? "") + outline(cell));
    if (hasLabel) {
      const color = tone === "ok" || tone === "bad" ? "inverse" : "";
      labels += text(x, y + 4, label, `tiny middle bold ${color}`);
    } else if (tone === "bad" && r >= 1.2) {
      crosses += `M${round(x - r)} ${round(y - r)}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}`;
    }
  }
  const fills = [...shapes].map(([fill, commands]) => path(commands, fill)).join("");
  return fills + (crosses === "" ? "" : path(crosses, "casing", 1.3)) + labels;
}

/** Removes the legend's labels for states that a step never shows, since they'd give away what happens later. */
export function trimLegend(picture: CellPicture, { events, until }: SceneView): CellPicture {
  const seen = new Set(events.flatMap((event) => (event.kind === "state" && event.at <= until ? [event.value] : [])));
  const entries = Object.entries(picture.states).filter(([key], index) => index === 0 || seen.has(key));
  return { ...picture, states: Object.fromEntries(entries) };
}

export const legendHeight = (width: number): number => (isNarrow(width) ? 36 : 20);

/** Draws the labeled states, with counts if `states` has each cell's state. */
export function drawLegend(picture: CellPicture, top: number, width: number, states?: readonly string[]): string {
  const entries = Object.entries(picture.states).filter(([, { label }]) => label !== undefined);
  const columns = isNarrow(width) ? 2 : Math.max(3, entries.length);
  return entries
    .map(([key, { tone, label }], index) => {
      const [x, y] = [1 + ((index % columns) * width) / columns, top + Math.floor(index / columns) * 17];
      const total = states === undefined ? "" : `**${count(states.filter((state) => state === key).length)}** `;
      const words = text(x + 16, y + 10, total + label!, `muted ${isNarrow(width) ? "tiny" : "small"}`);
      return drawCells([{ x, y, width: 11, height: 11, tone }]) + words;
    })
    .join("");
}

export const contrastHeight = (width: number): number => (isNarrow(width) ? 42 : 26);

/** Draws the conflicting facts once they've happened, side by side, or stacked if the picture is narrow. */
export function drawContrast(
  { contrast }: CellPicture,
  view: SceneView,
  time: number,
  top: number,
  width: number,
): string {
  const { step, until, still = until } = view;
  if (contrast === undefined || time < still) return "";
  const emphasis = step === "why" ? "bold bad" : "bold ink";
  const lines = isNarrow(width) ? contrast : [contrast.join(" ")];
  return lines.map((line, index) => text(0, top + 19 + index * 17, line, "", emphasis)).join("");
}

export function drawNote(tracks: Tracks, time: number, y: number): string {
  const note = readTrack(tracks, "note", time);
  return note === undefined ? "" : text(0, y, String(note.value), `small ${note.tone ?? ""}`);
}
