// Redelivers an `# @idempotent` request after a restart. Deduplicating in memory passes every other case.
import { NoVerdict } from "../backend.ts";
import { checkIdempotent } from "../checks/faults.ts";
import type { Baseline } from "../checks/runs.ts";
import { weigh } from "../checks/weigh.ts";
import { isDenied, isSuccess } from "../responses.ts";
import type { Case, Subject } from "./case.ts";

export async function listRestartCases(subject: Subject): Promise<Case[]> {
  const { references, step } = subject;
  const check = (baseline: Baseline) => weigh((view) => checkIdempotent(references.normalizer, baseline, view));
  const deliver = references.createScript([step]);
  const script: Case["script"] = async (tools) => {
    const first = await deliver(tools);
    const duplicate = await deliver(tools);
    const plain = check({ ...subject, once: first, twice: duplicate });
    if (plain.some(({ needsReview }) => !needsReview)) return async () => plain;
    await tools.restart();
    if (tools.hasCredentials(step)) await tools.signIn(step);
    const once = { ...first, effect: await tools.settle() };
    const second = await deliver(tools);
    const twice = { ...second, responses: [...first.responses, ...second.responses] };
    return async () => {
      const alarms = check({ ...subject, once, twice });
      const response = second.responses[0]!;
      // A new kind of rejection may have come before the check for duplicates, and so may a rate limit.
      const isUsual = response.status === duplicate.responses[0]!.status && response.status !== 429;
      if (isDenied(response) || (alarms.length === 0 && !isSuccess(response) && !isUsual))
        throw new NoVerdict(`it gets ${response.status} after a restart.`);
      // A job that the restart set off could also have changed the data.
      return alarms.map((alarm) => ({ ...alarm, needsReview: true }));
    };
  };
  const when = "it's sent again after a restart";
  return [{ step, when, script, isWrite: true, hasTrap: false, isOptional: true, needsFreshStart: true }];
}
