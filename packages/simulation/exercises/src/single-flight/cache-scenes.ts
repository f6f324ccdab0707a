import type { SceneEvent } from "@fieldbook/lab/internal";
import type { FailingScene } from "../verdict.ts";
import { connections, duration, getLatency, timeout, ttl } from "./cache.ts";
import type { CacheRun, Visit } from "./cache.ts";

const clock = { unit: "ms", show: "s" } as const;
/** Stands in for the end of something that never finished. */
const never = 10 * duration;

function listCacheStates({ queries }: CacheRun, key: string): SceneEvent[] {
  const fills = queries.filter(({ visit, page, end }) => visit.key === key && page !== undefined && end < Infinity);
  const events: SceneEvent[] = [{ kind: "state", of: "cache", at: 0, value: "empty", tone: "bad" }];
  for (const [index, { end }] of fills.entries()) {
    if (end >= (fills[index - 1]?.end ?? -Infinity) + ttl)
      events.push({ kind: "state", of: "cache", at: end, value: "fresh", tone: "ok" });
    if (end + ttl <= (fills[index + 1]?.end ?? Infinity))
      events.push({ kind: "state", of: "cache", at: end + ttl, value: "empty", tone: "bad" });
  }
  return events;
}

/** Shows one page's requests piling up, either in the database (`work`) or in the reader's code (`wait`). */
export function buildPileUpScene(
  run: CacheRun,
  { key, at: since }: Pick<Visit, "key" | "at">,
  compares: "wait" | "work",
  caption: string,
): FailingScene {
  const until = Math.min(duration + timeout, Math.ceil(since / 500) * 500 + 3_000);
  const visits = run.visits.filter((visit) => visit.key === key);
  const queries = new Map(run.queries.map((query) => [query.visit, query]));
  const attempts = visits.map((visit) => {
    const { at } = visit;
    const latency = getLatency(visit);
    const { start, end } = queries.get(visit) ?? { start: at + latency, end: at + latency };
    const outcome = latency > timeout ? "late" : visit.responses[0]!.page === undefined ? "error" : "ok";
    return { kind: "attempt", at, start: Math.min(start, never), end: Math.min(end, never), outcome } as const;
  });
  return {
    description: `Requests for ${key} go to a cache. On a miss, they wait or query the database.`,
    picture: {
      kind: "queue",
      room: Math.max(100, attempts.filter(({ at, start }) => at <= until && start > at).length),
      workers: connections,
      timeout,
      compares,
      labels: {
        clients: "Clients",
        load: key,
        queue: "Waiting",
        workers: "Database",
        comparison: `${compares === "work" ? "Query time" : "Wait"}: #. Clients leave after **2 s**.`,
      },
      chart: { shows: "time", from: 0, until, step: 250, max: 4_000 },
    },
    clock,
    from: 0,
    until,
    events: [...attempts, ...listCacheStates(run, key), { kind: "mark", name: "cause", at: since }],
    captions: { start: `${key} isn't cached, so its requests go to your code.`, cause: caption },
  };
}

/** Follows a single request, for a bug that a picture of the crowd would hide. */
export function buildRequestScene(run: CacheRun, visit: Visit, caption: string): FailingScene {
  const responses = visit.responses.slice(0, 2);
  const end = responses.at(-1)?.at ?? visit.at + timeout;
  const until = 1.25 * end + 100;
  const queries = run.queries.filter(({ at }) => at <= end);
  const events: SceneEvent[] = [
    { kind: "message", at: visit.at, end: visit.at, from: "client", to: "code", label: `get ${visit.key}` },
    {
      kind: "mark",
      name: "wait",
      of: "code",
      at: visit.at,
      until: responses[0]?.at ?? until,
      label: "request waits|waits",
    },
    { kind: "mark", name: "cause", at: end },
  ];
  for (const { at, page = "error" } of responses)
    events.push({
      kind: "message",
      at,
      end: at,
      from: "code",
      to: "client",
      label: page,
      tone: at === end ? "bad" : "ok",
    });
  for (const [
    index,
    {
      visit: { key },
      at,
      end: done,
      page,
    },
  ] of queries.entries()) {
    const [label, tone] = page === undefined ? (["fails", "bad"] as const) : ([`${page}|${key}`, "ok"] as const);
    events.push(
      {
        kind: "mark",
        name: "query",
        of: key === visit.key ? "own" : "other",
        at,
        until: Math.min(done, until),
        label,
        tone,
      },
      { kind: "state", of: "queries", at, value: index + 1 },
    );
  }
  return {
    description: `One request for ${visit.key}, above the database queries that your code started.`,
    picture: {
      kind: "timeline",
      axis: 250,
      lanes: [
        { id: "client", label: "Client", y: 40 },
        { id: "code", label: "Your code", y: 120 },
        { id: "own", label: `${visit.key} queries`, y: 172 },
        { id: "other", label: "Other queries", y: 224 },
      ],
      tally: [{ of: "queries", label: "Queries" }],
    },
    clock,
    from: 0,
    until,
    events,
    captions: { start: `Follow one request for ${visit.key}.`, cause: `**${caption}**` },
  };
}
