import { uiText } from "../../shared/i18n/ui-text.ts";
import { element, escapeText } from "../figures/svg.ts";
import { emphasize } from "./draw.ts";
import type { DrawFrame } from "./kind.ts";

/** The markup that `Transport` controls. */

export const stillWidths = { wide: 600, narrow: 330 } as const;

type Attributes = Parameters<typeof element>[1];

/** Builds an HTML element. Unlike an SVG element, it needs its end tag even if it's empty. */
export const tag = (name: string, attributes: Attributes, html = ""): string =>
  html === "" ? `${element(name, attributes).slice(0, -2)}></${name}>` : element(name, attributes, html);

export const button = (attributes: Attributes, label = ""): string =>
  tag("button", { type: "button", ...attributes }, escapeText(label));

/** Renders a frame for each layout, of which CSS shows one. The player replaces them with its own drawing. */
export function renderPicture(
  description: string,
  still?: { readonly draw: DrawFrame; readonly drawDocked?: DrawFrame | undefined; readonly time: number },
): string {
  const frames = Object.entries({ ...stillWidths, docked: stillWidths.narrow }).map(([size, width]) => {
    const draw = size === "docked" ? still?.drawDocked : still?.draw;
    if (still === undefined || draw === undefined) return "";
    const { svg, height } = draw(still.time, width);
    const attributes = { class: "scene-svg", viewBox: `0 0 ${width} ${height}`, width, height };
    return tag("div", { class: `figure-${size}` }, element("svg", attributes, svg));
  });
  return tag("div", { class: "scene-picture", role: "img", "aria-label": description }, frames.join(""));
}

/** Renders the caption. The longest of `captions` holds its space, so that the controls below don't move. */
export function renderCaption(caption: string, captions: readonly string[] = []): string {
  const longest = captions.toSorted((a, b) => b.length - a.length)[0] ?? "";
  const spacer = { class: "scene-spacer", "data-text": longest.replaceAll("**", "") };
  const html = tag("p", { class: "scene-caption" }, emphasize(caption, "b")) + tag("span", spacer);
  return tag("div", { class: "scene-captions" }, html);
}

export function renderTransport(): string {
  const { play, pause, replay, next, time } = uiText.scene;
  const labels = { "data-paused": play, "data-playing": pause, "data-ended": replay };
  return tag(
    "div",
    { class: "scene-transport scene-controls" },
    button({ "data-action": "play", "data-state": "paused", ...labels }, play) +
      element("input", { class: "scene-scrub", type: "range", step: "any", value: "0", "aria-label": time }) +
      tag("span", { class: "scene-clock" }) +
      button({ "data-action": "next", class: "scene-link" }, next),
  );
}
