// Regenerates the results tables in bench/README.md from bench/results.json. Given a file with a partial run, it first
// merges that run into results.json.
import { readFileSync, writeFileSync } from "node:fs";
import { repoPath } from "../../tools/shared/paths.mjs";
import { benchNames } from "./benches.ts";
import { mergeResults, withResults } from "./table.ts";
import type { Results } from "./table.ts";

const read = (file: string): Results => JSON.parse(readFileSync(file, "utf8")) as Results;

const readme = repoPath("bench", "README.md");
const stored = repoPath("bench", "results.json");
const partial = process.argv[2];
const results = partial === undefined ? read(stored) : mergeResults(read(stored), read(partial), benchNames);
if (partial !== undefined) writeFileSync(stored, `${JSON.stringify(results, null, 2)}\n`);
writeFileSync(readme, withResults(readFileSync(readme, "utf8"), results));
