/** Puzzles in which the reader plays the network against a real protocol and its checker. */
import stored from "../../evidence/_puzzles.json" with { type: "json" };
import type { SearchResult } from "./search.ts";

export { deliverAll, explore } from "./explore.ts";
export { getWait, listMoves, maxMoves, play, playAll, startGame, toggleFault } from "./game.ts";
export { getNote, isWon, parseMove } from "./position.ts";
export type { Envelope, Position, Row } from "./position.ts";
export type { Cell, Move, Note, Panel, Puzzle } from "./puzzle.ts";
export { puzzles } from "./puzzles.ts";
export { searchPuzzle } from "./search.ts";

/** Each puzzle's exhaustive search, with a digest of the code that it ran. `npm run search-puzzles` regenerates them. */
export const storedSearches: Readonly<Record<string, SearchResult & { readonly digest: string }>> = stored;
