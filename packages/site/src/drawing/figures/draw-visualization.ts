import type { HeatMapChart, Visualization, ServiceGraphDiagram, ServiceDashboard } from "@fieldbook/lab";
import { drawCurve } from "./curve.ts";
import { drawHeatMap } from "./heat-map.ts";
import { drawOutages } from "./outages.ts";
import { drawServiceGraph } from "./service-graph.ts";
import { describeContradiction, drawSpaceTime, explainDiagram } from "./space-time.ts";
import type { Extent } from "./space-time-view.ts";
import { drawStatesTable, chooseInitialTime } from "./states-table.ts";
import { element, textElement } from "./svg.ts";
import type { FigureSize } from "./svg.ts";
import { drawTimeSeries } from "./time-series.ts";

/**
 * Renders a visualization as static HTML: wide and narrow figures in a scrollable container, a text alternative and, for a
 * space-time diagram, each node's state at the time of the violation.
 *
 * @param id A prefix for element IDs, unique on the page.
 */
export function drawVisualization(visualization: Visualization, id: string): string {
  const html =
    visualization.kind === "service"
      ? drawBox(visualization.graph, `${id}-graph`, "Services") +
        drawBox(visualization.series, `${id}-series`, "Series") +
        drawBox(visualization.latency, `${id}-latency`, "Latencies") +
        drawChanges(visualization.changes)
      : drawBox(visualization, id, "Figure");
  return element("div", { class: "figure", "data-figure": visualization.kind }, html + drawDescription(visualization));
}

const drawBox = (visualization: SingleVisualization, id: string, label: string): string =>
  element(
    "div",
    { class: "figure-box", tabindex: 0, role: "group", "aria-label": label },
    drawSizes(visualization, id),
  );

/** A visualization that renders as a single drawing. */
type SingleVisualization = Exclude<Visualization, { readonly kind: "service" }> | ServiceGraphDiagram | HeatMapChart;

/** Draws both sizes of a figure. `extent` applies only to space-time diagrams. */
export function drawSizes(visualization: SingleVisualization, id: string, extent: Extent = "focus"): string {
  const draw = (size: FigureSize): string => {
    const name = `${id}-${size}`;
    switch (visualization.kind) {
      case "space-time":
        return drawSpaceTime(visualization, name, extent, size);
      case "time-series":
        return drawTimeSeries(visualization, name, size);
      case "outages":
        return drawOutages(visualization, name, size);
      case "curve":
        return drawCurve(visualization, name, size);
      case "service-graph":
        return drawServiceGraph(visualization, name, size);
      case "heat-map":
        return drawHeatMap(visualization, name, size);
    }
  };
  return (["wide", "narrow"] as const).map((size) => element("div", { class: `figure-${size}` }, draw(size))).join("");
}

function drawDescription(visualization: Visualization): string {
  const description =
    visualization.kind === "service"
      ? `${visualization.description} ${visualization.graph.description} ${visualization.latency.description}`
      : visualization.description;
  const paragraph = textElement("p", { class: "figure-description" }, description);
  if (visualization.kind !== "space-time") return paragraph;
  const contradiction = describeContradiction(visualization);
  const statesTable = element(
    "div",
    { class: "figure-initial-states" },
    drawStatesTable(visualization, chooseInitialTime(visualization)),
  );
  return explainDiagram(visualization) + (contradiction === "" ? paragraph : contradiction) + statesTable;
}

const comparisonLabels = { run: "better", control: "worse", neither: "" } as const;

/** Renders the "What changed" table, or nothing if there's no control. */
function drawChanges(changes: ServiceDashboard["changes"]): string {
  if (changes === undefined) return "";
  const { name, rows } = changes;
  if (rows.length === 0) return textElement("p", { class: "figure-unchanged" }, `There's no difference ${name}.`);
  const headerCells = ["", "This run", name, ""].map((text) => textElement("th", { scope: "col" }, text)).join("");
  const body = rows.map(({ what, run, control, better }) =>
    element(
      "tr",
      {},
      textElement("th", { scope: "row" }, what) +
        [run, control].map((text) => textElement("td", {}, text)).join("") +
        textElement("td", { class: `change-${better}` }, comparisonLabels[better]),
    ),
  );
  const caption = textElement("caption", {}, "What changed");
  const table = element(
    "table",
    {},
    caption + element("thead", {}, element("tr", {}, headerCells)) + element("tbody", {}, body.join("")),
  );
  return element("div", { class: "figure-changes", tabindex: 0, role: "group", "aria-label": "What changed" }, table);
}
