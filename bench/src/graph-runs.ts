// Usage: graph-runs.ts CHECKOUT FILE RUNS. Simulates a graph with that checkout's engine, and prints events per second.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import type * as Load from "@fieldbook/load";
import type * as Declare from "@fieldbook/load/declare";
import { tuneCompiler } from "@fieldbook/lab/tune-compiler";

const [checkout = "", file = "", runs = ""] = process.argv.slice(2);
tuneCompiler();
const require = createRequire(join(checkout, "package.json"));
const { simulateGraph } = require("@fieldbook/load") as typeof Load;
const { readServiceGraph } = require("@fieldbook/load/declare") as typeof Declare;
const graph = readServiceGraph(readFileSync(file, "utf8"), file);

simulateGraph(graph, 0);
const start = performance.now();
let events = 0;
for (let seed = 1; seed <= Number(runs); seed += 1) events += simulateGraph(graph, seed).handledEvents;
process.stdout.write(String(events / ((performance.now() - start) / 1_000)));
