import { createViolation } from "@fieldbook/engine";
import type { Observed, SystemRun, ViolationValues } from "@fieldbook/engine";

/**
 * A template for a violation's values, or a function that picks one. The function also gets the final state of the nodes
 * that were healed, and can return `undefined` for the default.
 */
type Headline = string | ((values: ViolationValues, healed: readonly Observed<unknown>[]) => string | undefined);

/** Keyed by violation code. */
export type Headlines = Readonly<Record<string, Headline>>;

/** The liveness failures that any protocol can have. */
const livenessHeadlines: Headlines = {
  stalled: ({ reachable }) =>
    reachable === ""
      ? "clients still get no response {span} after the last fault."
      : "clients get no response for {span}, even though they can reach {reachable}.",
  unanswered: ({ hadFaults }) =>
    `a client never gets a response, even though there are no ${hadFaults === true ? "more " : ""}faults.`,
  "slow-response": "a client waits {latency} for a response, even though there are no faults. The limit is {limit}.",
  "no-response": "a client gets no response, even though there are no faults.",
  "slow-convergence":
    "the servers stay busy for {delay} after the last response, even though there are no faults. The limit is {limit}.",
  "not-converged": "the servers still disagree {span} after the last fault.",
};

const formatServers = (names: readonly string[]): string =>
  names.length === 1
    ? `server ${names[0]!}`
    : `servers ${names.slice(0, -1).join(", ")}${names.length > 2 ? "," : ""} and ${names.at(-1)!}`;

/** Expands names such as "n2" and "c1" to "server 2" and "client 1". */
export const expandNames = (message: string): string =>
  message
    .replaceAll(/\bn\d+(?:(?:, | and )n\d+)*\b/g, (names) => formatServers(names.match(/\d+/g)!))
    .replaceAll(/\bc(\d+)\b/g, "client $1");

/** Describes a run's violation for the reader. The exercise's own headlines take priority. */
export function writeHeadline({ violation, message, plan, run }: SystemRun, headlines: Headlines = {}): string {
  if (violation === undefined) return expandNames(message);
  const { code, values } = violation;
  const healed = run.nodes.filter(({ name, up }) => up && plan.core.includes(name));
  const pick = ({ [code]: headline }: Headlines): string | undefined =>
    typeof headline === "function" ? headline(values, healed) : headline;
  const template = pick(headlines) ?? pick(livenessHeadlines);
  return expandNames(template === undefined ? violation.message : createViolation(code, template, values).message);
}
