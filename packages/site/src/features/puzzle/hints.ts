import { explore, isWon, storedSearches } from "@fieldbook/book/puzzles";
import type { Move, Position } from "@fieldbook/book/puzzles";
import type { Hint } from "../stage/card.ts";
import type { Board } from "./board.ts";
import { describeMove } from "./describe.ts";

/** The number of positions to try before the page gets a turn. */
const batchSize = 10;

async function findNextMove(position: Position): Promise<Move | undefined> {
  const { moves, rules } = position;
  if (moves.every((move, index) => move === rules.solution[index])) return rules.solution[moves.length];
  let count = 0;
  for (const next of explore(position)) {
    if (isWon(next)) return next.moves[moves.length];
    count += 1;
    if (count % batchSize === 0) await new Promise((resolve) => setTimeout(resolve));
  }
  return undefined;
}

/** Gives the author's hint first, and then the next move from wherever the reader is. */
export async function giveHint(id: string, { puzzle, position, outcome }: Board, count: number): Promise<Hint> {
  if (position.isFixed) {
    const { depth, fixed } = storedSearches[id]!;
    const games = fixed.games.toLocaleString("en-US");
    return {
      text: `We tried all ${games} games of up to ${depth} moves against the fix, and won none. We haven’t tried every longer one.`,
    };
  }
  if (count === 0 || outcome === "won") return { text: `${puzzle.hint} Ask again for the next move.` };
  const move = await findNextMove(position);
  if (move === undefined) return { text: "We found no quick win from here. Undo a move, or start over." };
  return { text: `${describeMove(position, move)}.`, move };
}
