// Reruns the exhaustive search of each puzzle whose code has changed, and stores the results.
// Usage: npm run search-puzzles
import { evidenceDir } from "@fieldbook/book/dir";
import { puzzles, searchPuzzle, storedSearches } from "@fieldbook/book/puzzles";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { computePuzzleDigest } from "./puzzle-digest.ts";

const lines: string[] = [];
for (const [id, puzzle] of Object.entries(puzzles).filter(([, { fix }]) => fix !== undefined)) {
  const digest = computePuzzleDigest(puzzle);
  const stored = storedSearches[id];
  const search = stored?.digest === digest ? stored : { digest, ...searchPuzzle(puzzle.rules) };
  const { broken, fixed } = search;
  lines.push(`  ${JSON.stringify(id)}: ${JSON.stringify(search)}`);
  process.stdout.write(
    `${id}: ${broken.wins.length} of ${broken.games} games won, and ${fixed.wins.length} of ${fixed.games} with the fix\n`,
  );
  if (fixed.wins.length > 0) process.exitCode = 1;
}
writeFileSync(join(evidenceDir, "_puzzles.json"), `{\n${lines.join(",\n")}\n}\n`);
