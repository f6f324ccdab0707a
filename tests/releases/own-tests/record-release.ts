import { compareReleases } from "../recordings.ts";
import type { Summary } from "../summary.ts";
import { captureTests, listExamples, listTestFiles } from "./collect-calls.ts";
import type { Call } from "./collect-calls.ts";
import { listDocsIds } from "./docs-ids.ts";
import { nameInvocation } from "./invocation.ts";
import type { Invocation } from "./invocation.ts";
import { keepStableNumbers } from "./list-numbers.ts";
import { recordCall } from "./record-call.ts";
import { mergeInvocations, readOwnRecordings, writeOwnRecording } from "./recording.ts";
import type { OwnRecording, RecordedInvocation } from "./recording.ts";
import { startReplayer } from "./replayer.ts";
import { summarizeOutput } from "./summarize-output.ts";

const firstWithDocs = "0.3.0";
/** Earlier releases only have their `docs` IDs and the handwritten cases. */
const firstWithCapture = "0.6.0";

async function* listCalls(checkout: string, testFiles: readonly string[]): AsyncGenerator<Call> {
  yield* captureTests(checkout, testFiles);
  yield* listExamples(checkout);
}

async function recordInvocations(checkout: string): Promise<Omit<OwnRecording, "docsIds">> {
  const { all, chosen } = listTestFiles(checkout);
  const skipped: Record<string, number> = { "a test file that wasn't run": all.length - chosen.length };
  const countSkipped = (reason: string): void => void (skipped[reason] = (skipped[reason] ?? 0) + 1);
  const invocations: Record<string, RecordedInvocation> = {};
  const results: Record<string, Summary> = {};
  const earlier = mergeInvocations(readOwnRecordings());
  const endOfToday = `${new Date().toISOString().slice(0, 10)}T23:59:00Z`;
  // With the same clock, one replay serves every release that had these inputs.
  const getTime = (line: Omit<Invocation, "now">): string => earlier.get(nameInvocation(line))?.now ?? endOfToday;
  const hasLocalPath = (text: string): boolean => text.includes(checkout) || /fieldbook-(?:cli|replay)-/.test(text);
  using replayer = startReplayer(checkout);
  for await (const call of listCalls(checkout, chosen)) {
    for (const outcome of "skipped" in call ? [call] : await recordCall(call, replayer, getTime)) {
      if ("skipped" in outcome || hasLocalPath(JSON.stringify(outcome))) {
        countSkipped(`a call that ${"skipped" in outcome ? outcome.skipped : "contains a path of this machine"}`);
        continue;
      }
      const { result, ...invocation } = outcome;
      const name = nameInvocation(invocation);
      results[name] = result;
      if (!earlier.has(name)) invocations[name] ??= invocation;
    }
  }
  if (Object.keys(results).length === 0) throw new Error("No call was captured. Update capture-hooks.ts.");
  // A release may have dropped a test because it changed the result. The new result has to hold from now on too.
  for (const [name, invocation] of earlier) results[name] ??= summarizeOutput(await replayer.run(invocation));
  // A second process has other random seeds and timings.
  using secondReplayer = startReplayer(checkout);
  for (const [name, result] of Object.entries(results)) {
    const second = summarizeOutput(await secondReplayer.run(earlier.get(name) ?? invocations[name]!));
    const numbers = keepStableNumbers(result.numbers, second.numbers);
    for (const path of Object.keys(result.numbers!))
      if (!(path in numbers)) countSkipped(`${path}, which differs between runs`);
    results[name] = { ...result, numbers };
  }
  return { invocations, results, skipped };
}

/** Records a release's own tests, its examples, and its `docs` IDs, and prints what it had to skip. */
export async function recordOwnTests(release: string, checkout: string): Promise<void> {
  if (compareReleases(release, firstWithDocs) < 0 || readOwnRecordings().has(release)) return;
  const canCapture = compareReleases(release, firstWithCapture) >= 0;
  const recorded = canCapture ? await recordInvocations(checkout) : { invocations: {}, results: {}, skipped: {} };
  const docsIds = await listDocsIds(checkout);
  writeOwnRecording(release, { ...recorded, docsIds });
  console.log(`Recorded ${Object.keys(recorded.results).length} command lines and ${docsIds.length} docs IDs.`);
  for (const [reason, count] of Object.entries(recorded.skipped)) console.log(`Skipped (${count}): ${reason}.`);
}
