import { seconds } from "@fieldbook/kernel";
import type { Incident, ServiceGraph } from "@fieldbook/load";
import type { CallSite } from "../topology.ts";
import { listCallSites, listUserSources } from "../topology.ts";
import type { Fault, FaultKind } from "./fault.ts";
import { timeline } from "./fault.ts";
import { computePeakRate } from "./normal-day.ts";
import { isAsync } from "@fieldbook/load/internal";

const period = { at: seconds(timeline.faultStart), until: seconds(timeline.faultEnd) };

const createFault = (kind: FaultKind, target: string, label: string, incidents: readonly Incident[]): Fault => ({
  id: target === "" ? kind : `${kind}:${target}`,
  kind,
  target,
  label,
  incidents,
});

export const noFault = createFault("none", "", "A normal day", []);

/** Lists the standard faults that apply to a graph, followed by the file's own incidents. */
export function listFaults(graph: ServiceGraph): Fault[] {
  const sites = listCallSites(graph);
  const users = listUserSources(graph);
  const spike = users.map((source): Incident => ({ kind: "traffic", source, factor: 3, ...period }));
  const jobs = Object.keys(graph.sources).filter((name) => !users.includes(name));
  return [
    createFault("traffic", "", "Traffic triples", spike),
    ...users.flatMap((source) => buildBurst(graph, source)),
    ...Object.entries(graph.services).flatMap(([name, { instances }]) => listServiceFaults(name, instances, sites)),
    ...Object.keys(graph.zones ?? {}).map((zone) =>
      createFault("zone-down", zone, `Zone ${zone} goes down`, [{ kind: "zone-down", zone, ...period }]),
    ),
    // The job starts with the fault, and this incident stops it.
    ...jobs.map((source) =>
      createFault("job", source, `The ${source} job runs`, [
        { kind: "traffic", source, factor: 0, at: period.until, until: seconds(timeline.end + 1) },
      ]),
    ),
    ...(graph.incidents ?? []).flatMap(toDeclaredFaults),
  ];
}

/** A normal day runs at a source's mean rate, so its bursts are tried separately. */
function buildBurst(graph: ServiceGraph, source: string): Fault[] {
  const { arrivals } = graph.sources[source]!;
  if (arrivals.kind !== "bursts") return [];
  const factor = arrivals.burstRate / computePeakRate(arrivals, graph);
  const until = Math.min(period.until, period.at + arrivals.length);
  const incident: Incident = { kind: "traffic", source, factor, at: period.at, until };
  return factor > 1 ? [createFault("burst", source, `A burst from ${source} arrives`, [incident])] : [];
}

function listServiceFaults(service: string, instances: number, sites: readonly CallSite[]): Fault[] {
  const inbound = sites.filter(({ call }) => call.to === service);
  if (inbound.length === 0) return [];
  const callers = [...new Set(inbound.filter(({ call }) => !isAsync(call)).map(({ from }) => from))];
  const partitions = callers.map((from): Incident => ({ kind: "partition", between: [from, service], ...period }));
  const first = { service, instance: 1, ...period };
  const faults = [
    createFault("slow", service, `${service} is 10× slower`, [{ kind: "slow", service, factor: 10, ...period }]),
    callers.length > 0
      ? createFault("unresponsive", service, `${service} stops responding`, partitions)
      : createFault("unresponsive", service, `${service} stops consuming`, [{ kind: "down", service, ...period }]),
    createFault("instance-down", service, instances > 1 ? `${service} loses an instance` : `${service} goes down`, [
      { kind: "down", ...first },
    ]),
  ];
  if (instances > 1) {
    // A broken instance usually fails fast, which is what attracts traffic to it.
    faults.push(
      createFault("instance-errors", service, `One ${service} instance returns errors`, [
        { kind: "errors", share: 1, ...first },
        { kind: "slow", factor: 0.01, ...first },
      ]),
    );
  }
  if (inbound.some(({ call }) => call.cache !== undefined)) {
    faults.push(
      createFault("cache-flush", service, `The ${service} cache is flushed`, [
        { kind: "cache-flush", service, ...period },
      ]),
    );
  }
  return faults;
}

/** The other kinds are mitigations, take longer than an experiment, or are already standard faults. */
const replayedKinds = ["traffic", "slow", "speed", "down", "errors", "partition", "latency"];

function toDeclaredFaults(incident: Incident, index: number): Fault[] {
  if (!replayedKinds.includes(incident.kind)) return [];
  const label = `Your incident ${index + 1} (${incident.description ?? incident.kind}), alone for 30 s`;
  const target = "service" in incident ? incident.service : "";
  return [{ ...createFault("incident", target, label, [{ ...incident, ...period }]), id: `incident:${index + 1}` }];
}
