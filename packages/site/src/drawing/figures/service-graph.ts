import type { DiagramCall, DiagramService, ServiceGraphDiagram } from "@fieldbook/lab";
import type { TextPosition } from "./claim/canvas.ts";
import { LabelPlacer } from "./claim/label-placer.ts";
import type { Line } from "./claim/label-placer.ts";
import { findConnectedComponents, assignLayers, getDummyNodeId } from "./graph-layers.ts";
import { element, formatCoord, drawSvgImage, textElement } from "./svg.ts";
import type { FigureSize } from "./svg.ts";

interface Layout {
  readonly width: number;
  readonly box: number;
  /** The space between layers, in the direction of the calls. */
  readonly gap: number;
  /** Whether layers run left to right. On phones, they run top to bottom. */
  readonly isHorizontal: boolean;
}

const layouts: Readonly<Record<FigureSize, Layout>> = {
  wide: { width: 640, box: 128, gap: 64, isHorizontal: true },
  narrow: { width: 316, box: 124, gap: 44, isHorizontal: false },
};

const margin = 6;
const boxGap = 18;
const titleHeight = 20;
const factHeight = 14;
const barHeight = 6;
/** The space reserved for a call that passes through a layer. */
const dummyNodeSize = 16;

interface Box {
  /** `undefined` for a dummy node. */
  readonly service: DiagramService | undefined;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/**
 * Draws sources and services as boxes and calls as arrows. Each service has a utilization bar, and a label if it's
 * unhealthy.
 */
export function drawServiceGraph(diagram: ServiceGraphDiagram, id: string, size: FigureSize): string {
  const layout = layouts[size];
  const layers = assignLayers(diagram.services, diagram.calls);
  const boxesById = layout.isHorizontal ? layoutHorizontal(diagram, layers, layout) : layoutVertical(diagram, layout);
  const width = Math.max(layout.width, ...[...boxesById.values()].map(({ x, width: extent }) => x + extent + margin));
  const height = Math.max(...[...boxesById.values()].map(({ y, height: extent }) => y + extent + margin));
  const { isHorizontal } = layout;
  const routes = diagram.calls.map((call) => routeCall(call, layers, boxesById, isHorizontal));
  const labels = new LabelPlacer(routes.flat().map((segment) => sampleCurve(segment, isHorizontal)));
  const arrows = diagram.calls.map((call, index) => drawCall(call, routes[index]!, isHorizontal, labels));
  const boxes = [...boxesById.values()].map(drawBox);
  return drawSvgImage(
    {
      width,
      height,
      id,
      className: "figure-service-graph",
      ...(width > layout.width && { style: `min-width: ${formatCoord(width)}px` }),
      title: "Service graph",
      description: diagram.description,
    },
    arrows.join("") + boxes.join(""),
  );
}

function getHeight(service: DiagramService | undefined): number {
  if (service === undefined) return dummyNodeSize;
  const lines = service.facts.length + (service.health === "well" ? 0 : 1);
  return titleHeight + factHeight * lines + (service.utilisation === undefined ? 0 : barHeight + 6) + 8;
}

/** Estimates a box's width from its text. */
const getWidth = (service: DiagramService | undefined): number =>
  service === undefined
    ? 0
    : 18 + Math.max(7.2 * service.label.length, ...service.facts.map((fact) => 6.2 * fact.length));

type Boxes = ReadonlyMap<string, Box>;

function layoutHorizontal(diagram: ServiceGraphDiagram, layers: readonly string[][], layout: Layout): Boxes {
  const byId = new Map(diagram.services.map((service) => [service.id, service]));
  const columns = layers.map((layer) => layer.map((id) => byId.get(id)!));
  const heights = columns.map((column) => column.reduce((sum, service) => sum + getHeight(service) + boxGap, -boxGap));
  const tallest = Math.max(...heights);
  const gap = Math.max(
    layout.gap,
    (layout.width - 2 * margin - layers.length * layout.box) / Math.max(1, layers.length - 1),
  );
  const boxesById = new Map<string, Box>();
  for (const [index, layer] of layers.entries()) {
    let y = margin + (tallest - heights[index]!) / 2;
    for (const id of layer) {
      const service = byId.get(id);
      const height = getHeight(service);
      boxesById.set(id, { service, x: margin + index * (layout.box + gap), y, width: layout.box, height });
      y += height + boxGap;
    }
  }
  return boxesById;
}

interface ComponentLayout {
  readonly boxes: Boxes;
  readonly width: number;
  readonly height: number;
}

/** Lays out the graph for phones, stacking disconnected components that don't fit side by side. */
function layoutVertical({ services, calls }: ServiceGraphDiagram, layout: Layout): Boxes {
  const components = findConnectedComponents(services, calls).map((component) => {
    const componentCalls = calls.filter(({ from }) => component.some(({ id }) => id === from));
    return layoutComponent(component, assignLayers(component, componentCalls), layout);
  });
  const getRowWidth = (row: readonly ComponentLayout[]): number =>
    row.reduce((sum, component) => sum + component.width + boxGap, -boxGap);
  const rows: ComponentLayout[][] = [];
  for (const component of components) {
    const row = rows.find((candidate) => getRowWidth([...candidate, component]) <= layout.width - 2 * margin);
    if (row === undefined) rows.push([component]);
    else row.push(component);
  }
  const availableWidth = Math.max(layout.width - 2 * margin, ...rows.map(getRowWidth));
  const boxesById = new Map<string, Box>();
  let top = margin;
  for (const row of rows) {
    let left = margin + (availableWidth - getRowWidth(row)) / 2;
    for (const component of row) {
      for (const [id, box] of component.boxes) boxesById.set(id, { ...box, x: left + box.x, y: top + box.y });
      left += component.width + boxGap;
    }
    top += Math.max(...row.map(({ height }) => height)) + 2 * boxGap;
  }
  return boxesById;
}

function layoutComponent(
  services: readonly DiagramService[],
  layers: readonly string[][],
  layout: Layout,
): ComponentLayout {
  const byId = new Map(services.map((service) => [service.id, service]));
  const boxesById = new Map<string, Box>();
  const textWidth = Math.max(...services.map(getWidth));
  const rows = layers.map((layer) => {
    const boxes = layer.filter((id) => byId.has(id)).length;
    const reservedWidth = (layer.length - boxes) * dummyNodeSize + boxGap * (layer.length - 1);
    const fittedWidth = Math.min(layout.box, (layout.width - 2 * margin - reservedWidth) / Math.max(1, boxes));
    // If the labels don't fit, the figure gets wider and scrolls.
    const width = Math.max(fittedWidth, textWidth);
    return { layer, boxes, reservedWidth, width };
  });
  const availableWidth = Math.max(...rows.map(({ boxes, reservedWidth, width }) => boxes * width + reservedWidth));
  let y = 0;
  for (const { layer, boxes, reservedWidth, width } of rows) {
    const tallest = Math.max(...layer.map((id) => getHeight(byId.get(id))));
    let x = (availableWidth - boxes * width - reservedWidth) / 2;
    for (const id of layer) {
      const service = byId.get(id);
      const size = service === undefined ? dummyNodeSize : width;
      boxesById.set(id, { service, x, y, width: size, height: service === undefined ? tallest : getHeight(service) });
      x += size + boxGap;
    }
    y += tallest + layout.gap;
  }
  return { boxes: boxesById, width: availableWidth, height: y - layout.gap };
}

/** Health icons are drawn as shapes, because not every font has the symbols. */
const healthShapes: Readonly<Record<DiagramService["health"], string>> = {
  well: "",
  strained: "M0,0 l4.5,-8 l4.5,8 z",
  failing: "M0,-8 l8,8 m0,-8 l-8,8",
};

function drawBox({ service, x, y, width, height }: Box): string {
  if (service === undefined) return "";
  const { label, role, facts, utilisation, health } = service;
  const frame = element("rect", {
    class: `sg-box ${role} ${health}`,
    x,
    y,
    width,
    height,
    rx: role === "source" ? 14 : 3,
  });
  const textX = x + 8;
  const name = textElement("text", { class: "sg-name", x: textX, y: y + 16 }, label);
  const labels = health === "well" ? facts : [...facts, health];
  const lines = labels.map((fact, index) => {
    const isHealth = index === facts.length;
    const baseline = y + titleHeight + factHeight * (index + 1) - 3;
    if (!isHealth) return textElement("text", { class: "sg-fact", x: textX, y: baseline }, fact);
    const shape = {
      class: `sg-shape ${health}`,
      d: healthShapes[health],
      transform: `translate(${formatCoord(textX)} ${formatCoord(baseline)})`,
    };
    return (
      element("path", shape) + textElement("text", { class: `sg-health ${health}`, x: textX + 14, y: baseline }, fact)
    );
  });
  if (utilisation === undefined) return frame + name + lines.join("");
  const bar = { x: textX, y: y + height - barHeight - 6, width: width - 16, height: barHeight };
  const fillFraction = Math.min(1, Math.max(0, utilisation));
  const meter =
    element("rect", { class: "sg-capacity", ...bar }) +
    element("rect", { class: "sg-busy", ...bar, width: bar.width * fillFraction });
  return frame + name + lines.join("") + meter;
}

/** A call's segment between two adjacent layers. */
interface RouteSegment {
  readonly from: Point;
  readonly to: Point;
}

/** Returns a call's route from the caller, through its dummy nodes, to the callee. */
function routeCall(
  call: DiagramCall,
  layers: readonly (readonly string[])[],
  boxesById: Boxes,
  isHorizontal: boolean,
): readonly RouteSegment[] {
  if (!boxesById.has(call.from) || !boxesById.has(call.to)) {
    throw new RangeError(`Unknown service "${call.from}" or "${call.to}".`);
  }
  const stops = [call.from, ...layers.flatMap((_, layer) => getDummyNodeId(call, layer)), call.to].flatMap((id) => {
    const box = boxesById.get(id);
    return box === undefined ? [] : [box];
  });
  const getEdgeMidpoint = ({ x, y, width, height }: Box, isFarEdge: boolean): Point =>
    isHorizontal
      ? { x: isFarEdge ? x + width : x, y: y + height / 2 }
      : { x: x + width / 2, y: isFarEdge ? y + height : y };
  return stops
    .slice(1)
    .map((stop, index) => ({ from: getEdgeMidpoint(stops[index]!, true), to: getEdgeMidpoint(stop, false) }));
}

/** Draws a call as an arrow, labeled next to its first segment. */
function drawCall(
  call: DiagramCall,
  route: readonly RouteSegment[],
  isHorizontal: boolean,
  labels: LabelPlacer,
): string {
  // A call runs straight through intermediate layers.
  const curves = route.map(({ from, to }, index) => {
    const next = route[index + 1]?.from;
    return (
      curveTo(from, to, isHorizontal) + (next === undefined ? "" : `L${formatCoord(next.x)},${formatCoord(next.y)}`)
    );
  });
  const end = route.at(-1)!.to;
  const line = element("path", { class: call.soft ? "sg-call soft" : "sg-call", d: curves.join("") });
  const head = `M${formatCoord(end.x)},${formatCoord(end.y)} ${isHorizontal ? "l-7,-4 v8 z" : "l-4,-7 h8 z"}`;
  const { x, y, anchor } = labels.find("note", call.label, listLabelPositions(route[0]!, isHorizontal));
  const label = textElement("text", { class: "sg-label", x, y, "text-anchor": anchor }, call.label);
  return element("g", {}, line + element("path", { class: "sg-head", d: head }) + label);
}

/** Candidate label positions as fractions of the segment, best first. */
const labelFractions = [0.5, 0.35, 0.65, 0.25, 0.75, 0.15, 0.85] as const;

/** Returns candidate label positions, starting at the middle of the segment. */
const listLabelPositions = (segment: RouteSegment, isHorizontal: boolean): readonly TextPosition[] =>
  labelFractions.flatMap((fraction): readonly TextPosition[] => {
    const { x, y } = getPointOnCurve(segment, isHorizontal, fraction);
    const beside: readonly TextPosition[] = [
      { x: x + 5, y: y + 4 },
      { x: x - 5, y: y + 4, anchor: "end" },
    ];
    const above: readonly TextPosition[] = [
      { x, y: y - 5, anchor: "middle" },
      { x, y: y + 14, anchor: "middle" },
    ];
    return isHorizontal ? [...above, ...beside] : [...beside, ...above];
  });

const sampleCurve = (segment: RouteSegment, isHorizontal: boolean): Line =>
  Array.from({ length: 17 }, (_, index) => {
    const { x, y } = getPointOnCurve(segment, isHorizontal, index / 16);
    return [x, y];
  });

/** Returns a point on the curve that `curveTo` draws. */
function getPointOnCurve({ from, to }: RouteSegment, isHorizontal: boolean, fraction: number): Point {
  const rest = 1 - fraction;
  const ends = rest ** 3;
  const middle = 3 * fraction * rest;
  // Both control points are halfway along the main axis, and level with their endpoints on the cross axis.
  const interpolateAlong = (a: number, b: number): number => ends * a + (middle * (a + b)) / 2 + fraction ** 3 * b;
  const interpolateAcross = (a: number, b: number): number =>
    (ends + middle * rest) * a + (middle * fraction + fraction ** 3) * b;
  return isHorizontal
    ? { x: interpolateAlong(from.x, to.x), y: interpolateAcross(from.y, to.y) }
    : { x: interpolateAcross(from.x, to.x), y: interpolateAlong(from.y, to.y) };
}

interface Point {
  readonly x: number;
  readonly y: number;
}

function curveTo(from: Point, to: Point, isHorizontal: boolean): string {
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  const control1 = isHorizontal ? { x: middle.x, y: from.y } : { x: from.x, y: middle.y };
  const control2 = isHorizontal ? { x: middle.x, y: to.y } : { x: to.x, y: middle.y };
  const format = ({ x, y }: Point): string => `${formatCoord(x)},${formatCoord(y)}`;
  return `M${format(from)}C${format(control1)} ${format(control2)} ${format(to)}`;
}
