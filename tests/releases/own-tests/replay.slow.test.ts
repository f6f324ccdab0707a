import { afterAll, describe, expect, it } from "vitest";
import { repoPath } from "../../../tools/shared/paths.mjs";
import { accepted } from "../accepted.ts";
import { findProblems } from "../compare.ts";
import { mergeInvocations, readOwnRecordings } from "./recording.ts";
import { startReplayer } from "./replayer.ts";
import { summarizeOutput } from "./summarize-output.ts";

// If a test fails, restore the released behavior. If that was wrong, give a reason in testdata/accepted.json, with the
// first word of the test's title as the case.

const recordings = readOwnRecordings();
const getReleased = (name: string) =>
  new Map(
    [...recordings].flatMap(([release, { results }]) => (results[name] ? [[release, results[name]] as const] : [])),
  );

const replayer = startReplayer(repoPath());
afterAll(() => replayer[Symbol.dispose]());

describe(
  "a command line from a release's own tests keeps its exit code, JSON keys, verdicts, and numbers",
  { timeout: 290_000 },
  () => {
    for (const [name, invocation] of mergeInvocations(recordings)) {
      it(`${name} ${invocation.source}`, async () => {
        const output = await replayer.run(invocation);
        const problems = await findProblems({
          current: summarizeOutput(output),
          released: getReleased(name),
          accepted: accepted.filter((acceptance) => acceptance.case === name),
          async getStrictExit() {
            const { exit, stderr } = await replayer.run({ ...invocation, args: [...invocation.args, "--strict"] });
            return stderr.includes("unknown option") ? undefined : exit;
          },
        });
        expect(problems, `fieldbook ${invocation.args.join(" ")}\n${output.stderr}`).toEqual([]);
      });
    }
  },
);
