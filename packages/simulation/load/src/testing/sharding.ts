/**
 * P(two shards have exactly `shared` instances in common) when each is drawn from the same `instances`: hypergeometric.
 * MacCárthaigh, "Workload Isolation Using Shuffle-Sharding", Amazon Builders' Library (2019): with 8 instances and
 * shards of 2, a tenant that takes down its shard fully overlaps with 1 in 28 other tenants.
 *
 * @param shard The shard size, from 1 to `instances`.
 * @param shared From 0 to `shard`.
 */
export function shardOverlap(instances: number, shard: number, shared: number): number {
  if (shard > instances) throw new RangeError(`A shard can have at most ${instances} instances; got ${shard}.`);
  if (shared > shard) throw new RangeError(`Two shards can share at most ${shard} instances; got ${shared}.`);
  if (2 * shard - shared > instances) return 0;
  // C(m, k) C(n − m, m − k) / C(n, m): the probability that only the first k picks are in the shard, times the
  // number of orderings.
  let probability = binomial(shard, shared);
  for (let i = 0; i < shared; i += 1) probability *= (shard - i) / (instances - i);
  for (let i = 0; i < shard - shared; i += 1) probability *= (instances - shard - i) / (instances - shared - i);
  return probability;
}

function binomial(n: number, k: number): number {
  let result = 1;
  // Every intermediate value is an integer, so there's no rounding below 2^53.
  for (let i = 1; i <= Math.min(k, n - k); i += 1) {
    result = (result * (n - Math.min(k, n - k) + i)) / i;
  }
  return result;
}
