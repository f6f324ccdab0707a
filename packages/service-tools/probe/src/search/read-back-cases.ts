// Reads a write back through the user's own GETs. The rows can be right while a cache keeps serving the old ones.
import { NoVerdict } from "../backend.ts";
import type { Tools, Trap } from "../backend.ts";
import { isDurable, listCommands, listWrittenKeys } from "../calls.ts";
import type { Call } from "../calls.ts";
import { describeLostInvalidation } from "../checks/caches.ts";
import type { CachedRead } from "../checks/caches.ts";
import { succeedsLike } from "../checks/runs.ts";
import { decodeBytes } from "../data/bytes.ts";
import { readFields } from "../data/describe-bodies.ts";
import { subtract, tableOfKey } from "../data/effects.ts";
import { time } from "../data/times.ts";
import { isSuccess } from "../responses.ts";
import type { Response, Step } from "../types.ts";
import { briefTtlSeconds, readLater, readTtls } from "./cached-reads.ts";
import { quote } from "./case.ts";
import type { Case, Subject } from "./case.ts";
import { canFollow } from "./pair-state.ts";
import { readValue } from "./service.ts";

const isTime = (value: unknown): boolean =>
  /^(\d{10}|\d{13})?$/.test(String(value).replaceAll(time, "")) && value !== "";

function listChangedPaths(one: Response, other: Response): string[] {
  const before = readFields(one);
  const after = readFields(other);
  const paths = [...new Set([...before.keys(), ...after.keys()])];
  // A time may only say when the entry was filled.
  return paths.filter(
    (path) => before.get(path) !== after.get(path) && !(isTime(before.get(path)) && isTime(after.get(path))),
  );
}

async function observe(tools: Tools, step: Step): Promise<{ response: Response; calls: Call[] }> {
  const { calls } = tools.watch();
  const response = await tools.send(step);
  await tools.pause("next-fault");
  return { response, calls: [...calls] };
}

/** Reads twice on each side of the write, so that there's a miss and a hit to compare. */
async function findCachedRead({ service, step }: Subject, read: Step): Promise<CachedRead | undefined> {
  const script = async (tools: Tools) => ({
    first: await observe(tools, read),
    before: await observe(tools, read),
    write: await observe(tools, step),
    fill: await observe(tools, read),
    hit: await observe(tools, read),
  });
  const countQueries = ({ calls }: { calls: readonly Call[] }): number =>
    calls.filter(
      ({ decoded, label }) =>
        decoded.kind !== "redis" && !service.background.polls.some((poll) => poll.label === label),
    ).length;
  const { first, before, write, fill, hit } = readValue(await service.attempt(script, service.hasVirtualTime));
  const hitKeys = listCommands(hit.calls).flatMap(({ isWrite, args }) => (isWrite ? [] : args.map(decodeBytes)));
  const ttls = readTtls([...write.calls, ...fill.calls]);
  // A hit also renews sessions and rate limits, so their keys aren't entries.
  const entries = [...new Set([...ttls.keys(), ...listWrittenKeys(fill.calls)])]
    .filter((key) => hitKeys.includes(key) && !readTtls(hit.calls).has(key))
    .filter((key) => ttls.has(key) || !listWrittenKeys(hit.calls).includes(key))
    .map((key) => ({ table: tableOfKey(key), seconds: ttls.get(key) }));
  const isCached = entries.length > 0 || countQueries(hit) < Math.max(1, countQueries(first), countQueries(fill));
  // A rollback doesn't empty a cache in memory.
  if (isCached && entries.length === 0) await service.close();
  const unstable = listChangedPaths(fill.response, hit.response);
  const paths = listChangedPaths(before.response, hit.response).filter((path) => !unstable.includes(path));
  if (!isCached || !isSuccess(write.response) || paths.length === 0) return undefined;
  const excused = new Set([...service.normalizer.ignored, ...(step.bestEffort ?? [])]);
  const open = entries.filter(({ table, seconds = Infinity }) => seconds > briefTtlSeconds && !excused.has(table));
  // In real time, nothing shows how long an entry in memory lasts.
  if (entries.length > 0 ? open.length === 0 : !service.hasVirtualTime) return undefined;
  const known = open.flatMap(({ seconds }) => seconds ?? []);
  return {
    read,
    paths,
    after: hit.response,
    tables: [...new Set(open.map(({ table }) => table))].sort(),
    ttlSeconds: known.length > 0 && known.length === open.length ? Math.max(...known) : undefined,
  };
}

function describeFault(trap: Trap): string {
  if (trap.action === "outage") return `${trap.host} is down for 5 s`;
  return trap.action === "drop"
    ? `the connection closes before ${quote(trap.call)}`
    : `the reply to ${quote(trap.call)} is lost`;
}

function createCase({ service, step, once }: Subject, cached: CachedRead, trap: Trap): Case {
  const { read, paths, tables } = cached;
  const isOk = (response: Response): boolean => succeedsLike(response, once);
  const script: Case["script"] = async (tools) => {
    const { response: before } = await observe(tools, read);
    const isStale = (response: Response) => subtract(paths, listChangedPaths(before, response)).length > 0;
    const isUnusable = (response: Response) =>
      !isSuccess(response) && ![before.status, cached.after.status].includes(response.status);
    tools.watch(trap);
    const written = await tools.send(step);
    await tools.settle();
    tools.watch();
    const wasAcknowledged = isOk(written) || isOk((await observe(tools, step)).response);
    let { response } = await observe(tools, read);
    tools.endDiagram();
    if (wasAcknowledged && (isStale(response) || isUnusable(response))) response = await readLater(tools, read);
    return async () => {
      if (tables.length === 0) await service.close();
      if (wasAcknowledged && isUnusable(response))
        throw new NoVerdict(`${read.route} got ${response.status} after the fault.`);
      return wasAcknowledged && isStale(response) ? [describeLostInvalidation(cached, response)] : [];
    };
  };
  const when = `${read.route} is cached, and ${describeFault(trap)}`;
  return {
    step,
    when,
    trap,
    script,
    faulted: "call" in trap ? trap.call : undefined,
    isWrite: true,
    hasTrap: true,
    needsFreshStart: tables.length === 0,
  };
}

export async function listReadBackCases(subject: Subject, steps: readonly Step[]): Promise<Case[]> {
  const { service, step, once } = subject;
  const writes = service.listOwnCalls(once).filter(isDurable);
  // In real time, only Redis shows how long an entry lasts.
  if (step.role !== "write" || (!service.hasVirtualTime && listCommands(writes).length === 0)) return [];
  const earlier = steps.slice(0, steps.indexOf(step));
  const reads = steps.filter((other) => other.role === "read" && canFollow(other, earlier));
  const cacheHosts = new Set(writes.filter(({ decoded }) => decoded.kind === "redis").map(({ to }) => to));
  const cases: Case[] = [];
  for (const read of new Map(
    reads.map((other) => [JSON.stringify([other.path, other.body, other.headers]), other]),
  ).values()) {
    const cached = await findCachedRead(subject, read);
    if (cached === undefined) continue;
    // Either the invalidation is lost, or the service doesn't learn that it has committed.
    for (const call of writes)
      cases.push(createCase(subject, cached, { call, action: "statements" in call.decoded ? "lose-reply" : "drop" }));
    // Many clients resend a dropped command, and only give up in an outage.
    for (const host of service.hasVirtualTime ? cacheHosts : [])
      cases.push(createCase(subject, cached, { host, action: "outage" }));
  }
  return cases;
}
