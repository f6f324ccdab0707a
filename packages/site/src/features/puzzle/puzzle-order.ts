import { puzzles } from "@fieldbook/book/puzzles";

/** The order that Practice and each puzzle's Next link follow. The first suits someone who has played none. */
export const puzzleIds: readonly string[] = [...new Set(["two-kettles", ...Object.keys(puzzles)])];
