import type { Summary } from "../summary.ts";
import { captureTests, listExamples, listTestFiles } from "./collect-calls.ts";
import type { Call } from "./collect-calls.ts";
import { nameInvocation } from "./invocation.ts";
import { keepStableNumbers } from "./list-numbers.ts";
import { recordCall } from "./record-call.ts";
import type { OwnRecording, RecordedInvocation } from "./recording.ts";
import { startReplayer } from "./replayer.ts";
import { summarizeOutput } from "./summarize-output.ts";

async function* listCalls(checkout: string, testFiles: readonly string[]): AsyncGenerator<Call> {
  yield* captureTests(checkout, testFiles);
  yield* listExamples(checkout);
}

/** Records the command lines in a checkout's own tests and examples, and prints what it had to skip. */
export async function recordOwnTests(checkout: string): Promise<OwnRecording> {
  const { all, chosen } = listTestFiles(checkout);
  const skipped: Record<string, number> = { "a test file that wasn't run": all.length - chosen.length };
  const countSkipped = (reason: string): void => void (skipped[reason] = (skipped[reason] ?? 0) + 1);
  const invocations: Record<string, RecordedInvocation> = {};
  const results: Record<string, Summary> = {};
  const endOfToday = `${new Date().toISOString().slice(0, 10)}T23:59:00Z`;
  const hasLocalPath = (text: string): boolean => text.includes(checkout) || /fieldbook-(?:cli|replay)-/.test(text);
  using replayer = startReplayer(checkout);
  for await (const call of listCalls(checkout, chosen)) {
    for (const outcome of "skipped" in call ? [call] : await recordCall(call, replayer, endOfToday)) {
      if ("skipped" in outcome || hasLocalPath(JSON.stringify(outcome))) {
        countSkipped(`a call that ${"skipped" in outcome ? outcome.skipped : "contains a path of this machine"}`);
        continue;
      }
      const { result, ...invocation } = outcome;
      const name = nameInvocation(invocation);
      results[name] = result;
      invocations[name] ??= invocation;
    }
  }
  if (Object.keys(results).length === 0) throw new Error("No call was captured. Update capture-hooks.ts.");
  // A second process has other random seeds and timings.
  using secondReplayer = startReplayer(checkout);
  for (const [name, result] of Object.entries(results)) {
    const second = summarizeOutput(await secondReplayer.run(invocations[name]!));
    const numbers = keepStableNumbers(result.numbers, second.numbers);
    for (const path of Object.keys(result.numbers!))
      if (!(path in numbers)) countSkipped(`${path}, which differs between runs`);
    results[name] = { ...result, numbers };
  }
  console.log(`Recorded ${Object.keys(results).length} command lines.`);
  for (const [reason, count] of Object.entries(skipped)) console.log(`Skipped (${count}): ${reason}.`);
  return { invocations, results, skipped };
}
