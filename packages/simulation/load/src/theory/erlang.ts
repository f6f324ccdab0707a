import { checkCount, checkNotNegative, checkSteady } from "./ranges.ts";

/**
 * The Erlang B formula: the fraction of arrivals lost when all servers are busy and there's no queue. It holds for
 * any service time distribution with the same mean. Erlang, "Solution of Some Problems in the Theory of
 * Probabilities of Significance in Automatic Telephone Exchanges" (1917). Uses the recursion
 * 1/B(c) = 1 + (c/a) · 1/B(c − 1), which adds only positive terms. O(servers)
 *
 * @param servers An integer, at least 0
 * @param load Arrival rate × mean service time, at least 0; it may exceed `servers`
 * @throws RangeError for other values
 */
export function erlangB(servers: number, load: number): number {
  checkCount("The number of servers", servers);
  checkNotNegative("The load", load);
  let blocked = 1;
  for (let count = 1; count <= servers; count += 1) blocked = (load * blocked) / (count + load * blocked);
  return blocked;
}

/**
 * The Erlang C formula: the fraction of arrivals that wait in an unbounded queue with exponential service times. Erlang
 * 1917. O(servers)
 *
 * @param servers An integer, at least 1
 * @param load Arrival rate × mean service time, less than `servers`
 * @throws RangeError for other values, or if there's no steady state
 */
export function erlangC(servers: number, load: number): number {
  checkCount("The number of servers", servers, 1);
  checkNotNegative("The load", load);
  const utilization = load / servers;
  checkSteady(utilization);
  const blocked = erlangB(servers, load);
  return blocked / (1 - utilization * (1 - blocked));
}
