import { puzzles } from "@fieldbook/book/puzzles";
import { markup } from "../../drawing/dashboard/markup.ts";
import { getPuzzleUrl } from "../../features/puzzle/static-puzzle.ts";

/** Links to the puzzle about a system's bug. Returns an empty string if there isn't one. */
export function renderPuzzleLink(system: string, mutant: string): string {
  const found = Object.entries(puzzles).find(
    ([, { rules }]) => rules.cast.system.id === system && rules.broken.mutant === mutant,
  );
  return found === undefined
    ? ""
    : markup`<p>Puzzle: <a href="${getPuzzleUrl(found[0])}">${found[1].title}</a></p>`.toString();
}
