import type { Summary } from "../summary.ts";
import type { CapturedCall } from "./collect-calls.ts";
import { dirPlaceholder } from "./invocation.ts";
import type { Invocation, Output } from "./invocation.ts";
import type { RecordedInvocation } from "./recording.ts";
import type { Replayer } from "./replayer.ts";
import { summarizeOutput } from "./summarize-output.ts";

type Outcome = (RecordedInvocation & { readonly result: Summary }) | { readonly skipped: string };

/** An error has to match too, since a missing file would also exit with 2. */
function matchesTest({ exit, stderr }: Output, { seen }: CapturedCall): boolean {
  if (seen === undefined) return exit !== 2;
  return exit === seen.exit && (exit !== 2 || stderr === seen.stderr);
}

/**
 * Runs a call again in an empty directory, with only its recorded files. It's kept if the release still does what the
 * test saw, which shows that it needs nothing else.
 *
 * @param now The time to stop the clock at.
 */
export async function recordCall(call: CapturedCall, replayer: Replayer, now: string): Promise<Outcome[]> {
  const { args, source } = call;
  if (args[0] === "check" && args.some((arg) => ["--timeout", "--memory"].includes(arg)))
    return [{ skipped: "has a time or memory limit" }];
  const run = async (line: Omit<Invocation, "now">) => {
    const invocation = { ...line, now };
    const output = await replayer.run(invocation);
    return { output, toRecord: () => ({ ...invocation, source, result: summarizeOutput(output) }) };
  };
  // Text has no keys to compare, so JSON is preferred wherever the command accepts it.
  const variants = args.includes("--json") ? [args] : [[...args, "--json"], args];
  for (const files of [call.named, call.all]) {
    for (const variant of variants) {
      const { output, toRecord } = await run({ args: variant, files });
      if (!matchesTest(output, call)) continue;
      if (args[0] !== "ready" || args[1] !== "init" || output.exit !== 0) return [toRecord()];
      // `ready init` only writes a draft. Its verdicts show whether it read the manifests correctly.
      const folder = /--folder (\S+)$/m.exec(output.stdout)?.[1] ?? dirPlaceholder;
      const report = await run({ before: variant, args: ["ready", "--folder", folder, "--json"], files });
      return [toRecord(), report.toRecord()];
    }
  }
  return [{ skipped: "needs more than its files, such as a server or an earlier command" }];
}
