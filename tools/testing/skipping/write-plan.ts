// Usage: write-plan.ts FILE [--skip-unchanged]. `tools/test.mjs` runs this on the pinned Node, before Vitest starts.
import { writeFileSync } from "node:fs";
import { listSlowFiles } from "../tiers.mjs";
import { makePlan } from "./plan.ts";

const plan = await makePlan(listSlowFiles(), process.argv.includes("--skip-unchanged"));
writeFileSync(process.argv[2]!, JSON.stringify(plan));
