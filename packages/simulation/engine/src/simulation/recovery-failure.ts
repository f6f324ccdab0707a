import type { Microseconds } from "@fieldbook/kernel";
import { createViolation } from "../properties/violation.ts";
import type { Violation } from "../properties/violation.ts";

const formatSpan = (span: Microseconds): string => `${(span / 1_000_000).toFixed(1)} s`;

const truncate = (text: string): string => (text.length <= 40 ? text : `${text.slice(0, 39)}…`);

/** Describes clients that are still waiting after the faults have ended. */
export function describeStall(
  span: Microseconds,
  clients: readonly string[],
  errors: readonly string[],
  reachable: readonly string[],
): Violation {
  const except = errors.length === 0 ? "" : " except {errors}";
  const although =
    reachable.length === 0
      ? ""
      : `, although {reachable} ${reachable.length === 1 ? "was up" : "were up and connected"}`;
  return createViolation("stalled", `{clients} got no response${except} for {span}${although}.`, {
    clients: clients.join(", "),
    errors: errors.map((text) => `“${text}”`).join(", "),
    span: formatSpan(span),
    reachable: reachable.join(", "),
  });
}

/** Describes nodes that still disagree after the faults have ended. */
export const describeDivergence = (
  span: Microseconds,
  views: readonly (readonly [node: string, view: string])[],
): Violation =>
  createViolation("not-converged", `The nodes didn't converge in {span}${views.length === 0 ? "" : ": {views}"}.`, {
    span: formatSpan(span),
    views: views.map(([node, view]) => `${node} shows “${truncate(view)}”`).join("; "),
  });
