// Redelivers an `# @idempotent` request after a restart. Deduplicating in memory passes every other case.
import { isFailure } from "../checks/alarm.ts";
import { checkIdempotent } from "../checks/faults.ts";
import { reviewAfterRestart } from "../checks/late-work.ts";
import type { Baseline } from "../checks/runs.ts";
import { weigh } from "../checks/weigh.ts";
import type { Case, Subject } from "./case.ts";

export async function listRestartCases(subject: Subject): Promise<Case[]> {
  const { service, step } = subject;
  const check = (baseline: Baseline) => weigh((view) => checkIdempotent(service.normalizer, baseline, view));
  const deliver = service.createScript([step]);
  const script: Case["script"] = async (tools) => {
    const first = await deliver(tools);
    const duplicate = await deliver(tools);
    const plain = check({ ...subject, once: first, twice: duplicate });
    if (plain.some(isFailure)) return async () => plain;
    await tools.restart();
    if (tools.hasCredentials(step)) await tools.signIn(step);
    const once = { ...first, effect: await tools.settle() };
    const second = await deliver(tools);
    const twice = { ...second, responses: [...first.responses, ...second.responses] };
    return async () => reviewAfterRestart(check({ step, once, twice }), second.responses[0]!, duplicate.responses[0]!);
  };
  const when = "it's sent again after a restart";
  return [{ step, when, script, isWrite: true, hasTrap: false, needsFreshStart: true }];
}
