// npm run try: tests the handbook's copyable code blocks. `npm run try -- operate/queues --write` stores the results.
import { parseArgs } from "node:util";
import { describeMissingTool } from "@fieldbook/test-servers";
import { listSnippetTests, loadTrial, testBlocks, writeTestResult } from "./snippets.ts";

const { positionals, values } = parseArgs({ allowPositionals: true, options: { write: { type: "boolean" } } });
const tests = listSnippetTests().filter(
  ({ chapter, name }) =>
    positionals.length === 0 || positionals.some((positional) => positional === chapter || positional === name),
);
if (tests.length === 0) {
  process.stderr.write("No matching tests. Pass a chapter, such as operate/queues, or a test name.\n");
  process.exitCode = 2;
}
for (const test of tests) {
  process.stdout.write(`\n${test.chapter}: ${test.name}\n`);
  const missing = describeMissingTool((await loadTrial(test)).tools);
  if (missing !== undefined) {
    process.stdout.write(`  not tested: ${missing}\n`);
    process.exitCode = 1;
    continue;
  }
  try {
    const result = await testBlocks(test);
    for (const { name, saw, control } of result.findings) {
      process.stdout.write(`  ${control === true ? "control" : "passed "}  ${name}: ${saw}\n`);
    }
    process.stdout.write(`  tested with ${result.with.join(", ")}\n`);
    if (values.write === true) writeTestResult(test, result);
  } catch (error) {
    process.stdout.write(`  FAILED   ${String(error)}\n`);
    process.exitCode = 1;
  }
}
