import { groupBy } from "@fieldbook/kernel";
import type { Disposition } from "@fieldbook/input";
import { omitted, unresolved, used } from "@fieldbook/input";
import { rankBy } from "../numbers.ts";
import type { Container, Evidence } from "./compose-services.ts";
import { AcyclicCalls, ImportError } from "./draft.ts";

/** Facts that a Compose file doesn't contain, and that the user can state. */
export interface ComposeOptions {
  /** The services that users call. Default: the one that the published ports show, if any. */
  readonly entries?: readonly string[];
  /** Whether `depends_on` and `links` are calls. Default: false. */
  readonly dependsOn?: boolean;
}

/** The outcome for each pair of containers in which one mentions the other. An unresolved one is written as a comment. */
export const outcomes = {
  address: used("with an address"),
  stated: used("from depends_on"),
  startup: unresolved("with only a startup order"),
  origin: unresolved("with an address that may be a client's"),
  name: unresolved("with a name that may not be a host"),
  broker: unresolved("to a message broker"),
  peer: unresolved("between data stores of one kind"),
  control: omitted("for config or discovery"),
  excluded: omitted("to or from a container that's left out"),
  inbound: omitted("naming a client"),
  telemetry: omitted("for telemetry"),
  cycle: omitted("in a cycle"),
} as const satisfies Record<string, Disposition>;

export interface PossibleCall {
  readonly from: Container;
  readonly to: Container;
  readonly outcome: keyof typeof outcomes;
}

export interface Topology {
  readonly calls: readonly PossibleCall[];
  /** The services that users call. It's empty if that's unknown. */
  readonly entries: readonly Container[];
  /** The services that a request can reach, breadth first. */
  readonly reached: ReadonlySet<Container>;
}

export const isInGraph = ({ outcome }: PossibleCall): boolean => outcomes[outcome].status === "used";

export const servesRequests = ({ role }: Container): boolean => role === "service" || role === "proxy";

function classify(
  from: Container,
  to: Container,
  evidence: Evidence,
  options: ComposeOptions,
): PossibleCall["outcome"] {
  if (evidence === "inbound" || evidence === "telemetry") return evidence;
  if (from.role === "control plane" || to.role === "control plane") return "control";
  if (from.role === to.role && !servesRequests(to)) return "peer";
  // Producers and consumers both have the broker's address.
  if (to.role === "queue") return "broker";
  const isStated = options.dependsOn === true && from.startsAfter.includes(to.name);
  return isStated && evidence !== "address" ? "stated" : evidence;
}

function listReached(from: readonly Container[], calls: readonly PossibleCall[]): ReadonlySet<Container> {
  const callees = groupBy(calls.filter(isInGraph), (call) => call.from);
  const reached = new Set(from);
  for (const container of reached) for (const { to } of callees.get(container) ?? []) reached.add(to);
  return reached;
}

/** Development files often publish every port, so a service is the entry point only if it leads to all the others. */
function findEntry(containers: readonly Container[], calls: readonly PossibleCall[]): readonly Container[] {
  const published = containers.filter((container) => container.hasPorts && servesRequests(container));
  const roots = published.filter((container) => {
    const reached = listReached([container], calls);
    return published.every((other) => reached.has(other));
  });
  return roots.length === 1 ? roots : [];
}

function getEntry(containers: readonly Container[], name: string): Container {
  const entry = containers.find((container) => container.name === name);
  if (entry !== undefined) return entry;
  const names = containers.map((container) => container.name).join(", ");
  throw new ImportError(`The entry point "${name}" isn't in the graph. Use one of: ${names}.`);
}

/**
 * Works out who calls whom, as far as a Compose file shows it.
 *
 * @param modeled The containers that belong in the graph.
 */
export function findTopology(
  containers: readonly Container[],
  modeled: readonly Container[],
  options: ComposeOptions,
): Topology {
  const byName = new Map(containers.map((container) => [container.name, container]));
  const possible = containers.flatMap((from) =>
    [...from.mentions].map(([name, evidence]): PossibleCall => {
      const to = byName.get(name)!;
      const isModeled = modeled.includes(from) && modeled.includes(to);
      return { from, to, outcome: isModeled ? classify(from, to, evidence, options) : "excluded" };
    }),
  );
  const stated = [...new Set(options.entries)].map((name) => getEntry(modeled, name));
  const entries = stated.length > 0 ? stated : findEntry(modeled, possible);
  // A cycle is broken at its weakest evidence, and otherwise at the call that's furthest from users.
  const order = [...new Set([...listReached(entries, possible), ...containers])];
  const graph = new AcyclicCalls();
  const calls = rankBy(
    possible,
    ({ from, outcome }) => (outcome === "address" ? order.length : 0) - order.indexOf(from),
  ).map((call): PossibleCall =>
    !isInGraph(call) || graph.add(call.from.name, call.to.name) ? call : { ...call, outcome: "cycle" },
  );
  return { calls, entries, reached: listReached(entries, calls) };
}
