import type { QueueStep } from "@fieldbook/book/stages";
import { emphasize } from "../../drawing/scene/draw.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";

/** Renders the reader's next goal, or the conclusion once they've met them all. */
export function renderGoal({ goals, done }: NonNullable<QueueStep["challenge"]>, goalsMet: number): string {
  const goal = goals[goalsMet];
  return emphasize(goal ? `**${uiText.stage.goal(goalsMet + 1, goals.length)}** ${goal.text}` : done, "b");
}
