// A limit, such as five keys per account, only breaks when two requests compete for the last slot.
import { flip } from "../checks/races.ts";
import type { Race } from "../checks/races.ts";
import type { CleanRun } from "../checks/runs.ts";
import { isAcknowledged } from "../responses.ts";
import type { Response } from "../types.ts";
import { lazy } from "./lazy.ts";
import { onOtherInstance, sendCopies } from "./case.ts";
import type { Case, Subject } from "./case.ts";
import { listOverlaps } from "./race-cases.ts";
import { readValue } from "./service.ts";

export const maxLimit = 10;

/** Whether a rejection may come from a limit. A rate limit or an expired session depends on the time instead. */
export const isAtLimit = ({ status }: Response): boolean => Number(status) < 500 && status !== 429 && status !== 401;

/** Returns how many copies succeed in a row, if that's at least two and the next one is rejected. */
async function findLimit({ service, step, once, twice }: Subject): Promise<number | undefined> {
  const { normalizer } = service;
  const good = once.responses[0]!;
  if (twice === undefined || !isAcknowledged(twice.responses[1]!, good)) return undefined;
  if (normalizer.compare(once.effect, twice.effect).length === 0) return undefined;
  const attempt = await service.attempt(service.createScript(Array.from({ length: maxLimit + 1 }, () => step)));
  const { responses } = readValue(attempt);
  const limit = responses.findIndex((response) => !isAcknowledged(response, good));
  return limit >= 2 && isAtLimit(responses[limit]!) ? limit : undefined;
}

export async function listLimitCases(subject: Subject): Promise<Case[]> {
  const { service, step } = subject;
  const limit = await findLimit(subject);
  if (limit === undefined) return [];
  const keepLast = (run: CleanRun): CleanRun => ({
    ...run,
    responses: run.responses.slice(limit - 1),
    varied: run.varied && { ...run.varied, responses: run.varied.responses.slice(limit - 1) },
  });
  const build = async (isFresh: boolean): Promise<Race> => {
    const send = async (count: number): Promise<CleanRun> => {
      const copies = Array.from({ length: count }, () => step);
      return service.repeat(copies, await service.run(copies, isFresh));
    };
    const [lead, full, over] = [await send(limit - 1), await send(limit), keepLast(await send(limit + 1))];
    // The traps go on the last request's calls, which may differ from the first one's.
    const last = await service.attempt(async (tools) => {
      await sendCopies(tools, step, limit - 1);
      return service.createScript([step])(tools);
    });
    const { responses, varied } = keepLast(full);
    const alone = { ...readValue(last), effect: full.effect, responses, varied };
    const rival = onOtherInstance(step, service.instances);
    return { kind: "copy", pair: [step, rival], lead, alone: [alone, alone], orders: [over, flip(over)] };
  };
  const first = await build(false);
  const serialRuns = { first, learned: async () => first, fresh: lazy(() => build(true)) };
  return listOverlaps(subject, serialRuns, "the second request", false).map((item) => ({
    ...item,
    when: `there's room for one more of ${limit} requests, and ${item.when}`,
    isOptional: true,
  }));
}
