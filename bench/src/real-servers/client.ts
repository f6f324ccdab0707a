import { percentileOfUnsorted } from "@fieldbook/kernel/internal";
import type { Incident, ServiceGraph } from "@fieldbook/load";
import { get } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import type { Clock } from "./clock.ts";
import type { Request } from "./metrics.ts";
import { round } from "./metrics.ts";

/** Sends one attempt on its own connection, and hangs up on a timeout. */
const attempt = (port: number, key: number, timeoutMs: number): Promise<boolean> =>
  new Promise((resolve) => {
    const options = { host: "127.0.0.1", port, path: `/${key}`, agent: false, signal: AbortSignal.timeout(timeoutMs) };
    get(options, (response) => resolve(response.resume().statusCode === 200)).on("error", () => resolve(false));
  });

/** Sends a graph's traffic in an open loop, so that slow responses don't lower the rate. */
export async function sendLoad(
  graph: ServiceGraph,
  port: number,
  clock: Clock,
): Promise<{ requests: Request[]; clientDelay: number }> {
  const { arrivals, calls, keys } = graph.sources["users"]!;
  const { attempts = 1, budget, backoff = { kind: "fixed", delay: 0 } } = calls.retry ?? {};
  if (arrivals.kind !== "poisson" || backoff.kind !== "fixed")
    throw new Error("Use Poisson arrivals and a fixed backoff.");
  const end = graph.duration / 1e6;
  const listActive = (second: number): Incident[] =>
    graph.incidents!.filter(({ at, until }) => at <= second * 1e6 && second * 1e6 < until);
  const requests: Request[] = [];
  let tokens = budget?.burst ?? Infinity;
  const canRetry = (): boolean => tokens >= 1 && !listActive(clock.now).some(({ kind }) => kind === "no-retries");
  const send = async (start: number, key: number): Promise<void> => {
    if (budget !== undefined) tokens = Math.min(budget.burst, tokens + budget.share);
    for (let number = 1; clock.now < end; number += 1) {
      const isOk = await attempt(port, key, clock.toRealMs(calls.timeout!));
      if (isOk || number === attempts || !canRetry()) return void requests.push([start, clock.now, isOk]);
      tokens -= 1;
      await sleep(clock.toRealMs(backoff.delay));
    }
  };
  let total = 0;
  const weights = Array.from({ length: keys!.count }, (_, rank) => (total += (rank + 1) ** -keys!.skew));
  const delays: number[] = [];
  for (let due = 0; due < end;) {
    await clock.until(due);
    delays.push(clock.now - due);
    const draw = Math.random() * total;
    void send(
      due,
      weights.findIndex((weight) => weight >= draw),
    );
    const factor = listActive(due).find((incident) => incident.kind === "traffic")?.factor ?? 1;
    due -= Math.log(1 - Math.random()) / (arrivals.rate * factor);
  }
  await clock.until(end);
  return {
    requests: requests.filter(([, endedAt]) => endedAt < end),
    clientDelay: round(percentileOfUnsorted(delays, 99) ?? NaN),
  };
}
