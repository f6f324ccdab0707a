// A read that misses a cache may store its old value after a write has invalidated the entry.
import { isDeepStrictEqual } from "node:util";
import { NoVerdict } from "../backend.ts";
import type { Overlapped } from "../backend.ts";
import { isDurable, listCommands, listWrittenKeys, overwritesKey } from "../calls.ts";
import type { Alarm } from "../checks/alarm.ts";
import { describeStaleRead } from "../checks/caches.ts";
import { isSuccess } from "../responses.ts";
import type { Step } from "../types.ts";
import { briefTtlSeconds, readLater, readTtls } from "./cached-reads.ts";
import { onOtherInstance, quote } from "./case.ts";
import type { Case, Subject } from "./case.ts";
import { canFollow } from "./pair-state.ts";
import { readValue } from "./service.ts";

function passIfOverlapped({ obstacle }: Overlapped): Alarm[] {
  if (obstacle !== undefined) throw new NoVerdict("the read and the write didn't overlap on one instance.");
  return [];
}

async function listFills({ service, step, once }: Subject, write: Step): Promise<Case[]> {
  // Every cache-aside has this race, and a short TTL is its usual fix.
  const ttls = readTtls(once.calls);
  const keys = listWrittenKeys(once.calls.filter(overwritesKey));
  const expiresSoon = keys.length > 0 && keys.every((key) => (ttls.get(key) ?? Infinity) <= briefTtlSeconds);
  if (expiresSoon && !service.hasVirtualTime) return [];
  const { responses } = readValue(await service.attempt(service.createScript([step, write, step]), true));
  const [before, , after] = responses;
  if (!responses.every(isSuccess) || isDeepStrictEqual(before!.body, after!.body)) return [];
  const rival = { target: write, alone: await service.run([write]) };
  const queries = service.listOwnCalls(once).filter(({ verb }) => verb === "select");
  return queries.slice(-2).map((call) => ({
    step,
    when: `${write.route} runs just after ${quote(call)}`,
    isWrite: false,
    hasTrap: true,
    isOptional: true,
    needsFreshStart: once.hasColdCalls,
    async script(tools) {
      const run = await tools.overlap(step, rival, { action: "hold-reply", call });
      await tools.settle();
      let next = await tools.send(step);
      if (service.hasVirtualTime && isDeepStrictEqual(next.body, before!.body)) {
        tools.endDiagram();
        next = await readLater(tools, step);
      }
      const isStale = run.responses.every(isSuccess) && isDeepStrictEqual(next.body, before!.body);
      return async () => (isStale ? [describeStaleRead([step, write], after!, next)] : passIfOverlapped(run));
    },
  }));
}

/** Holds each commit that follows an invalidation, so that a read can put the old value back. */
async function listEarlyEvictions({ service, step, once }: Subject, read: Step): Promise<Case[]> {
  const calls = service.listOwnCalls(once);
  const eviction = calls.findIndex((call) => listCommands([call]).some(({ name }) => /^(h?del|unlink)$/.test(name)));
  const commits = calls.slice(eviction + 1).filter((call) => "statements" in call.decoded && isDurable(call));
  if (eviction < 0 || commits.length === 0) return [];
  const { responses } = readValue(await service.attempt(service.createScript([read, step, read]), true));
  // Either read may be a 404, if the write creates or deletes its record.
  const [before, written, after] = responses;
  if (!isSuccess(written!) || isDeepStrictEqual(before!.body, after!.body)) return [];
  const rival = { target: onOtherInstance(read, service.instances), alone: await service.run([read]) };
  return commits.map((call) => ({
    step: read,
    when: `it runs between ${quote(calls[eviction]!)} and ${quote(call)}`,
    isWrite: false,
    hasTrap: true,
    isOptional: true,
    async script(tools) {
      const run = await tools.overlap(step, rival, { action: "hold", call });
      await tools.settle();
      const next = await tools.send(read);
      const isStale = isSuccess(run.responses[0]!) && isDeepStrictEqual(next.body, before!.body);
      const fix = "Invalidate the entry after the write commits.";
      return async () =>
        isStale ? [{ ...describeStaleRead([read, step], after!, next), fix }] : passIfOverlapped(run);
    },
  }));
}

export async function listCacheCases(subject: Subject, steps: readonly Step[]): Promise<Case[]> {
  const { service, step, once, twice } = subject;
  // A read that changes lasting data, such as a Redis key without a TTL, gets the ordinary overlaps instead.
  const fillsCache =
    step.role === "read" && twice === undefined && (once.hasColdCalls === true || once.calls.some(overwritesKey));
  const cases: Case[] = [];
  for (const other of steps.filter((given) => canFollow(given, service.earlier))) {
    if (fillsCache && other.role === "write") cases.push(...(await listFills(subject, other)));
    if (step.role === "write" && other.role === "read") cases.push(...(await listEarlyEvictions(subject, other)));
  }
  return cases;
}
