import { listMoves, play, startGame } from "./game.ts";
import { isWon } from "./position.ts";
import type { Position } from "./position.ts";
import type { Rules } from "./puzzle.ts";

/** The outcome of playing every sequence of moves up to some length. */
interface Tally {
  games: number;
  /** The games that end where the checker can't decide, such as in the middle of a failover. */
  undecided: number;
  /** The winning sequences, with spaces between moves. */
  readonly wins: string[];
}

export interface SearchResult {
  readonly depth: number;
  readonly broken: Tally;
  readonly fixed: Tally;
}

function tallyGames(start: Position, depth: number): Tally {
  const tally: Tally = { games: 0, undecided: 0, wins: [] };
  const visit = (position: Position): void => {
    const isLastMove = position.moves.length + 1 === depth;
    let quietDrop: Position | undefined;
    for (const move of listMoves(position)) {
      // The engine already treats held messages as lost. If nothing is sent during one drop, every drop is the same run.
      const isLastDrop = isLastMove && move.startsWith("drop.");
      const next = (isLastDrop ? quietDrop : undefined) ?? play(position, move);
      if (isLastDrop && next.plan.deliverySchedule!.size === position.plan.deliverySchedule!.size) quietDrop = next;
      tally.games += 1;
      if (next.verdict === "unknown") tally.undecided += 1;
      if (isWon(next)) tally.wins.push([...position.moves, move].join(" "));
      if (!isLastMove) visit(next);
    }
  };
  visit(start);
  return tally;
}

/** Plays every game up to the solution's length, with and without the fix. */
export function searchPuzzle(rules: Rules): SearchResult {
  const depth = rules.solution.length;
  return {
    depth,
    broken: tallyGames(startGame(rules, false), depth),
    fixed: tallyGames(startGame(rules, true), depth),
  };
}
