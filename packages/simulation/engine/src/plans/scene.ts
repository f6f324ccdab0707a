import { milliseconds as ms, UserError } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import type { Fault } from "../faults/fault.ts";

/** A scripted call. It uses the client's next generated operation that matches. */
export interface PlannedCall {
  readonly at: Microseconds;
  /** The client's index. Default: 0. */
  readonly client?: number;
  readonly f?: string;
  /** The index of the target node. */
  readonly node?: number;
  readonly key?: unknown;
  /** A custom predicate on the operation's input. */
  readonly fits?: (input: unknown) => boolean;
}

/** A hand-scripted run that is easy to follow. Build one with the helpers below. */
export interface Scene {
  readonly seed?: number;
  readonly nodes: number;
  /** The number of nodes, counting from the last, that never start. Default: 0. */
  readonly absent?: number;
  readonly calls: readonly PlannedCall[];
  readonly faults?: readonly Fault[];
  /** The time at which a lesson starts showing the run. Default: 0. */
  readonly from?: Microseconds;
  readonly until: Microseconds;
  /** Whether messages have the fault-free latency unless a fault delays them. Otherwise, latencies are random. */
  readonly calm?: true;
  /** Requires a reply to every call before it times out. Use it to show a client that gets stuck. */
  readonly answersAll?: true;
  /** Requires the nodes to converge by this time, with no faults after `until`. Use it to show permanent damage. */
  readonly settles?: Microseconds;
  /** The nodes that must converge. Default: all that start. */
  readonly core?: readonly string[];
}

type Span = readonly [at: number, until: number];

/**
 * Builds a scripted run. All times are in milliseconds.
 *
 * @example
 * scene({ nodes: 3, shown: [0, 300] }, call(90, "c1 write n1"), crash([120, 200], "n2"));
 */
export function scene(
  {
    shown: [from, until],
    settles,
    ...rest
  }: Omit<Scene, "calls" | "faults" | "from" | "until"> & { readonly shown: Span },
  ...steps: readonly (PlannedCall | Fault)[]
): Scene {
  const calls = steps.filter((step): step is PlannedCall => !("kind" in step));
  const faults = steps.filter((step): step is Fault => "kind" in step);
  return { ...rest, ...(settles && { settles: ms(settles) }), calls, faults, from: ms(from), until: ms(until) };
}

/**
 * Scripts a call. For example, "c2 write n1 k0" is client 2's next write to key 0 on node 1. An omitted part or "-"
 * matches anything.
 */
export function call(at: number, spec: string): PlannedCall {
  const [client = "", f = "-", node = "-", key = "-"] = spec.split(" ");
  const parseEndpointNumber = (name: string, prefix: string): number => {
    const number = Number(name.slice(1));
    if (name.startsWith(prefix) && name.length > 1 && Number.isInteger(number)) return number;
    throw new UserError(
      `call(${at}, "${spec}"): expected a name like ${prefix}1, as in "c1 write n1 k0"; got "${name}".`,
    );
  };
  return {
    at: ms(at),
    client: parseEndpointNumber(client, "c") - 1,
    ...(f !== "-" && { f }),
    ...(node !== "-" && { node: parseEndpointNumber(node, "n") - 1 }),
    ...(key !== "-" && { key: parseEndpointNumber(key, "k") }),
  };
}

const toInterval = ([at, until]: Span): { at: number; until: number } => ({ at: ms(at), until: ms(until) });

/** Parses senders and receivers, as in "n1 n2 > n3". */
function parseLink(link: string): { from: string[]; to: string[] } {
  const [from, to] = link.split(" > ").map((side) => side.split(" "));
  if (from === undefined || to === undefined)
    throw new UserError(`A link needs both ends, as in "n1 > n2"; got "${link}".`);
  return { from, to };
}

/** Scripts a partition, as in "n1 n2 | n3". */
export const cut = (during: Span, sides: string): Fault => ({
  kind: "partition",
  ...toInterval(during),
  sides: sides.split(" | ").map((side) => side.split(" ")),
});

/** Scripts a one-way partition, as in "n1 > n2 n3". */
export const cutOneWay = (during: Span, link: string): Fault => ({
  kind: "one-way-partition",
  ...toInterval(during),
  ...parseLink(link),
});

/** Adds latency to a link, such as "n1 > n2". */
export const slow = (during: Span, link: string, by: number): Fault => ({
  kind: "delay",
  ...toInterval(during),
  ...parseLink(link),
  by: { kind: "constant", value: ms(by) },
});

/** Duplicates messages on a link, such as "c1 > n2", after the given delay. */
export const copied = (during: Span, link: string, by: number): Fault => ({
  kind: "duplication",
  ...toInterval(during),
  ...parseLink(link),
  rate: 1_000_000,
  by: { kind: "constant", value: ms(by) },
});

export const crash = (during: Span, node: string): Fault => ({ kind: "crash", ...toInterval(during), node });
export const pause = (during: Span, node: string): Fault => ({ kind: "pause", ...toInterval(during), node });
/** Fills the node's disk, which stops the node at its next write. */
export const fullDisk = (during: Span, node: string): Fault => ({ kind: "full-disk", ...toInterval(during), node });
/** The node crashes and comes back with an empty disk. */
export const wipe = (during: Span, node: string): Fault => ({ kind: "wipe", ...toInterval(during), node });

/** Scripts an operator command with its data, as in "n1 remove-server n4". */
export function command(at: number, spec: string): Fault {
  const [node, name, data] = spec.split(" ");
  return { kind: "operator", at: ms(at), until: ms(at), command: name!, nodes: [node!], data: data! };
}
