import { listMoves, play } from "./game.ts";
import type { Position } from "./position.ts";
import type { Move } from "./puzzle.ts";

/** The number of positions that each of a hint's two searches may try. */
const budget = 500;

const getAppearance = ({ panels, held, faults }: Position): string =>
  JSON.stringify([
    Object.values(panels).map(({ status, fields }) => [status, fields]),
    held.map(({ id }) => id!).toSorted(),
    [...faults.keys()].toSorted(),
  ]);

function* searchBreadthFirst(from: Position, allows: (move: Move) => boolean): Generator<Position> {
  const seen = new Set<string>();
  const queue = [from];
  let count = 0;
  for (const position of queue) {
    for (const move of listMoves(position).filter(allows)) {
      const next = play(position, move);
      yield next;
      count += 1;
      if (count === budget) return;
      const appearance = getAppearance(next);
      if (!seen.has(appearance)) queue.push(next);
      seen.add(appearance);
    }
  }
}

/** Yields nearby positions for a hint. It's bounded and skips lookalikes, so it can miss a win. */
export function* explore(from: Position): Generator<Position> {
  // The solution's moves in another order are the likeliest win, and there are far fewer to try.
  yield* searchBreadthFirst(from, (move) => from.rules.solution.includes(move));
  yield* searchBreadthFirst(from, (move) => !move.startsWith("drop."));
}

/** Delivers messages in the order they were sent until none are left. If there are none yet, it waits once first. */
export function deliverAll(from: Position): Position {
  let position = listMoves(from)[0] === "wait" ? play(from, "wait") : from;
  for (let [move] = listMoves(position); move?.startsWith("deliver.") === true; [move] = listMoves(position)) {
    position = play(position, move);
  }
  return position;
}
