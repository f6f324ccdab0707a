import assert from "node:assert/strict";
import { runProgram, trial } from "@fieldbook/test-servers";

const exampleFlags = 'flags = ["new-login", "dark-mode", "fast-search", "maps", "export"]';

/** Runs the script with `count` flags and returns the enabled flags for each test run. */
async function generateRuns(script: string, count: number): Promise<readonly ReadonlySet<string>[]> {
  const modified = script.replace(exampleFlags, `flags = [f"s{number}" for number in range(${count})]`);
  assert.notEqual(modified, script, "the script's flag list isn't the one this test expects");
  const { exitCode, stdout, stderr } = await runProgram("python3", ["-c", modified]);
  assert.equal(exitCode, 0, stderr);
  return stdout
    .trim()
    .split("\n")
    .map((line) => new Set(line.replace(/^\d+\. on: /, "").split(", ")));
}

/** @throws AssertionError if a pair of flags is missing one of its four combinations */
function checkPairs(runs: readonly ReadonlySet<string>[], count: number): void {
  for (let first = 0; first < count; first += 1)
    for (let second = first + 1; second < count; second += 1) {
      const combinations = new Set(runs.map((enabled) => `${enabled.has(`s${first}`)} ${enabled.has(`s${second}`)}`));
      assert.equal(combinations.size, 4, `flags ${first + 1} and ${second + 1} are missing a combination`);
    }
}

export default trial({
  tools: ["python3"],
  async run({ blocks, testCase, control }) {
    const script = blocks["pairs.py"]!;
    for (const count of [2, 5, 20, 35]) {
      await testCase(`${count} flags`, async () => {
        const runs = await generateRuns(script, count);
        assert.ok(runs.length <= 8, `${runs.length} runs`);
        assert.equal(
          new Set(runs.map((enabled) => [...enabled].join(" "))).size,
          runs.length,
          "a run is printed twice",
        );
        checkPairs(runs, count);
        return `${runs.length} distinct test runs cover every pair`;
      });
    }
    await testCase("more flags than eight runs can cover", async () => {
      const { exitCode, stderr } = await runProgram("python3", [
        "-c",
        script.replace(exampleFlags, "flags = range(40)"),
      ]);
      assert.equal(exitCode, 1);
      assert.match(stderr, /enough for 35 flags, and you have 40/);
      return "it reports the limit and prints no runs";
    });
    await testCase("every flag is listed twice", async () => {
      checkPairs(await generateRuns(script.replace(exampleFlags, `${exampleFlags} * 2`), 5), 5);
      return "the runs still cover every pair";
    });
    await testCase("a single flag", async () => {
      const runs = await generateRuns(script, 1);
      assert.deepEqual(
        runs.map((enabled) => enabled.has("s0")),
        [false, true],
      );
      return "one run with the flag off and one with it on";
    });
    await control("without the last run", async () => checkPairs((await generateRuns(script, 35)).slice(0, -1), 35));
  },
});
