import type { Visualization } from "@fieldbook/lab";
import { drawVisualization } from "../../drawing/figures/draw-visualization.ts";
import { Scrubber } from "../../drawing/figures/scrubber.ts";
import { attachTimeCursor } from "../../drawing/figures/time-cursor.ts";

/** A visualization and its container. */
export interface FigureTarget {
  readonly container: HTMLElement;
  readonly visualization: Visualization;
  /** Unique on the page. */
  readonly id: string;
}

/**
 * Replaces the element's content with a visualization. Space-time diagrams get a scrubber, and time series share a cursor.
 *
 * @returns The scrubber, for a space-time diagram.
 */
export function showFigure({ container, visualization, id }: FigureTarget): Scrubber | undefined {
  container.innerHTML = drawVisualization(visualization, id);
  if (visualization.kind === "time-series") attachTimeCursor(container, [visualization]);
  if (visualization.kind === "service") attachTimeCursor(container, [visualization.series, visualization.latency]);
  if (visualization.kind !== "space-time") return undefined;
  const scrubber = new Scrubber(container, visualization, id);
  scrubber.attach();
  return scrubber;
}

/**
 * Draws two runs side by side, synchronized to the same range and time.
 *
 * @returns Each run's scrubber, as in `showFigure`.
 */
export function showSideBySide(a: FigureTarget, b: FigureTarget): readonly (Scrubber | undefined)[] {
  const first = showFigure(a);
  const second = showFigure(b);
  if (first !== undefined && second !== undefined) first.syncWith(second);
  return [first, second];
}
