import type { Fault, FaultKind } from "@fieldbook/engine";
import { meanOf } from "@fieldbook/kernel";
import type { DiagramFault, Lane } from "../visualization.ts";
import { familyOf } from "./edit-faults.ts";
import { describeFault } from "../timeline/describe-fault.ts";

/** Fault kinds that are instantaneous regardless of their span. */
const instantKinds: ReadonlySet<FaultKind> = new Set(["bit-rot", "operator", "leap-second"]);

/**
 * Returns a run's faults for drawing, by start time. Faults that start after the run ends are omitted.
 *
 * @param endedAt The end of the run, in µs. Bars are clipped to it.
 * @param lanes The diagram's lanes, matched to nodes by ID.
 */
export function drawFaultBars(faults: readonly Fault[], endedAt: number, lanes: readonly Lane[]): DiagramFault[] {
  return faults
    .map((fault, index): DiagramFault => ({
      index,
      family: familyOf(fault.kind),
      kind: fault.kind,
      from: fault.at,
      to: Math.min(fault.until, endedAt),
      instant: instantKinds.has(fault.kind),
      lanes: listNodes(fault).flatMap((name) => {
        const lane = lanes.findIndex(({ id }) => id === name);
        return lane < 0 ? [] : [lane];
      }),
      label: labelFault(fault),
      description: describeClippedFault(fault, endedAt),
    }))
    .filter(({ from }) => from < endedAt)
    .toSorted((a, b) => a.from - b.from || a.index - b.index);
}

/** Returns the nodes that a fault targets. Empty for link and cluster-wide faults. */
function listNodes(fault: Fault): readonly string[] {
  if ("node" in fault) return [fault.node];
  return "nodes" in fault ? fault.nodes : [];
}

/** Describes a fault, without an end time if it's permanent. */
const describeClippedFault = (fault: Fault, endedAt: number): string =>
  fault.until < endedAt || instantKinds.has(fault.kind)
    ? describeFault(fault)
    : describeFault({ ...fault, until: endedAt }).replace(/ to [\d.]+ ms$/, " to the end of the run");

const formatPerMillion = (rate: number): string => `${Math.round(rate / 1_000) / 10}%`;
const milliseconds = (time: number): string => `${Math.round(time / 100) / 10} ms`;
const formatSigned = (value: number): string => (value > 0 ? `+${value}` : `−${Math.abs(value)}`);

/** Returns a short label for a fault's lane. */
function labelFault(fault: Fault): string {
  switch (fault.kind) {
    case "partition":
      return `partition ${formatSides(fault.sides)}`;
    case "flapping":
      return `flapping ${formatSides(fault.sides)}`;
    case "bridge":
      return `bridge ${fault.bridge}`;
    case "isolation":
      return `${fault.node} isolated`;
    case "one-way-partition":
      return `one-way ${fault.from.join(",")} to ${fault.to.join(",")}`;
    case "loss":
    case "duplication":
    case "reordering":
      return `${fault.kind} ${formatPerMillion(fault.rate)}`;
    case "delay":
      return `delay ${milliseconds(meanOf(fault.by))}`;
    case "bandwidth":
      return `${fault.bytesPerSecond} B/s`;
    case "slow-node": {
      const perItem = fault.each === undefined ? "" : ` for each of the ${fault.each}`;
      return `${formatFaultKind(fault.kind)} ${fault.node} ${milliseconds(fault.by)}${perItem}`;
    }
    case "slow-disk":
      return `${formatFaultKind(fault.kind)} ${fault.node} ${milliseconds(fault.by)}`;
    case "clock-step":
      return `clock ${fault.node} ${formatSigned(Math.round(fault.by / 1_000))} ms`;
    case "clock-drift":
    case "sync-failure":
      return `${formatFaultKind(fault.kind)} ${fault.node} ${formatSigned(fault.drift)} ppm`;
    case "operator":
      return `${fault.command} ${fault.nodes.join(",")}`;
    case "upgrade":
      return `upgrade ${fault.nodes.join(",")}`;
    case "poison-message":
      return `poison ${fault.value}`;
    case "clogging":
    case "leap-second":
      return formatFaultKind(fault.kind);
    default:
      return `${formatFaultKind(fault.kind)} ${fault.node}`;
  }
}

const formatFaultKind = (kind: FaultKind): string => kind.replaceAll("-", " ");

const formatSides = (sides: readonly (readonly string[])[]): string => sides.map((side) => side.join(",")).join(" | ");
