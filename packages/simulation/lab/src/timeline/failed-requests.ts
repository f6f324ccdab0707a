import { recoveryProperty } from "@fieldbook/engine";
import type { HandledEvent, SystemRun, TimedOperation } from "@fieldbook/engine";
import type { Requests } from "../systems/requests.ts";
import type { TimelineLine } from "./timeline-line.ts";
import { formatList } from "./group-events.ts";

/** The number of failed calls to list individually for each client. */
const maxListedCalls = 2;

/** A node's reaction to a call: "n1" "rejects it: busy". */
interface Reaction {
  /** "no node" if the request reached no node. */
  readonly node: string;
  readonly action: string;
}

/** Lists the failed requests for a recovery failure. Other failures are explained by their events. */
export function buildFailedRequestLines(
  { run, property }: SystemRun,
  events: readonly number[],
  requests: Requests,
): readonly TimelineLine[] {
  if (property !== recoveryProperty) return [];
  const { handled, history, endpoints, endedAt } = run;
  const responses = new Map(
    handled.flatMap((event) => (event.kind === "return" ? [[event.body?.in_reply_to, event]] : [])),
  );
  const included = new Set(events.map((index) => handled[index]!));
  const getSender = ({ cause }: HandledEvent): string => endpoints[handled[cause]?.endpoint ?? -1] ?? "";
  const findReaction = (operation: TimedOperation, id: number): Reaction | undefined => {
    const response = responses.get(id);
    if (response !== undefined) {
      return included.has(response)
        ? undefined
        : { node: getSender(response), action: describeResponse(operation, response) };
    }
    const arrival = handled.find(
      (event) => event.kind === "message" && event.body?.msg_id === id && getSender(event) === getClientName(operation),
    );
    return arrival === undefined
      ? { node: "no node", action: "replies" }
      : { node: endpoints[arrival.endpoint]!, action: "receives the request but doesn't reply" };
  };
  const failed = history.flatMap((operation, id) => {
    const reaction =
      operation.outcome === "ok" || operation.calledAt === endedAt ? undefined : findReaction(operation, id);
    return reaction === undefined ? [] : [{ operation, reaction, request: requests.formatRequest(id) }];
  });
  return [...new Set(failed.map(({ operation }) => getClientName(operation)))].flatMap((client) => {
    const calls = failed.filter(({ operation }) => getClientName(operation) === client);
    const listedCalls = calls.length <= maxListedCalls + 1 ? calls : calls.slice(0, maxListedCalls);
    const lines = listedCalls.map(({ operation, reaction, request }): TimelineLine => {
      return {
        time: operation.calledAt,
        where: client,
        description: `requests “${request}”: ${reaction.node} ${reaction.action}`,
      };
    });
    const rest = calls.slice(listedCalls.length);
    if (rest.length === 0) return lines;
    const description = `${rest.length} more attempts failed: ${summarizeReactions(rest.map(({ reaction }) => reaction))}`;
    return [...lines, { time: rest.at(-1)!.operation.calledAt, where: client, description }];
  });
}

function describeResponse({ outcome }: TimedOperation, response: HandledEvent): string {
  const rejection = getErrorText(response);
  if (rejection !== "") return `rejects it: ${rejection}`;
  return outcome === "fail" ? "rejects it" : "replies too late";
}

/** Summarizes attempts, such as "n1 and n2 reject it: busy; no node replies". */
function summarizeReactions(reactions: readonly Reaction[]): string {
  const actions = [...new Set(reactions.map(({ action }) => action))];
  const parts = actions.map((kind) => {
    const nodeNames = [
      ...new Set(reactions.flatMap(({ node: name, action }) => (action === kind ? [name] : []))),
    ].toSorted();
    return `${formatList(nodeNames)} ${nodeNames.length > 1 ? toPluralVerb(kind) : kind}`;
  });
  return parts.join("; ");
}

const toPluralVerb = (action: string): string =>
  action
    .replace(/^receives the request but doesn't/, "receive the request but don't")
    .replace(/^rejects/, "reject")
    .replace(/^replies/, "reply");

/** Returns an error reply's text. */
export const getErrorText = ({ body }: Pick<HandledEvent, "body">): string =>
  (body as { readonly text?: string } | undefined)?.text ?? "";

const getClientName = ({ client }: TimedOperation): string => `c${client + 1}`;
