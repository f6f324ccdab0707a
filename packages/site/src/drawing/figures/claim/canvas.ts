import { toPathData } from "../line-chart.ts";
import { textElement } from "../svg.ts";

export { toPathData };

/** Drawing options for a claim's figure. Lengths are in pixels, because it's drawn at its actual size. */
export interface Canvas {
  readonly width: number;
  readonly height: number;
  /** The colors of the run and of the comparison run. */
  readonly tones: readonly [string, string];
  /** The title of a time chart's vertical axis. */
  readonly axisTitle?: string;
  /** The control's value of a swept parameter. */
  readonly controlAt?: number | string | boolean;
  /** The minimum axis range, so that consecutive runs are comparable. */
  readonly minAxisMax?: number;
}

/** Average character widths for the two text sizes. */
export const noteCharWidth = 6.9;
export const nameCharWidth = 8.1;

export interface TextPosition {
  readonly x: number;
  readonly y: number;
  readonly anchor?: "middle" | "end";
  /** The maximum text width in pixels. Longer text is compressed to fit. */
  readonly maxWidth?: number;
}

/** `note` is small and muted, `name` is bold, and `muted-name` is both. */
export function drawText(kind: string, { x, y, anchor, maxWidth = Infinity }: TextPosition, text: string): string {
  const isLong = text.length * noteCharWidth > maxWidth;
  const compression = isLong ? { textLength: maxWidth, lengthAdjust: "spacingAndGlyphs" } : {};
  return textElement("text", { class: `cf-${kind}`, x, y, "text-anchor": anchor, ...compression }, text);
}

/** Returns round values from 0 up to `max`. */
export function computeTicks(max: number): readonly number[] {
  const roughStep = max / 3;
  const power = 10 ** Math.floor(Math.log10(roughStep));
  const step = [1, 2, 5, 10].find((candidate) => candidate * power >= roughStep)! * power;
  return Array.from({ length: Math.floor(max / step + 1e-9) + 1 }, (_, index) => index * step);
}

export const formatTick = (value: number): string =>
  String(Number(value.toPrecision(3))).replace(/\B(?=(\d{3})+$)/g, ",");
