// Reruns the simulations that briefs and decisions add to the claims' own, and stores their means.
// Usage: npm run store-runs
import { listExtraRuns, readSiteBook, simulateRun, storedRunsFile } from "@fieldbook/site/static";
import { writeFileSync } from "node:fs";

const runs = listExtraRuns(await readSiteBook(""));
const lines = runs.map((run) => `  ${JSON.stringify(run.key)}: ${JSON.stringify(simulateRun(run))}`);
writeFileSync(storedRunsFile, `{\n${lines.join(",\n")}\n}\n`);
process.stdout.write(`Stored ${runs.length} results in ${storedRunsFile}.\n`);
