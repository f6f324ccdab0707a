import type { ClaimDrawing } from "../../drawing/figures/claim/claim-drawing.ts";
import { drawClaim, isChart } from "../../drawing/figures/claim/draw-claim.ts";
import { element } from "../../drawing/figures/svg.ts";
import type { ClaimData } from "./claim-data.ts";
import { fillTitle, joinPieces } from "./claim-text.ts";
import type { Row } from "./claim-text.ts";
import type { Pair } from "./measure-sides.ts";

/** Charts are drawn at desktop and phone widths, and CSS shows the one that fits. */
const chartWidths = { wide: 624, narrow: 340 } as const;

/**
 * Renders a claim's chart, or nothing if its form has none.
 *
 * @param id Unique on the page.
 */
export function renderChart(id: string, data: ClaimData, rows: Pair<Row>, drawing: ClaimDrawing | undefined): string {
  const { view, figure, minAxisMax } = data;
  if (view.form !== "chart" || drawing === undefined || !isChart(drawing)) return "";
  const controlAt = figure?.kind === "sweep" ? rows[1].values[figure.parameter] : undefined;
  const description = joinPieces(fillTitle(data, rows));
  const sizes = Object.entries(chartWidths).map(([size, width]) => {
    const canvas = {
      width,
      id: `${id}-${size}`,
      description,
      tones: view.tones,
      axisTitle: view.axis,
      minAxisMax,
      controlAt,
    };
    return element("div", { class: `figure-${size}` }, drawClaim(drawing, canvas));
  });
  return sizes.join("");
}
