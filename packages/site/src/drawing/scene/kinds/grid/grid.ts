import type { GridPicture } from "@fieldbook/lab/internal";
import type { Cell } from "../../cells.ts";
import { contrastHeight, drawCells, drawContrast, drawLegend, drawNote } from "../../cells.ts";
import { indexTracks, legendHeight, readStates, readTrack, trimLegend } from "../../cells.ts";
import { arrowhead, path, rect, text, textWidth } from "../../draw.ts";
import { isNarrow } from "../../kind.ts";
import type { SceneKind } from "../../kind.ts";
import { prepareTrail, trailHeight } from "./trail.ts";

const fieldTop = 38;
const fieldHeight = 120;
const padding = 3;

interface Layout {
  /** The distance from one cell to the next. */
  readonly pitch: number;
  readonly boxes: readonly { readonly x: number; readonly width: number; readonly columns: number }[];
}

/** Places the groups side by side, with the largest cells that fit. */
function layOut({ groups }: GridPicture, sizes: readonly number[], width: number): Layout {
  const gap = isNarrow(width) ? 3 : 8;
  for (let pitch = 28; ; pitch -= 0.5) {
    const rows = Math.floor((fieldHeight - 2 * padding) / pitch);
    const widths = sizes.map((size, group) =>
      Math.max(textWidth(groups[group]!.label, 12) + 2, Math.ceil(size / rows) * pitch + 2 * padding),
    );
    const spare = width - 2 + gap - widths.reduce((sum, boxWidth) => sum + boxWidth + gap, 0);
    if (spare < 0 && pitch > 2) continue;
    let next = 1;
    const boxes = widths.map((needed, group) => {
      const [x, boxWidth] = [next, needed + spare / sizes.length];
      next += boxWidth + gap;
      return {
        x,
        width: boxWidth,
        columns: Math.min(sizes[group]!, Math.floor((boxWidth - 2 * padding) / pitch + 1e-6)),
      };
    });
    return { pitch, boxes };
  }
}

function drawArrow(from: Cell, to: Cell, tone: string): string {
  const [x, y, dx, dy] = [from.x + from.width / 2, from.y + from.height / 2, to.x - from.x, to.y - from.y];
  const line = `M${x} ${y}L${x + dx} ${y + dy}`;
  const head = arrowhead(x + dx, y + dy, (Math.atan2(dy, dx) * 180) / Math.PI, "ink");
  return path(line, "casing", 4) + path(line, `line ${tone}`, 1.5) + head;
}

export const drawGrid: SceneKind<GridPicture> = (picture, view) => {
  const tracks = indexTracks(view.events);
  const sizes = picture.groups.map(
    ({ size }, group) => size ?? [...tracks.keys()].filter((of) => new RegExp(`^${group}/\\d+$`).test(of)).length,
  );
  const messages = view.events.filter((event) => event.kind === "message");
  const legend = trimLegend(picture, view);
  const drawTrail = prepareTrail(picture, view, tracks, sizes);
  // An empty label drops the trail, for scenes where the order of events doesn't matter.
  const hasTrail = picture.trailLabel !== "";
  return (time, width) => {
    const { pitch, boxes } = layOut(picture, sizes, width);
    const side = pitch - (pitch > 12 ? 3 : pitch > 6 ? 1.5 : 0.5);
    const states = sizes.map((size, group) => readStates(picture, tracks, group, size, time));
    const cells = new Map<string, Cell>();
    let svg = text(0, 12, picture.heading, "small muted");
    for (const [group, box] of boxes.entries()) {
      const status = readTrack(tracks, String(group), time);
      const middle = box.x + box.width / 2;
      svg += text(middle, fieldTop - 6, picture.groups[group]!.label, "small bold middle");
      svg += rect(box.x, fieldTop, box.width, fieldHeight, "box", 5);
      if (status)
        svg += text(middle, fieldTop + fieldHeight + 14, String(status.value), `tiny bold middle ${status.tone}`);
      const left = middle - (box.columns * pitch - pitch + side) / 2;
      const top = fieldTop + (fieldHeight - Math.ceil(sizes[group]! / box.columns) * pitch + pitch - side) / 2;
      for (const [index, state] of states[group]!.entries()) {
        const id = `${group}/${index}`;
        const [x, y] = [left + (index % box.columns) * pitch, top + Math.floor(index / box.columns) * pitch];
        const label = readTrack(tracks, `${id}/text`, time)?.value;
        cells.set(id, { x, y, width: side, height: side, tone: picture.states[state]!.tone, label });
      }
    }
    svg += drawCells([...cells.values()]);
    for (const { at, end, from, to, tone = "" } of messages) {
      if (at <= time && time < end) svg += drawArrow(cells.get(from)!, cells.get(to)!, tone);
    }
    const legendTop = fieldTop + fieldHeight + 24;
    const trailTop = legendTop + legendHeight(width) + 2;
    svg += drawNote(tracks, time, legendTop - 9) + drawLegend(legend, legendTop, width, states.flat());
    if (hasTrail) svg += drawTrail(time, trailTop, width);
    const bottom = trailTop + (hasTrail ? trailHeight : 0);
    const total = [...cells.values()].reduce((sum, { label }) => sum + (Number(label) || 0), 0);
    return {
      svg: svg + drawContrast(picture, view, time, bottom, width),
      height: bottom + contrastHeight(width),
      readings: { total },
    };
  };
};
