import { capitalize } from "@fieldbook/kernel/internal";
import { emphasize } from "../../drawing/scene/draw.ts";
import { tag } from "../../drawing/scene/player-markup.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import type { ScriptedRun } from "./scene-data.ts";

/** Renders a run's result, its explanation, and its price. */
export function renderOutcome({ label, result, title, text, price }: ScriptedRun): string {
  const lines = [
    ["scene-result", result === "" ? `**${label}.**` : `${label}: **${capitalize(result)}.**`],
    ["scene-explanation", `${title} ${text}`.trim()],
    ["scene-price", price === undefined ? "" : `**${uiText.scene.price}** ${capitalize(price)}`],
  ] as const;
  return lines.map(([name, words]) => words && tag("p", { class: name }, emphasize(words, "b"))).join("");
}
