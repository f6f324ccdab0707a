import { describe, expect, it } from "vitest";
import { loadAllCommands } from "../../packages/cli/src/command-reference.ts";
import { fieldbookCommand } from "../../packages/cli/src/fieldbook.fixture.ts";
import { listAcceptedDifferences, renamedKeys, upgradeArguments } from "./accepted.ts";
import { assertRan } from "./assert-ran.ts";
import type { Case } from "./case.ts";
import { cases } from "./cases/all.ts";
import { listDifferences } from "./compare.ts";
import { exceptions, findCoverageGaps } from "./coverage.ts";
import { readRecording } from "./recording.ts";
import type { Run } from "./run-case.ts";
import { listMissingPrograms, runCase } from "./run-case.ts";

// If a case fails, restore the released behavior, unless users gain from the change. Then list the differences in
// testdata/accepted.json, and put the upgrade step in the changelog.

const recording = readRecording();

/** The latest run of each case, which the coverage test reuses. */
const runs = new Map<string, Run>();

const isRunnable = (testCase: Case): boolean => listMissingPrograms(testCase).length === 0;

describe("a released command line keeps its exit code, JSON keys, and identifiers", { timeout: 290_000 }, () => {
  for (const [name, testCase] of Object.entries(cases)) {
    const title = testCase.needs === undefined ? name : `${name} (needs ${testCase.needs.join(" and ")})`;
    it.skipIf(!isRunnable(testCase)).concurrent(title, async () => {
      const run = await runCase(fieldbookCommand, testCase, (args) => upgradeArguments(name, args));
      runs.set(name, run);
      assertRan(run.stderr);
      const differences = listDifferences(recording.cases[name]!, run.summary, renamedKeys);
      expect(differences, `fieldbook ${testCase.run}\n${run.stderr}`).toEqual(listAcceptedDifferences(name));
    });
  }
});

it.skipIf(!Object.values(cases).every(isRunnable))(
  "every command has a passing and a failing case (needs the programs of every case)",
  async () => {
    // A group such as `slo` only prints its help.
    const commands = (await loadAllCommands())
      .filter(({ command }) => command.commands.length === 0 || command.registeredArguments.length > 0)
      .map(({ path }) => path);
    const exits = [...runs].map(([name, { summary }]) => ({ run: cases[name]!.run, exit: summary.exit }));
    expect(findCoverageGaps(commands, exits, exceptions)).toEqual([]);
  },
);
