import { keyedRandom, RunningHash } from "@fieldbook/kernel";
import type { KeyedRandom } from "@fieldbook/kernel";
import { controlSeries, defineExperiment, integer, pointsOf } from "@fieldbook/lab";
import type { RunResult, ValuesOf } from "@fieldbook/lab";
import type { Recorder } from "@fieldbook/lab/internal";

const streams = { shard: 1 } as const;

const shardParameters = {
  instances: integer("instances", { min: 2, max: 100, default: 8 }, "Total number of instances."),
  shard: integer(
    "instances per tenant",
    { min: 1, max: 20, default: 2 },
    "The shard size. If it equals the total, every tenant uses every instance.",
  ),
  tenants: integer(
    "tenants",
    { min: 10, max: 5_000, step: 100, default: 1_000 },
    "One of them sends requests that crash an instance.",
  ),
} as const;
type ShardValues = ValuesOf<typeof shardParameters>;

/** Picks a tenant's instances uniformly at random. */
function pickShard({ instances, shard }: ShardValues, random: KeyedRandom, tenant: number): ReadonlySet<number> {
  const instanceIds = Array.from({ length: instances }, (_, index) => index);
  for (let position = 0; position < shard; position += 1) {
    const picked = position + random.below(instances - position, streams.shard, tenant, position);
    [instanceIds[position], instanceIds[picked]] = [instanceIds[picked]!, instanceIds[position]!];
  }
  return new Set(instanceIds.slice(0, shard));
}

/** n choose k. */
const choose = (n: number, k: number): number => {
  let result = 1;
  for (let index = 1; index <= k; index += 1) result = (result * (n - k + index)) / index;
  return result;
};

/** The model has no clock, so tenants are placed during the first ten steps, and the crashes follow. */
function observeShards(
  { tenants }: ShardValues,
  down: ReadonlySet<number>,
  record: Recorder,
): (tenant: number, shard: ReadonlySet<number>) => void {
  for (const [index, instance] of [...down].entries()) {
    record({ kind: "mark", at: 11 + 2 * index, name: "broken", of: `${instance}` });
  }
  record({ kind: "mark", at: 11 + 2 * (down.size - 1), name: "shard-down" });
  const sizes = new Map<string, number>();
  return (tenant, shard) => {
    const of = [...shard].toSorted((a, b) => a - b).join(",");
    const value = (sizes.get(of) ?? 0) + 1;
    sizes.set(of, value);
    record({ kind: "state", at: (10 * tenant) / tenants, of, value });
  };
}

function simulateShards(
  values: ShardValues,
  seed: number,
  record?: Recorder,
): { readonly harmed: number; readonly touched: number; readonly hash: string } {
  const random = keyedRandom(seed);
  const down = pickShard(values, random, 0);
  const hash = new RunningHash();
  const countTenant = record && observeShards(values, down, record);
  let fullyDown = 0;
  let partlyDown = 0;
  for (let tenant = 1; tenant < values.tenants; tenant += 1) {
    const tenantShard = pickShard(values, random, tenant);
    const lost = [...tenantShard].filter((instance) => down.has(instance)).length;
    countTenant?.(tenant, tenantShard);
    hash.add(lost);
    if (lost === tenantShard.size) fullyDown += 1;
    else if (lost > 0) partlyDown += 1;
  }
  const others = values.tenants - 1;
  return { harmed: (fullyDown / others) * 100, touched: (partlyDown / others) * 100, hash: hash.digest() };
}

function runShards(values: ShardValues, seed: number, record?: Recorder): RunResult {
  const { harmed: fullyDown, touched: partlyDown, hash } = simulateShards(values, seed, record);
  return {
    verdicts: {},
    metrics: { harmed: fullyDown, touched: partlyDown },
    traceHash: hash,
    events: values.tenants,
  };
}

/** Measures how many tenants one tenant's poison pill takes down. */
export const shuffleSharding = defineExperiment({
  id: "shuffle-sharding",
  title: "Shuffle sharding",
  summary: "Each tenant is assigned a few instances at random. One tenant's requests crash every instance they reach.",
  leavesOut:
    "Instances stay down. A tenant with one instance left counts as served, as if it retried and that instance could handle the load.",
  parameters: shardParameters,
  metrics: {
    harmed: { label: "other tenants that lose all instances", unit: "%", digits: 2 },
    touched: { label: "other tenants that lose some instances", unit: "%", digits: 1 },
  },
  validate: ({ instances, shard }) =>
    shard > instances ? `A tenant can't have ${shard} of ${instances} instances.` : undefined,
  run: (values, seed) => runShards(values, seed),
  record: runShards,
  picture(values, seed, comparison) {
    const { harmed: fullyDown, touched: partlyDown } = simulateShards(values, seed);
    const computeExpectedPercent = (shard: number): number => 100 / choose(values.instances, shard);
    return {
      kind: "curve",
      title: "Tenants that lose all instances, by shard size",
      x: { label: "instances per tenant", unit: "" },
      y: { label: "lose all instances", unit: "%", scale: "linear" },
      series: [
        { label: "1 / C(n, k)", role: "reference", points: pointsOf(1, values.instances, computeExpectedPercent) },
        ...controlSeries(comparison, (control) => ({
          points: [{ x: control.values.shard, y: simulateShards(control.values, seed).harmed }],
        })),
        { label: "this run", role: "run", points: [{ x: values.shard, y: fullyDown }] },
      ],
      here: values.shard,
      description: `${fullyDown.toFixed(2)}% of the other tenants lose all their instances, and ${partlyDown.toFixed(1)}% lose some.`,
    };
  },
});
