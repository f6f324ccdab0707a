import type { Value } from "@fieldbook/check";
import type { PropertyResult, TimedOperation } from "@fieldbook/engine";
import { isLastCall, nodeOf } from "../workload.ts";
import type { Call, TestSettings } from "../workload.ts";

/** Reads a node's entire state. */
export const read: Call = { f: "read", input: null, body: { type: "read" } };

export interface FinalRead {
  readonly node: string;
  /** Its index in the history. */
  readonly at: number;
  readonly output: Value;
}

/** The successful reads made after the nodes had time to converge. */
export const collectFinalReads = (settings: TestSettings, history: readonly TimedOperation[]): readonly FinalRead[] =>
  history.flatMap((operation, index) => {
    const { f, outcome, output = null, client } = operation;
    const isFinalRead = f === read.f && outcome === "ok" && isLastCall(settings, operation);
    return isFinalRead ? [{ node: nodeOf(settings, client), at: index, output }] : [];
  });

/** The verdict when no final read was wrong. The property only holds if every node responded to one. */
export function checkAllNodesRead(
  { nodes, clients }: TestSettings,
  reads: readonly FinalRead[],
  successMessage: string,
): PropertyResult {
  const responded = new Set(reads.map(({ node }) => node)).size;
  if (responded === nodes) return { verdict: "holds", message: successMessage };
  const hint = clients < nodes ? " Some have no client, so use --concurrency 1n or more." : "";
  return { verdict: "unknown", message: `Only ${responded} of ${nodes} nodes responded to the final read.${hint}` };
}
