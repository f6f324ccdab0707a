import type { ClusterPicture, MarkEvent } from "@fieldbook/lab/internal";
import { indexTracks, readTrack } from "../../cells.ts";
import { formatTime, path, rect, text } from "../../draw.ts";
import { isNarrow } from "../../kind.ts";
import type { SceneKind, SceneView } from "../../kind.ts";
import type { Frame } from "./frame.ts";
import { drawLogs, getLogsBottom, readsHeight } from "./logs.ts";
import { drawLinks, drawMessages, drawNodes } from "./nodes.ts";

const trailTop = 190;
/** How long a link stays lit after its message arrives, in seconds of playback. */
const afterglow = 0.2;

/** Draws an operation. On a narrow screen, its label and outcome go above its cells. */
function drawRow(frame: Frame, { clock }: SceneView, operation: MarkEvent, top: number, height: number): string {
  const { picture, time, width, columns, pitch, read } = frame;
  const { at, until = Infinity, of: id, label = "" } = operation;
  const isStacked = isNarrow(width);
  const y = top + height - (isStacked ? 16 : height / 2 + 2);
  const result = read(`${id}/result`);
  const tone = result?.tone ?? "idle";
  const start = formatTime(at, clock);
  const period = time < until ? `since ${start}` : `${start.replace(/ \D+$/, "")}–${formatTime(until, clock)}`;
  const cells = picture.nodes.map((node, index) => {
    const cell = read(`${id}/${node.id}`);
    if (cell === undefined) return "";
    const size = Math.min(pitch - 12, 76);
    return (
      rect(columns[index]! - size / 2, y - 10, size, 20, `box ${cell.tone ?? "idle"}`, 10) +
      text(columns[index]!, y + 4, String(cell.value), `middle small ${cell.tone === "abandoned" ? "muted" : "bold"}`)
    );
  });
  return (
    rect(0, top, width, height - 4, tone === "bad" ? "box bad" : "tag", 6) +
    text(8, top + 16, label, "bold") +
    (isStacked ? "" : text(8, top + 30, period, "tiny muted")) +
    cells.join("") +
    text(width - 8, isStacked ? top + 16 : y + 4, String(result?.value ?? ""), `end bold ${tone}`)
  );
}

const drawTally = ({ picture, width, read }: Frame, y: number): string =>
  picture.tally
    .map(({ of, label }, index) => {
      const state = read(of);
      if (state === undefined) return "";
      const className = `${index === 0 ? "" : "end"} ${isNarrow(width) ? "small" : ""} muted`;
      return text(index * width, y, `${label}: **${state.value}**`, className, `bold ${state.tone ?? "ink"}`);
    })
    .join("");

export const drawCluster: SceneKind<ClusterPicture> = (picture, view) => {
  const states = indexTracks(view.events);
  const messages = view.events.filter((event) => event.kind === "message");
  const marks = view.events.filter((event) => event.kind === "mark");
  const partition = marks.find(({ name }) => name === "partition");
  const operations = marks.filter(({ name, at }) => name === "operation" && at >= view.from).slice(0, picture.rows);
  const { entries } = picture;
  const reads = marks.filter(({ name }) => name === "read");
  const divergesAt = partition !== undefined && partition.at < view.until ? partition.at : view.from;
  const firstIndex = Number(readTrack(states, `${picture.nodes[0]?.id}/log`, divergesAt)?.value ?? 0) - 2;
  return (time, width) => {
    const [left, right, rowHeight] = isNarrow(width) || entries !== undefined ? [0, 0, 52] : [100, 140, 42];
    const pitch = (width - left - right) / picture.nodes.length;
    const isCut = partition !== undefined && partition.at <= time && time < (partition.until ?? Infinity);
    const frame: Frame = {
      picture,
      time,
      width,
      pitch,
      columns: picture.nodes.map((_, index) => left + pitch * (index + 0.5)),
      cut: isCut ? picture.nodes.findIndex(({ id }) => id === partition.of) : -1,
      read: (of) => readTrack(states, of, time),
    };
    const bottom = entries !== undefined ? getLogsBottom(entries) + readsHeight : trailTop + picture.rows * rowHeight;
    const wall = left + pitch * (frame.cut + 1);
    const recent = messages.filter(({ at, end }) => at <= time && time < end + afterglow * view.speed);
    const parts = [
      drawLinks(frame),
      isCut
        ? path(`M${wall} 18V${entries === undefined ? 158 : getLogsBottom(entries)}`, "line bad dashed", 2) +
          text(wall, 12, partition.label ?? "", "middle bold bad")
        : "",
      drawNodes(frame),
      drawMessages(frame, recent),
      entries === undefined
        ? text(0, trailTop - 9, picture.trail, "small muted")
        : drawLogs(frame, Math.max(1, firstIndex), entries, reads),
      ...operations.map((operation, row) =>
        operation.at <= time ? drawRow(frame, view, operation, trailTop + row * rowHeight, rowHeight) : "",
      ),
      drawTally(frame, bottom + 16),
    ];
    const readings = Object.fromEntries(picture.tally.map(({ of }) => [of, frame.read(of)?.value ?? ""]));
    return { svg: parts.join(""), height: bottom + 24, readings };
  };
};
