import { bookDir } from "@fieldbook/book/dir";
import type { Puzzle } from "@fieldbook/book/puzzles";
import { computeModuleDigest } from "@fieldbook/lab/node";
import { join } from "node:path";

/** Returns a digest of the code that a puzzle's search runs. Its text, drawing, and other systems aren't included. */
export const computePuzzleDigest = ({ rules }: Puzzle): string =>
  ["search.ts", `rules/${rules.cast.system.id}.ts`]
    .map((file) => computeModuleDigest(join(bookDir, "physics", "puzzles", file)))
    .join("-");
