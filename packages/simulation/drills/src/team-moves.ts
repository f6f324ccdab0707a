import type { Move } from "./moves.ts";

/** Reports whether a move advances the whole team's clock. Panels, status updates, and answers are per player. */
const isShared = ({ kind }: Move): boolean =>
  kind === "acknowledge" || kind === "act" || kind === "wait" || kind === "hand-over";

export const listTeamMoves = (moves: readonly Move[]): readonly Move[] => moves.filter(isShared);

/** Merges the team's moves into one player's moves, keeping that player's panels open. */
export function joinTeam(playerMoves: readonly Move[], team: readonly Move[]): readonly Move[] {
  const remaining = [...listTeamMoves(team)];
  if (remaining.length === 0) return [];
  let isUndone = false;
  const merged = playerMoves.flatMap((move) => {
    if (!isShared(move)) return isUndone && move.kind !== "open" ? [] : [move];
    isUndone ||= remaining.length === 0;
    return remaining.splice(0, 1);
  });
  return [...merged, ...remaining];
}
