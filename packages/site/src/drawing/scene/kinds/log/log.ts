import type { LogPicture, StateEvent } from "@fieldbook/lab/internal";
import { contrastHeight, drawCells, drawContrast, drawLegend } from "../../cells.ts";
import { indexTracks, legendHeight, readStates, readTrack, trimLegend } from "../../cells.ts";
import { arrowhead, clamp, path, text, textWidth } from "../../draw.ts";
import type { SceneKind } from "../../kind.ts";

const labelHeight = 17;

/** An amber cell has no symbol, so it shows its state's name if that fits. */
const nameWarning = ({ tone, label }: LogPicture["states"][string]): string | undefined =>
  tone === "retry" ? label : undefined;

interface Bracket extends StateEvent {
  readonly left: number;
  readonly right: number;
}

/** Draws one row's brackets. If two labels would overlap, only the newer one is drawn. */
function drawBrackets(brackets: readonly Bracket[], y: number, width: number): string {
  const spots = brackets.map((bracket) => {
    const half = textWidth(String(bracket.value), 12) / 2;
    return { ...bracket, half, x: clamp((bracket.left + bracket.right) / 2, half + 4, width - half - 4) };
  });
  const labeled: typeof spots = [];
  for (const spot of spots.filter(({ value }) => value !== "").toSorted((a, b) => b.at - a.at)) {
    if (labeled.every(({ x, half }) => Math.abs(x - spot.x) >= half + spot.half)) labeled.push(spot);
  }
  return spots
    .map((spot) => {
      const { left, right, x, value, tone = "idle" } = spot;
      const label = labeled.includes(spot) ? text(x, y + 20, String(value), `small bold middle ${tone}`) : "";
      return path(`M${left} ${y + 2}v4H${right}v-4`, `line ${tone}`, 2) + label;
    })
    .join("");
}

export const drawLog: SceneKind<LogPicture> = (picture, view) => {
  const { rows, cellHeight, gap } = picture;
  const tracks = indexTracks(view.events);
  const brackets = [...tracks.keys()].filter((of) => /^\d+\/\d+-\d+$/.test(of)).map((of) => of.split(/\D/).map(Number));
  const legend = trimLegend(picture, view);
  const rowHeight = labelHeight + cellHeight + gap;
  return (time, width) => {
    let svg = text(0, 12, picture.heading, "small muted");
    for (const [row, { label, size }] of rows.entries()) {
      const y = 20 + row * rowHeight + labelHeight;
      const pitch = (width - 2) / size;
      const side = pitch - (pitch > 12 ? 3 : 1.5);
      const cells = readStates(picture, tracks, row, size, time).map((state, index) => ({
        x: 1 + index * pitch,
        y,
        width: side,
        height: cellHeight,
        tone: picture.states[state]!.tone,
        label: readTrack(tracks, `${row}/${index}/text`, time)?.value ?? nameWarning(picture.states[state]!),
      }));
      svg += text(0, y - 5, label, "small bold") + drawCells(cells);
      const status = readTrack(tracks, String(row), time);
      if (status) svg += text(width, y - 5, String(status.value), `small end ${status.tone ?? "muted"}`);
      const cursor = readTrack(tracks, `${row}/cursor`, time);
      if (cursor && Number(cursor.value) <= size) {
        const x = clamp(Number(cursor.value) * pitch, 4, width - 4);
        svg += path(`M${x} ${y - 1}v${cellHeight + 2}`, "line", 2) + arrowhead(x, y + cellHeight - 3, -90, "ink");
      }
      const shown = brackets.flatMap(([of, first, last]) => {
        const bracket = of === row ? readTrack(tracks, `${row}/${first}-${last}`, time) : undefined;
        return bracket ? [{ ...bracket, left: 2 + first! * pitch, right: last! * pitch + side }] : [];
      });
      svg += drawBrackets(shown, y + cellHeight, width);
    }
    const legendTop = 28 + rows.length * rowHeight;
    const bottom = legendTop + legendHeight(width) - 4;
    svg += drawLegend(legend, legendTop, width) + drawContrast(picture, view, time, bottom, width);
    return { svg, height: bottom + contrastHeight(width) };
  };
};
