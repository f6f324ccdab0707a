import { binPath, pinnedNode } from "../shared/paths.mjs";
import { runProgram } from "../shared/run-program.mjs";

/** Each extra checker recomputes the types that files share, so one uses the least CPU time. @param {string} project */
const tsc = (project) => ["tsc", "-p", `tsconfig.${project}.json`, "--checkers", "1"];

/** The static checks, quickest first. Each is a list of commands that must all succeed. */
export const checks = {
  format: [["oxfmt", "--check"]],
  // Directives for type-aware rules look unused without them.
  "quick-lint": [["oxlint", "--deny-warnings", "--report-unused-disable-directives-severity=off"]],
  lint: [["oxlint", "--type-aware", "--deny-warnings"]],
  types: ["pure", "node", "web"].map(tsc),
  unused: [["knip"]],
};

/**
 * Runs one static check and prints its output if it fails.
 *
 * @param {keyof typeof checks} name
 * @returns {Promise<boolean>} whether it passed
 */
export async function runCheck(name) {
  // The compiler is written in Go. Collecting garbage less often saves CPU time for a little more memory.
  const env = name === "types" ? { GOGC: process.env["GOGC"] ?? "300" } : {};
  let passed = true;
  let milliseconds = 0;
  for (const [command = "", ...args] of checks[name]) {
    const result = await runProgram(pinnedNode, [binPath(command), ...args], { env });
    milliseconds += result.milliseconds;
    if (result.exitCode === 0) continue;
    passed = false;
    process.stdout.write(`${result.output.trimEnd()}\n`);
  }
  const hint = !passed && name === "format" ? ". To fix it, run: npm run format" : "";
  process.stdout.write(`${passed ? "✓" : "✕"} ${name}, ${(milliseconds / 1000).toFixed(1)} s${hint}\n`);
  return passed;
}
