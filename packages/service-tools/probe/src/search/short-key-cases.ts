// A Redis key with a short TTL isn't in the compared data, so a lost update to it only shows in the commands.
import { NoVerdict } from "../backend.ts";
import { listCommands, listRewrittenKeys } from "../calls.ts";
import type { Call } from "../calls.ts";
import { describeLostUpdate } from "../checks/caches.ts";
import { succeedsLike } from "../checks/runs.ts";
import { decodeBytes } from "../data/bytes.ts";
import { listTouchedRows, tableOfKey } from "../data/effects.ts";
import { onOtherInstance, quote } from "./case.ts";
import type { Case, Subject } from "./case.ts";

const listUses = (calls: readonly Call[], key: string) =>
  listCommands(calls).filter(({ args }) => decodeBytes(args[0] ?? "") === key);

/** Lists the values that are stored in a key, in order, without their TTLs. */
function listStored(calls: readonly Call[], key: string): string[] {
  return listUses(calls, key).flatMap(({ name, args }) => {
    if (/^hm?set$/.test(name)) return decodeBytes(args.slice(1).join(" "));
    return /^(set|p?setex)$/.test(name) ? decodeBytes(args[name === "set" ? 1 : 2] ?? "") : [];
  });
}

function listCases(subject: Subject, key: string, serial: string[]): Case[] {
  const { service, step, once } = subject;
  const rival = { target: onOtherInstance(step, service.instances), alone: once };
  const reads = service.listOwnCalls(once).filter((call) => !call.isWrite && listUses([call], key).length > 0);
  return reads.map((call) => ({
    step,
    when: `the second request runs just after ${quote(call)}`,
    isWrite: true,
    hasTrap: true,
    async script(tools) {
      const { responses, calls, obstacle } = await tools.overlap(step, rival, { action: "hold-reply", call });
      await tools.settle();
      const stored = listStored(calls, key);
      const areBothOk = responses.every((response) => succeedsLike(response, once));
      return async () => {
        if (areBothOk && stored.length > 1 && new Set(stored).size === 1)
          return [describeLostUpdate(step, key, serial, stored)];
        if (obstacle !== undefined) throw new NoVerdict("the requests didn't overlap.");
        return [];
      };
    },
  }));
}

export async function listShortKeyCases(subject: Subject): Promise<Case[]> {
  const { service, twice } = subject;
  if (twice?.varied === undefined) return [];
  const compared = new Set(listTouchedRows(twice.effect).map(([, row]) => row["key"]));
  return listRewrittenKeys(twice.calls).flatMap((key) => {
    if (compared.has(key) || service.normalizer.ignored.has(tableOfKey(key))) return [];
    const serial = listStored(twice.calls, key);
    // Each value has to build on the last one, and not on the time.
    const accumulates = new Set(serial).size > 1 && serial.join() === listStored(twice.varied!.calls, key).join();
    return accumulates ? listCases(subject, key, serial) : [];
  });
}
