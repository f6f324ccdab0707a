// `npm run test:measure`. Runs every test and rewrites test-times.json.
// With arguments, such as a path, it only prints the times of the tests that they select.
import { repoPath } from "../shared/paths.mjs";
import { runProgram } from "../shared/run-program.mjs";

const args = process.argv.slice(2);

const recordAllTimes = () =>
  runProgram("bash", [repoPath(".ci", "run"), "all"], { show: true, env: { TEST_RECORD_TIMES: "true" } });

function printSelectedTimes() {
  // Vitest only prints a test's time if it's over the threshold.
  const options = ["--maxWorkers=1", "--slowTestThreshold=0"];
  return runProgram(process.execPath, [repoPath("tools", "test.mjs"), ...options, ...args], { show: true });
}

const { exitCode } = await (args.length === 0 ? recordAllTimes() : printSelectedTimes());
process.exitCode = exitCode;
