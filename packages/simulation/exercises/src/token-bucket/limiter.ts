import type { KeyedRandom } from "@fieldbook/kernel";
import { drawArrivals } from "../scenarios/time.ts";
import { validateResult } from "../with-code.ts";

interface LimiterState {
  /** Your data for each client. */
  readonly clients: Map<string, Record<string, number>>;
  [field: string]: unknown;
}

export interface TokenBucketCode {
  allow(state: LimiterState, request: { readonly client: string; readonly now: number }): boolean;
}

export const burstSize = 200;
export const ratePerSecond = 10;

/** A period of steady traffic from one client. Times are in seconds. */
export interface Burst {
  readonly client: string;
  readonly from: number;
  readonly until: number;
  readonly perSecond: number;
}

export interface Decision {
  readonly client: string;
  /** In ms. */
  readonly at: number;
  readonly isAdmitted: boolean;
  /** What the client may still send after this request, given what the code admitted. Negative if it's over. */
  readonly tokens: number;
}

export const drawRequests = (bursts: readonly Burst[], random: KeyedRandom): Pick<Decision, "client" | "at">[] =>
  bursts
    .flatMap(({ client, from, until, perSecond }, index) =>
      drawArrivals(random.series(1, index), perSecond, from * 1_000, until * 1_000).map((at) => ({ client, at })),
    )
    .toSorted((a, b) => a.at - b.at);

/** Asks the code about each request, and keeps a separate account of each client's allowance. */
export function runLimiter(code: TokenBucketCode, requests: readonly Pick<Decision, "client" | "at">[]): Decision[] {
  const state: LimiterState = { clients: new Map() };
  const latest = new Map<string, Decision>();
  return requests.map(({ client, at }) => {
    const result = code.allow(state, { client, now: at });
    const isAdmitted = validateResult("allow", result, typeof result === "boolean", "true or false");
    const previous = latest.get(client) ?? { at, tokens: burstSize };
    const earned = Math.min(burstSize, previous.tokens + ((at - previous.at) * ratePerSecond) / 1_000);
    const decision = { client, at, isAdmitted, tokens: earned - Number(isAdmitted) };
    latest.set(client, decision);
    return decision;
  });
}
