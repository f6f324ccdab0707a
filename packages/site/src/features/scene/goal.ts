import type { AnyValues } from "@fieldbook/lab";
import type { SceneGoal } from "@fieldbook/lab/internal";
import { emphasize } from "../../drawing/scene/draw.ts";
import { tag } from "../../drawing/scene/player-markup.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { matches } from "./facts.ts";

/** A goal on a scene or a scripted step. */

const { goal: text } = uiText;

/** `otherSettings` is a run that the goal isn't about, and `close` is one that works but isn't at the limit. */
export type GoalStatus = "untried" | "otherSettings" | "missed" | "close" | "reached";

/** @param start The values that the scene opens with. */
export function checkGoal(goal: SceneGoal, start: AnyValues, values: AnyValues, facts: AnyValues): GoalStatus {
  const { parameter, given, when, limit } = goal;
  if (matches(start, values)) return "untried";
  if (!matches({ ...start, ...given, [parameter]: values[parameter]! }, values)) return "otherSettings";
  if (!matches(when, facts)) return "missed";
  return limit === undefined || values[parameter] === limit ? "reached" : "close";
}

export function renderGoalBox(goal: SceneGoal | undefined): string {
  if (goal === undefined) return "";
  const task = tag("p", {}, emphasize(`**${text.label}** ${goal.text}`, "b"));
  return tag("div", { class: "scene-goal scene-controls" }, task + tag("p", { role: "status" }));
}

/** Shows how the run on screen does against the goal. */
export function showGoalStatus(root: Element, { done }: SceneGoal, status: GoalStatus): void {
  const box = root.querySelector<HTMLElement>(".scene-goal")!;
  if (box.dataset["status"] === status) return;
  box.dataset["status"] = status;
  const words = status === "reached" ? `**${text.reached}** ${done}` : status === "untried" ? "" : text[status];
  box.querySelector("[role=status]")!.innerHTML = emphasize(words, "b");
}
