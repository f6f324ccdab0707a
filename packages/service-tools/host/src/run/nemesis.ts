import type { Fault, FaultKind } from "@fieldbook/engine";
import { constant, exponential, keyedRandom, milliseconds } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";

interface Span {
  readonly at: Microseconds;
  readonly until: Microseconds;
}

/** Returns a random integer below `bound` for one fault. Each `part` is an independent value. */
type Draw = (bound: number, part: number) => number;

/** Splits the nodes in two. The smaller side is either one node or half of them, rounded down. */
function pickSides(nodes: readonly string[], draw: Draw): readonly [readonly string[], readonly string[]] {
  const order = nodes
    .map((name, index) => [name, draw(1_000_000, 10 + index)] as const)
    .toSorted(([, a], [, b]) => a - b)
    .map(([name]) => name);
  const minority = draw(2, 1) === 0 ? 1 : Math.max(1, Math.floor(nodes.length / 2));
  return [order.slice(0, minority).toSorted(), order.slice(minority).toSorted()];
}

/** 20%, in parts per million. */
const rate = 200_000;

/** Builds a fault of each supported kind. */
const kinds: { readonly [Kind in FaultKind]?: (span: Span, nodes: readonly string[], draw: Draw) => Fault } = {
  partition: (span, nodes, draw) => ({ ...span, kind: "partition", sides: pickSides(nodes, draw) }),
  "one-way-partition"(span, nodes, draw) {
    const [from, to] = pickSides(nodes, draw);
    return { ...span, kind: "one-way-partition", from, to };
  },
  isolation: (span, nodes, draw) => ({ ...span, kind: "isolation", node: nodes[draw(nodes.length, 2)]! }),
  flapping: (span, nodes, draw) => ({
    ...span,
    kind: "flapping",
    sides: pickSides(nodes, draw),
    cut: milliseconds(300),
    open: milliseconds(300),
  }),
  crash: (span, nodes, draw) => ({ ...span, kind: "crash", node: nodes[draw(nodes.length, 2)]! }),
  pause: (span, nodes, draw) => ({ ...span, kind: "pause", node: nodes[draw(nodes.length, 2)]! }),
  loss: (span) => ({ ...span, kind: "loss", rate }),
  duplication: (span) => ({ ...span, kind: "duplication", rate }),
  reordering: (span) => ({ ...span, kind: "reordering", rate, by: exponential(milliseconds(20), 0) }),
  delay: (span) => ({ ...span, kind: "delay", by: constant(milliseconds(200)) }),
  clogging: (span) => ({ ...span, kind: "clogging" }),
};

/** The fault kinds that can be injected into programs. */
export const programFaults = Object.keys(kinds) as readonly FaultKind[];

/** The values of `--nemesis`, and the fault each one injects. */
export const nemeses: Readonly<Record<string, FaultKind>> = { partition: "partition", kill: "crash", pause: "pause" };

const needsTwoNodes = new Set<FaultKind>(["partition", "one-way-partition", "isolation", "flapping"]);

/**
 * Generates a series of faults for each kind. Faults and the gaps between them last `interval` on average. The first
 * fault starts early, so that even a short test has one.
 */
export function generateFaults(
  requested: readonly FaultKind[],
  seed: number,
  {
    from,
    until,
    interval,
    nodes,
  }: { readonly nodes: readonly string[]; readonly interval: Microseconds } & {
    readonly from: Microseconds;
    readonly until: Microseconds;
  },
): readonly Fault[] {
  const random = keyedRandom(seed);
  return requested.flatMap((kind) => {
    if (nodes.length < 2 && needsTwoNodes.has(kind)) return [];
    const series = 9_000 + programFaults.indexOf(kind);
    const faults: Fault[] = [];
    let at = from + random.below(Math.max(1, Math.floor(interval / 2)), series, 0, 0);
    for (let count = 1; at < until; count += 1) {
      const draw: Draw = (bound, part) => random.below(bound, series, count, part);
      const length = Math.floor(interval / 5) + draw(Math.max(1, Math.floor(interval * 1.6)), 3);
      const end = Math.min(until, at + Math.max(1, length));
      faults.push(kinds[kind]!({ at, until: end }, nodes, draw));
      at = end + 1 + draw(Math.max(1, 2 * interval), 4);
    }
    return faults;
  });
}
