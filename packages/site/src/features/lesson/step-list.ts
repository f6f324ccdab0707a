import { escapeText } from "../../drawing/figures/svg.ts";
import type { SceneStep } from "./lesson-data.ts";

/** Renders a lesson's steps as list items, numbered if there are several. Without JavaScript, all are expanded. */
export const renderStepList = (steps: readonly SceneStep[]): string =>
  steps
    .map(
      ({ title, description }, index) =>
        `<li><button type="button" value="${index}">${steps.length > 1 ? `<b>${index + 1}</b> ` : ""}<span>${escapeText(title)}</span></button>` +
        `<p><b>${escapeText(title)}.</b> ${escapeText(description)}</p></li>`,
    )
    .join("");
