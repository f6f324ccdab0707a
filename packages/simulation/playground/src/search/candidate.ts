import type { Edit } from "../document/edit.ts";
import type { CallSite } from "../topology.ts";
import { countShards, listCalls } from "../topology.ts";
import type { Mechanism } from "./mechanisms.ts";
import type { Fix } from "./report.ts";
import type { ServiceGraph } from "@fieldbook/load";

/** A change to try. */
export interface Candidate extends Pick<Fix, "title" | "tradeoff" | "chapter" | "effort"> {
  readonly edits: readonly Edit[];
  /** The services and call paths it changes. It has no effect on a run that doesn't disrupt any of them. */
  readonly scope: readonly string[];
  /** The mechanism that it removes. A fix for the measured cause is preferred to one for a symptom. */
  readonly removes?: Mechanism["kind"];
}

/** Variants of one fix, mildest first. */
export type Family = readonly Candidate[];

/** Builds a config change that sets one key on some calls. */
export const createCallFix = (
  sites: readonly CallSite[],
  [key, value]: Edit,
  [action, tradeoff]: readonly [string, string],
  chapter: Fix["chapter"],
): Candidate => ({
  title: `${action} (${listCalls(sites)})`,
  tradeoff,
  chapter,
  effort: "config",
  edits: sites.map(({ path }) => [`${path}.${key}`, value]),
  scope: sites.map(({ path }) => path),
});

export function retryOnce(graph: ServiceGraph, sites: readonly CallSite[], chapter: Fix["chapter"]): Candidate {
  // A retry can't go to another shard.
  const hasNoReplicas = (name: string): boolean =>
    countShards(graph, name) > 1 && countShards(graph, name) === graph.services[name]!.instances;
  const unretried = sites.filter(({ call }) => call.retry === undefined && !hasNoReplicas(call.to));
  const retry = { attempts: 2, backoff: "full-jitter 20 ms to 200 ms", budget: "20%" };
  const text = ["Retry once, with a budget", "The call has to be idempotent."] as const;
  return createCallFix(unretried, ["retry", retry], text, chapter);
}

/** Rounds a time in µs up to a value that someone would write in a config. */
export function roundUp(time: number): number {
  const step = time < 300_000 ? 10_000 : 100_000;
  return Math.ceil(time / step) * step;
}
