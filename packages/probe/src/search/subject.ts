// Learns what a request does without faults.
import { isDeliberateNoOp, noChangeReason } from "../checks/no-op-write.ts";
import type { CleanRun } from "../checks/runs.ts";
import { listTables } from "../data/effects.ts";
import type { Step } from "../types.ts";
import type { Subject } from "./case.ts";
import { listUnmatched } from "./declared-cases.ts";
import type { References } from "./references.ts";
import { record } from "./remarks.ts";
import type { Remarks } from "./remarks.ts";
import { listUncomparedWrites } from "./uncompared-writes.ts";

export const listChangedTables = ({ normalizer }: References, once: CleanRun): string[] =>
  listTables(normalizer.apply(once.effect));

function checkEffect(step: Step, references: References, once: CleanRun, { unknown, skipped }: Remarks): void {
  if (step.role !== "write" || listChangedTables(references, once).length > 0) return;
  const hasVerdict = !step.isStrict && isDeliberateNoOp(once, references.listOwnCalls(once), references.normalizer);
  (hasVerdict ? skipped : unknown).push(noChangeReason);
}

/** Returns `undefined` if the request has no clean run to compare with. */
export async function prepareSubject(
  references: References,
  step: Step,
  remarks: Remarks,
): Promise<Subject | undefined> {
  const once = await references.begin(step).catch(record(remarks, ""));
  if (once === undefined) return undefined;
  checkEffect(step, references, once, remarks);
  const runTwice = async () => references.repeat([step, step], await references.run([step, step]));
  // A write to data that isn't compared, such as a one-time code with a short TTL, can still succeed twice.
  const canRace =
    listChangedTables(references, once).length > 0 ||
    (step.role === "write" && references.listOwnCalls(once).some(({ isWrite }) => isWrite));
  const twice = canRace ? await runTwice().catch(record(remarks, "races: ")) : undefined;
  const subject = { step, once, twice, references };
  const uncompared = listUncomparedWrites(references, step.isStrict === true, once, twice);
  remarks.unknown.push(...uncompared.unknown, ...listUnmatched(subject));
  remarks.skipped.push(...uncompared.skipped);
  return subject;
}
