import { inMs } from "@fieldbook/kernel";
import type { Fault } from "@fieldbook/engine";
import type { Distribution } from "@fieldbook/kernel";
import { formatValue } from "./format-message.ts";

/** Formats an operator command, such as "set-members [n1, n3]". */
export const describeCommand = ({ command, data }: Extract<Fault, { kind: "operator" }>): string =>
  data === undefined || data === null ? command : `${command} ${formatValue(data)}`;

/** Formats a fault with its times, such as "crash of n2 from 12.0 ms to 40.0 ms". */
export function describeFault(fault: Fault): string {
  const span = fault.kind === "operator" ? `at ${inMs(fault.at)}` : `from ${inMs(fault.at)} to ${inMs(fault.until)}`;
  return `${describeFaultKind(fault)} ${span}`;
}

/** Formats a fault without its times, such as "crash of n2". */
export function describeFaultKind(fault: Fault): string {
  switch (fault.kind) {
    case "partition":
    case "flapping":
      return `${fault.kind === "partition" ? "partition" : "flapping partition"} ${fault.sides.map((side) => side.join(", ")).join(" | ")}`;
    case "bridge":
      return `partition ${fault.sides.map((side) => side.join(", ")).join(" | ")} bridged by ${fault.bridge}`;
    case "one-way-partition":
      return `one-way partition from ${fault.from.join(", ")} to ${fault.to.join(", ")}`;
    case "operator":
      return `operator command ${describeCommand(fault)} on ${fault.nodes.join(", ")}`;
    case "upgrade":
      return `rolling upgrade of ${fault.nodes.join(", ")}`;
    case "leap-second":
      return "leap second";
    case "poison-message":
      return `${fault.message} with ${fault.value}, which crashes its consumers,`;
    case "delay":
      return `delay of ${describeTime(fault.by)} ${describeLinks(fault.from, fault.to)}`;
    case "loss":
    case "duplication":
    case "reordering":
    case "clogging":
    case "bandwidth":
      return `${fault.kind} ${describeLinks(fault.from, fault.to)}`;
    default:
      return `${fault.kind.replaceAll("-", " ")} of ${fault.node}`;
  }
}

/** "30.0 ms", "10.0 ms to 20.0 ms", "30.0 ms on average" */
function describeTime(time: Distribution): string {
  if (time.kind === "uniform") return `${inMs(time.min)} to ${inMs(time.max)}`;
  return time.kind === "constant" ? inMs(time.value) : `${inMs(time.mean)} on average`;
}

function describeLinks(from: readonly string[] | undefined, to: readonly string[] | undefined): string {
  if (from === undefined && to === undefined) return "on all links";
  const sender = from === undefined ? "" : `from ${from.join(", ")} `;
  return `${sender}${to === undefined ? "" : `to ${to.join(", ")}`}`.trim();
}
