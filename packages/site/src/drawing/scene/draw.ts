import type { ClockUnit, SceneClock } from "@fieldbook/lab/internal";
import { escapeText } from "../figures/svg.ts";

/** The shapes and labels that all kinds of scene share. Shapes are SVG markup, styled by `picture.css`. */

export type Point = readonly [x: number, y: number];

export const round = (value: number): number => Math.round(value * 10) / 10;

export const clamp = (value: number, min: number, max: number): number => Math.min(max, Math.max(min, value));

export const count = (value: number): string => Math.round(value).toLocaleString("en-US");

/** Spreads consecutive integers evenly between −0.5 and 0.5, so that dots don't line up. */
export const scatter = (index: number): number => ((index * 0.618) % 1) - 0.5;

/** Estimates the width of a label in px. */
export const textWidth = (words: string, size = 13): number => words.replaceAll("**", "").length * size * 0.54;

const classOf = (className: string): string => (className === "" ? "" : ` class="${escapeText(className)}"`);

/** Escapes text and wraps its `**bold**` parts in a tag. */
export const emphasize = (words: string, tag: string, className = ""): string =>
  escapeText(words).replaceAll(/\*\*(.+?)\*\*/g, `<${tag}${classOf(className)}>$1</${tag}>`);

/** Draws a label. `**Double asterisks**` make part of it bold, in the class `emphasis`. */
export const text = (x: number, y: number, words: string, className = "", emphasis = "bold ink"): string =>
  `<text x="${round(x)}" y="${round(y)}"${classOf(className)}>${emphasize(words, "tspan", emphasis)}</text>`;

export const dot = (x: number, y: number, className = "ok", radius = 4): string =>
  `<circle cx="${round(x)}" cy="${round(y)}" r="${round(radius)}"${classOf(className)}/>`;

export const rect = (x: number, y: number, width: number, height: number, className: string, radius = 0): string =>
  `<rect x="${round(x)}" y="${round(y)}" width="${round(Math.max(0, width))}" height="${round(Math.max(0, height))}"` +
  `${radius === 0 ? "" : ` rx="${round(radius)}"`}${classOf(className)}/>`;

export const path = (commands: string, className: string, width?: number): string =>
  `<path d="${escapeText(commands).replaceAll(/\d+\.\d{2,}(e-\d+)?/g, (number) => String(round(Number(number))))}"` +
  `${classOf(className)}${width === undefined ? "" : ` stroke-width="${round(width)}"`}/>`;

export const cross = (x: number, y: number, radius = 3.5): string =>
  path(
    `M${x - radius} ${y - radius}l${2 * radius} ${2 * radius}m0 ${-2 * radius}l${-2 * radius} ${2 * radius}`,
    "cross",
  );

/** Draws hundreds of dots as one element. */
export function crowd(points: readonly Point[], className: string, size: number): string {
  if (points.length === 0) return "";
  const commands = points.map(([x, y]) => `M${round(x)} ${round(y)}h0`).join("");
  return `<path d="${commands}"${classOf(`crowd ${className}`)} stroke-width="${round(size)}"/>`;
}

/** Draws an arrowhead with its tip at the point. The angle is in degrees, clockwise from the right. */
export const arrowhead = (x: number, y: number, angle: number, className: string, size = 7): string =>
  `<path d="M0 0l${round(-size)} ${round(-size / 2)}v${round(size)}z"${classOf(className)} ` +
  `transform="translate(${round(x)} ${round(y)}) rotate(${round(angle)})"/>`;

const milliseconds: Readonly<Record<ClockUnit, number>> = {
  ms: 1,
  s: 1_000,
  min: 60_000,
  h: 3_600_000,
  days: 86_400_000,
  step: 1,
};

/** Formats a length of time in the clock's display unit, such as "9.6 s". */
export function formatLength(length: number, { unit, show = unit }: SceneClock, decimals = 1): string {
  const value = (length * milliseconds[unit]) / milliseconds[show];
  const number = value.toLocaleString("en-US", { maximumFractionDigits: Math.abs(value) < 10 ? decimals : 0 });
  return `${number} ${show === "step" ? "steps" : show === "days" && number === "1" ? "day" : show}`;
}

/** Formats a point in time. */
export function formatTime(time: number, clock: SceneClock): string {
  const elapsed = time - (clock.zero ?? 0);
  return clock.unit === "step" ? `step ${Math.floor(elapsed)}` : formatLength(elapsed, clock).replace("-", "−");
}

/** Compares playback with real time. Returns "" if the model has no clock. */
export function formatSpeed(length: number, seconds: number, { unit }: SceneClock): string {
  if (unit === "step") return "";
  const speed = (length * milliseconds[unit]) / (seconds * 1_000);
  const factor = Math.max(speed, 1 / speed).toLocaleString("en-US", { maximumSignificantDigits: 2 });
  return factor === "1" ? "in real time" : `${factor}× ${speed > 1 ? "faster" : "slower"}`;
}
