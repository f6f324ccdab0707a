import { afterAll, describe, expect, it } from "vitest";
import { repoPath } from "../../../tools/shared/paths.mjs";
import { listAcceptedDifferences, renamedKeys, upgradeArguments } from "../accepted.ts";
import { listDifferences } from "../compare.ts";
import { readOwnRecording } from "./recording.ts";
import { startReplayer } from "./replayer.ts";
import { summarizeOutput } from "./summarize-output.ts";

// If a test fails, restore the released behavior, unless users gain from the change. Then list the differences in
// testdata/accepted.json, with the first word of the test's title as the case.

const { invocations, results } = readOwnRecording();

const replayer = startReplayer(repoPath());
afterAll(() => replayer[Symbol.dispose]());

describe(
  "a command line from a release's own tests keeps its exit code, JSON keys, verdicts, and numbers",
  { timeout: 290_000 },
  () => {
    for (const [name, invocation] of Object.entries(invocations)) {
      it(`${name} ${invocation.source}`, async () => {
        const args = upgradeArguments(name, invocation.args);
        const output = await replayer.run({ ...invocation, args });
        const differences = listDifferences(results[name]!, summarizeOutput(output), renamedKeys);
        expect(differences, `fieldbook ${args.join(" ")}\n${output.stderr}`).toEqual(listAcceptedDifferences(name));
      });
    }
  },
);
