import { describeMissingTool, runTrial } from "@fieldbook/test-servers";
import { describe, expect, it } from "vitest";
import { listSnippetTests, loadTrial } from "../../tools/book/snippets.ts";
import { useDirectPsql } from "./direct-psql.ts";

useDirectPsql();

const tests = await Promise.all(listSnippetTests().map(async (test) => ({ ...test, trial: await loadTrial(test) })));

function testSnippet({ trial, files }: (typeof tests)[number]): void {
  const missing = describeMissingTool(trial.tools);
  it.skipIf(missing !== undefined)(
    `does what the chapter says${missing === undefined ? "" : ` (${missing})`}`,
    // On a new machine, Go has to build its standard library first.
    { timeout: 300_000 },
    async () => {
      await expect(runTrial(trial, files)).resolves.not.toHaveLength(0);
    },
  );
}

// Most tests wait for a program, so they can overlap.
describe.concurrent.each(tests.filter(({ trial }) => trial.blocksEventLoop !== true))("$chapter: $name", testSnippet);
describe.each(tests.filter(({ trial }) => trial.blocksEventLoop === true))("$chapter: $name", testSnippet);
