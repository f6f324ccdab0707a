import type { SceneEvent, StateEvent, TimelinePicture } from "@fieldbook/lab/internal";
import { count, formatTime, path, rect, text } from "../../draw.ts";
import { isNarrow } from "../../kind.ts";
import type { SceneKind, SceneView } from "../../kind.ts";
import { getHalfHeight, Layout, measureLabel } from "./layout.ts";
import type { Part } from "./layout.ts";
import { drawBar, drawMessage, drawMoment, drawShade, drawValues } from "./parts.ts";

const getStates = (events: readonly SceneEvent[], of: string): StateEvent[] =>
  events.filter((event): event is StateEvent => event.kind === "state" && event.of === of);

function drawAxis(layout: Layout, y: number, { clock, from, until }: SceneView): string {
  const zero = clock.zero ?? 0;
  const rough = (until - from) / (isNarrow(layout.width) ? 4.5 : 7);
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = [1, 2, 5, 10].find((factor) => factor * power >= rough)! * power;
  let svg = path(`M${layout.left} ${y}H${layout.width}`, "wire", 1);
  for (let index = Math.ceil((from - zero) / step); zero + index * step <= until; index += 1) {
    const time = zero + index * step;
    const x = layout.x(time);
    svg += path(`M${x} ${y}v4`, "wire", 1);
    svg += layout.place(formatTime(time, clock), "muted", (width) => [[x - width / 2, y + 13]]);
  }
  return svg;
}

/** Returns the lanes' backgrounds, and their names. Narrow pictures have the names above the lanes. */
function drawLanes(layout: Layout, { lanes }: TimelinePicture): [string, string] {
  let [backgrounds, names] = ["", ""];
  for (const lane of lanes) {
    const { y, shape, label = "" } = lane;
    const { left, width } = layout;
    const half = getHalfHeight(lane);
    const isBox = shape === "values" || shape === "band";
    if (isBox) backgrounds += rect(left, y - half, width - left - 1, 2 * half, "box", 5);
    else if (half > 0) backgrounds += path(`M${left} ${y}H${width}`, "wire", 1);
    if (label === "") continue;
    const middle = left === 0 ? y - half - 9 : y;
    layout.reserve([0, middle - 7, measureLabel(label, 13), middle + 7]);
    // A blank strip keeps a name readable where lines pass behind it.
    if (left === 0) names += path(`M0 ${middle}h${measureLabel(label, 13)}`, "casing", 15);
    names += text(0, middle + 4.5, label, "bold");
  }
  return [backgrounds, names];
}

function drawTally({ tally, axis }: TimelinePicture, events: readonly SceneEvent[], width: number): Part[] {
  return tally.map(({ of, label }, index) => {
    const states = getStates(events, of);
    return (time) => {
      const { value = 0, tone = "ink" } = states.findLast(({ at }) => at <= time) ?? {};
      const words = `${label}: **${typeof value === "number" ? count(value) : value}**`;
      const isStacked = isNarrow(width) || index === 0;
      const y = axis + 44 + (isStacked ? index * 18 : 0);
      return text(isStacked ? 0 : width, y, words, isStacked ? "muted" : "muted end", `bold ${tone}`);
    };
  });
}

/** Lays out the whole run for one width, and returns its parts from back to front. */
function buildParts(picture: TimelinePicture, view: SceneView, width: number): Part[] {
  const { from, until } = view;
  const gutter = Math.max(...picture.lanes.map(({ label = "" }) => measureLabel(label, 13))) + 10;
  const layout = new Layout(width, isNarrow(width) ? 0 : gutter, from, until);
  const lanes = new Map(picture.lanes.map((lane) => [lane.id, lane]));
  const events = view.events.filter(({ at }) => at <= until);
  const marks = events.filter((event) => event.kind === "mark").filter((mark) => (mark.until ?? mark.at) >= from);
  const [backgrounds, names] = drawLanes(layout, picture);
  const axis = drawAxis(layout, picture.axis, view);
  const shades = marks.flatMap((mark) => {
    const label = picture.shades?.[mark.name];
    return label === undefined ? [] : [drawShade(layout, mark, label, picture.axis)];
  });
  const inLanes = marks.filter(({ of = "" }) => lanes.has(of));
  const boxes = [
    ...picture.lanes.flatMap((lane) => drawValues(layout, lane, getStates(events, lane.id))),
    ...inLanes.filter((mark) => mark.until !== undefined).map((mark) => drawBar(layout, lanes.get(mark.of!)!, mark)),
  ];
  const moments = inLanes
    .filter((mark) => mark.until === undefined)
    .map((mark) => drawMoment(layout, lanes.get(mark.of!)!, mark));
  const messages = events
    .filter((event) => event.kind === "message")
    .filter((message) => message.at >= from && lanes.has(message.from) && lanes.has(message.to))
    .map((message) => drawMessage(layout, lanes.get(message.from)!, lanes.get(message.to)!, message));
  const labels = messages.map(([, placeLabel]) => placeLabel());
  return [
    () => backgrounds,
    ...shades,
    () => axis,
    (time) => (time < until ? path(`M${layout.x(time)} 24V${picture.axis}`, "rule") : ""),
    ...messages.map(([line]) => line),
    ...boxes,
    ...moments,
    ...labels,
    () => names,
    ...drawTally(picture, events, width),
  ];
}

export const drawTimeline: SceneKind<TimelinePicture> = (picture, view) => {
  let cached: { readonly width: number; readonly parts: readonly Part[] } | undefined;
  const tallies = picture.tally.map(({ of }) => [of, getStates(view.events, of)] as const);
  return (time, width) => {
    if (cached?.width !== width) cached = { width, parts: buildParts(picture, view, width) };
    return {
      svg: cached.parts.map((part) => part(time)).join(""),
      height: picture.axis + (isNarrow(width) ? 68 : 50),
      readings: Object.fromEntries(
        tallies.map(([of, states]) => [of, states.findLast(({ at }) => at <= time)?.value ?? 0]),
      ),
    };
  };
};
