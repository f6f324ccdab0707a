// A read that misses a cache may store its old value after a write has invalidated the entry.
import { isDeepStrictEqual } from "node:util";
import { NoVerdict } from "../backend.ts";
import { overwritesKey } from "../calls.ts";
import type { Alarm } from "../checks/alarm.ts";
import { shorten } from "../data/describe-changes.ts";
import { listReferences } from "../requests/references.ts";
import { isSuccess } from "../responses.ts";
import type { Response, Step } from "../types.ts";
import { quote } from "./case.ts";
import type { Case, Subject } from "./case.ts";
import { readValue } from "./references.ts";

function describeStaleRead({ route }: Step, expected: Response, actual: Response): Alarm {
  const show = (label: string, { body }: Response) => ({ label, changes: [shorten(JSON.stringify(body), 200)] });
  return {
    check: "race",
    summary: `races with ${route}: it caches a stale value`,
    detail: `with ${route} (responses)`,
    states: [show("The next read, in series", expected), show("The next read, after the overlap", actual)],
    // The entry may expire, and only the user knows whether that's soon enough.
    needsReview: true,
    fix: "Store a version with the entry and reject an older one, or accept stale reads until the entry expires.",
  };
}

async function listFills({ references, step, once }: Subject, write: Step): Promise<Case[]> {
  const { responses } = readValue(await references.attempt(references.createScript([step, write, step]), true));
  const [before, , after] = responses;
  if (!responses.every(isSuccess) || isDeepStrictEqual(before!.body, after!.body)) return [];
  const rival = { target: write, alone: await references.run([write]) };
  const queries = references.listOwnCalls(once).filter(({ verb }) => verb === "select");
  return queries.slice(-2).map((call) => ({
    step,
    when: `${write.route} runs just after ${quote(call)}`,
    isWrite: false,
    hasTrap: true,
    isOptional: true,
    needsFreshStart: references.hasColdCalls,
    async script(tools) {
      const run = await tools.overlap(step, rival, { action: "hold-reply", call });
      await tools.settle();
      const next = await tools.send(step);
      const isStale = run.responses.every(isSuccess) && isDeepStrictEqual(next.body, before!.body);
      return async () => {
        if (isStale) return [describeStaleRead(write, after!, next)];
        if (run.obstacle !== undefined) throw new NoVerdict("the read and the write didn't overlap on one instance.");
        return [];
      };
    },
  }));
}

/** A read that changes lasting data, such as a Redis key without a TTL, gets the ordinary overlaps instead. */
export async function listCacheCases(subject: Subject, steps: readonly Step[]): Promise<Case[]> {
  const { references, step, once, twice } = subject;
  if (step.role !== "read" || twice !== undefined || !(references.hasColdCalls || once.calls.some(overwritesKey)))
    return [];
  const index = steps.indexOf(step);
  const names = new Set(steps.slice(0, index).map(({ name }) => name));
  const cases: Case[] = [];
  for (const write of steps)
    if (write.role === "write" && listReferences(write).every((name) => names.has(name)))
      cases.push(...(await listFills(subject, write)));
  return cases;
}
