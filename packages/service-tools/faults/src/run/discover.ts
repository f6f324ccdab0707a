import { percentileOfUnsorted } from "@fieldbook/kernel/internal";
import { setTimeout as sleep } from "node:timers/promises";
import type { Packages } from "../advice/packages.ts";
import { findPackages } from "../advice/packages.ts";
import type { Config, Dependency, Sample } from "../config/config.ts";
import { getDependency } from "../config/config.ts";
import type { Edge } from "../finding.ts";
import { formatOutcome } from "../format.ts";
import { getLatency } from "../records.ts";
import type { Instance } from "./instance.ts";
import { passThrough } from "./link.ts";

export interface Discovery {
  readonly edges: readonly Edge[];
  /** For each request, the dependencies that it called in at least half of the rounds. */
  readonly uses: ReadonlyMap<string, ReadonlySet<string>>;
  readonly packages: Packages;
}

const roundCount = 4;
const maxFailures = 3;

/**
 * Finds the calls that a request makes every time, which rules out most polling and connection setup.
 *
 * @param rounds The names of the calls seen during each repetition of the request.
 */
export function findEdges(
  request: string,
  { name: dependency, protocol }: Pick<Dependency, "name" | "protocol">,
  rounds: readonly (readonly string[])[],
): Edge[] {
  const computeMinCount = (matches: (name: string) => boolean): number =>
    Math.min(...rounds.map((names) => names.filter(matches).length));
  const namedEdges = [...new Set(protocol === "http" ? rounds[0] : [])]
    .map((call) => ({ request, dependency, protocol, call, times: computeMinCount((name) => name === call) }))
    .filter(({ times }) => times > 0);
  const times = computeMinCount(() => true);
  return namedEdges.length > 0 || times === 0 ? namedEdges : [{ request, dependency, protocol, times }];
}

/** Returns whether the request succeeds at its usual speed while the call is held. */
async function isDetached(edge: Edge, sample: Sample, instance: Instance, wait: number): Promise<boolean> {
  const link = instance.links.get(edge.dependency)!;
  const latencies: number[] = [];
  // A busy machine can delay a response, so one fast response in three is enough.
  for (let round = 0; round < 3; round += 1) {
    latencies.push(getLatency(await instance.client.send(sample, wait)));
    const firstCall = link.calls.length;
    const after = sleep((percentileOfUnsorted(latencies, 0) ?? 0) + 30, undefined);
    link.fault = ({ name }) => (name === (edge.call ?? name) ? { after } : "pass");
    const request = instance.client.send(sample, wait);
    const early = await Promise.race([request, after]);
    await Promise.all([request, after]);
    link.fault = passThrough;
    // An abandoned call means that the service waited, with a short timeout and a fallback.
    if (early?.ok === true) return link.calls.slice(firstCall).every(({ outcome }) => outcome !== "abandoned");
  }
  return false;
}

/** Marks the calls that experiments couldn't attribute to a request. */
async function markBackground(edges: readonly Edge[], config: Config, instance: Instance): Promise<Edge[]> {
  // Idle TCP connections carry pings, which look like any other write.
  const httpEdges = edges.filter(({ protocol }) => protocol === "http");
  const idleSince = performance.now() + 250;
  if (httpEdges.length > 0) await sleep(1500);
  const unprompted = httpEdges.filter(({ dependency, call }) =>
    instance.links.get(dependency)!.calls.some(({ name, start }) => start > idleSince && name === (call ?? name)),
  );
  const marked: Edge[] = [];
  for (const edge of edges) {
    const sample = config.requests.find(({ name }) => name === edge.request)!;
    const mayHaveBroker = edges.some(
      ({ request, dependency }) =>
        request === edge.request &&
        dependency !== edge.dependency &&
        getDependency(config, dependency).address !== undefined,
    );
    if (unprompted.includes(edge)) marked.push({ ...edge, background: "unprompted" });
    else if (await isDetached(edge, sample, instance, config.wait))
      marked.push({ ...edge, background: mayHaveBroker ? "queued" : "detached" });
    else marked.push(edge);
  }
  return marked;
}

/** Sends each request a few times to see which calls it makes. @throws UserError if a request stops working. */
export async function discover(config: Config, instance: Instance): Promise<Discovery> {
  const edges: Edge[] = [];
  const uses = new Map<string, Set<string>>();
  for (const sample of [...config.requests, config.liveness ?? []].flat()) {
    const rounds: { readonly from: number; readonly to: number }[] = [];
    await sleep(100);
    for (let failures = 0; rounds.length < roundCount;) {
      const request = await instance.client.send(sample, config.wait);
      // A busy machine can trip the service's own timeouts now and then.
      if (!request.ok && (failures += 1) > maxFailures) {
        const fix = "Use a request that can be repeated, and put {id} in any value that must be unique.";
        throw instance.error(`${sample.name} worked once, then failed: ${formatOutcome(request)}. ${fix}`);
      }
      await sleep(75);
      if (request.ok) rounds.push({ from: request.start, to: performance.now() });
    }
    const used = new Set<string>();
    const ordered = config.dependencies.flatMap((dependency) => {
      const { calls, commits: commitTimes = [] } = instance.links.get(dependency.name)!;
      const commits = Math.min(
        ...rounds.map(({ from, to }) => commitTimes.filter((at) => at >= from && at < to).length),
      );
      const callsByRound = rounds.map(({ from, to }) => calls.filter(({ start }) => start >= from && start < to));
      if (callsByRound.filter((round) => round.length > 0).length >= roundCount / 2) used.add(dependency.name);
      const names = callsByRound.map((round) => round.map(({ name }) => name));
      return findEdges(sample.name, dependency, names).map((edge) => ({
        edge: { ...edge, ...(commits > 0 && { commits }) },
        order: callsByRound[0]!.find(({ name }) => name === (edge.call ?? name))!.start,
      }));
    });
    uses.set(sample.name, used);
    if (sample !== config.liveness)
      edges.push(...ordered.toSorted((a, b) => a.order - b.order).map(({ edge }) => edge));
  }
  const packages = edges.some(({ protocol }) => protocol === "tcp")
    ? await findPackages(config, instance.listPids())
    : {};
  return { edges: await markBackground(edges, config, instance), uses, packages };
}

/** Explains why no request calls a dependency every time. */
export function explainUnused({ variable, name }: Dependency, instance: Instance): string {
  return instance.links.get(name)!.calls.length === 0
    ? `The service never called ${variable}. Check that it reads the address from that variable, and that a sample request needs it.`
    : `The service called ${variable}, but not on every request. Disable its cache, or put {id} in the request. Calls from a queue worker can't be tested.`;
}
