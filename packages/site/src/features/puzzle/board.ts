import { isWon, maxMoves, playAll, startGame } from "@fieldbook/book/puzzles";
import type { Position, Puzzle } from "@fieldbook/book/puzzles";
import type { Moves } from "../stage/card.ts";

/** As a card's first move, turns the fix on. */
export const fixMove = "fix";

const movePattern = /^(?:wait|[a-z]+(?:\.[nc]\d){1,2}(?:\.[\w-]+\.\d+)?)$/;

/** Everything that a card's moves lead to. */
export interface Board {
  readonly puzzle: Puzzle;
  readonly position: Position;
  /** The same moves with the fix switched the other way, which knows the message that a skipped move was about. */
  readonly twin: Position;
  /** "foiled" means that the checker passes the fix on exactly the moves that win without it. */
  readonly outcome: "open" | "won" | "foiled";
}

/** Returns a function that plays moves, reusing the ones that they share with the previous call's. */
function createReplayer({ rules }: Puzzle, isFixed: boolean): (moves: Moves) => Position {
  let last: Position | undefined;
  return (moves) => {
    let shared = last ?? startGame(rules, isFixed);
    while (shared.moves.some((move, index) => move !== moves[index])) shared = shared.previous!;
    last = playAll(shared, moves.slice(shared.moves.length));
    return last;
  };
}

export function createBoardReader(puzzle: Puzzle): (moves: Moves) => Board {
  const [playBroken, playFixed] = [createReplayer(puzzle, false), createReplayer(puzzle, true)];
  return (cardMoves) => {
    const moves = cardMoves.filter((move) => movePattern.test(move)).slice(0, maxMoves);
    const [broken, fixed] = [playBroken(moves), playFixed(moves)];
    const isFixed = cardMoves[0] === fixMove && puzzle.fix !== undefined;
    const [position, twin] = isFixed ? [fixed, broken] : [broken, fixed];
    if (isWon(position)) return { puzzle, position, twin, outcome: "won" };
    const isFoiled = fixed.verdict === "holds" && isWon(broken) && broken.moves.length === moves.length;
    return { puzzle, position, twin, outcome: isFoiled ? "foiled" : "open" };
  };
}
