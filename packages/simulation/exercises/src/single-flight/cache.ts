import type { KeyedRandom } from "@fieldbook/kernel";
import { drawArrivals } from "../scenarios/time.ts";

interface PageRequest {
  readonly id: number;
  /** The page's path. */
  readonly key: string;
}

interface FlightState {
  readonly waiting: Map<string, PageRequest[]>;
  [field: string]: unknown;
}

interface CacheContext {
  /** Starts a database query for the request's page. */
  query(request: PageRequest): void;
  respond(request: PageRequest, page: string): void;
  /** Responds with an error. */
  fail(request: PageRequest): void;
}

export interface SingleFlightCode {
  miss(state: FlightState, request: PageRequest, ctx: CacheContext): void;
  loaded(
    state: FlightState,
    result: { readonly request: PageRequest; readonly page: string | undefined },
    ctx: CacheContext,
  ): void;
}

export interface PageTraffic {
  readonly pages: number;
  readonly perSecond: number;
  /** The index of a query that fails. */
  readonly failingQuery?: number;
}

export interface Visit extends PageRequest {
  readonly at: number;
  /** `page` is `undefined` for an error. */
  readonly responses: { readonly at: number; readonly page: string | undefined }[];
}

export interface Query {
  readonly visit: Visit;
  readonly at: number;
  /** `undefined` if the query fails. */
  readonly page: string | undefined;
  readonly location: Error;
  /** When it got a connection and when it finished, or `Infinity`. */
  start: number;
  end: number;
  remainingWork: number;
}

export interface CacheRun {
  readonly visits: readonly Visit[];
  readonly queries: readonly Query[];
}

export const keys = ["/home", "/sale", "/news", "/help", "/jobs", "/blog", "/maps", "/docs"];
export const connections = 100;
export const cpus = 8;
/** In ms, like all times here. */
const queryWork = 400;
export const timeout = 2_000;
export const ttl = 3_000;
export const duration = 8_000;
const tick = 10;
const maxQueries = 5_000;

function createContext(
  visits: readonly Visit[],
  queries: Query[],
  { failingQuery }: PageTraffic,
  getTime: () => number,
): CacheContext {
  const findVisit = (method: string, request: PageRequest | undefined): Visit => {
    const visit = visits[request?.id ?? -1];
    if (visit === undefined) throw new Error(`The first argument to ctx.${method} must be a request`);
    return visit;
  };
  return {
    query(request) {
      const visit = findVisit("query", request);
      if (queries.length >= maxQueries) throw new Error(`Your code started more than ${maxQueries} queries in one run`);
      const page = queries.length === failingQuery ? undefined : `${visit.key} v${queries.length + 1}`;
      const location = new Error("queried here");
      queries.push({ visit, at: getTime(), page, location, start: Infinity, end: Infinity, remainingWork: queryWork });
    },
    respond(request, page: unknown) {
      const visit = findVisit("respond", request);
      const source = queries.find((query) => query.page === page && query.end <= getTime());
      if (source?.page === undefined)
        throw new Error("ctx.respond needs a page that a query returned. If the query failed, use ctx.fail(request)");
      visit.responses.push({ at: getTime(), page: source.page });
    },
    fail: (request) => void findVisit("fail", request).responses.push({ at: getTime(), page: undefined }),
  };
}

/** Runs a cache that starts empty, in front of a database whose queries share its CPUs. */
export function runCache(code: SingleFlightCode, traffic: PageTraffic, random: KeyedRandom): CacheRun {
  const arrivals = drawArrivals(random.series(1, 0), traffic.perSecond, 0, duration);
  const state: FlightState = { waiting: new Map() };
  const cache = new Map<string, Query>();
  const [visits, requests, queries]: [Visit[], PageRequest[], Query[]] = [[], [], []];
  let now = 0;
  let finished = 0;
  const ctx = createContext(visits, queries, traffic, () => now);
  for (; now <= duration + timeout + tick; now += tick) {
    // All queries need the same work, so they finish in order.
    const running = queries.slice(finished, finished + connections);
    for (const query of running) {
      query.start = Math.min(query.start, now - tick);
      query.remainingWork -= tick * Math.min(1, cpus / running.length);
      if (query.remainingWork > 0) continue;
      query.end = now;
      finished += 1;
      if (query.page !== undefined) cache.set(query.visit.key, query);
      code.loaded(state, { request: requests[query.visit.id]!, page: query.page }, ctx);
    }
    while ((arrivals[visits.length] ?? Infinity) <= now) {
      const request = { id: visits.length, key: keys[random.below(traffic.pages, 2, visits.length)]! };
      const entry = cache.get(request.key);
      const isHit = entry !== undefined && now < entry.end + ttl;
      requests.push(request);
      visits.push({
        id: request.id,
        key: request.key,
        at: now,
        responses: isHit ? [{ at: now, page: entry.page }] : [],
      });
      if (!isHit) code.miss(state, request, ctx);
    }
  }
  return { visits, queries };
}

export const getLatency = ({ at, responses }: Visit): number => (responses[0]?.at ?? Infinity) - at;
