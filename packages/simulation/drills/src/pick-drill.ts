import { pickVariant } from "./attempts.ts";
import type { Drill } from "./drill.ts";
import type { Move } from "./moves.ts";
import { getAttempt, isHardMode } from "./moves.ts";

/** Returns the drill that these moves play: their attempt's variant, in hard mode if they ask for it. */
export function pickDrill(base: Drill, moves: readonly Move[]): Drill {
  const drill = pickVariant(base, getAttempt(moves));
  if (drill.hard === undefined || !isHardMode(moves)) return drill;
  const { actions, texts, ...evidence } = drill.hard;
  return {
    ...drill,
    ...evidence,
    actions: drill.actions.map((action) => actions.find(({ id }) => id === action.id) ?? action),
    panels: drill.panels.map((panel) =>
      Object.hasOwn(texts, panel.id) ? { ...panel, text: texts[panel.id]! } : panel,
    ),
  };
}
