import type { SystemRun } from "../system/define-system.ts";
import type { HandledEvent } from "../simulation/run.ts";
import { eventsOf, findQuiescenceTime } from "./relevant-events.ts";

/** An event that repeats this often with no visible effect is routine, such as a heartbeat or an idle timer. */
const routineThreshold = 4;

/** Returns the event that caused a node's message to itself. Any other event maps to itself. */
export function outerEvent(handled: readonly HandledEvent[], index: number): number {
  let outer = index;
  while (handled[outer]?.inner === true) outer = handled[outer]!.cause;
  return outer;
}

/**
 * Selects the events for a counterexample's timeline: essential events that led to the violation, judging by the nodes'
 * views. It omits routine events, messages with no visible effect, timers that only send, read-only requests, and
 * rejected requests that changed nothing.
 *
 * @param result A recorded run with causes.
 */
export function toldEvents(result: SystemRun): readonly number[] {
  const origin = findOrigin(result);
  const events = eventsOf(result, findQuiescenceTime(result)).filter((index) => origin?.past.has(index) ?? true);
  const { handled, states, endpoints, alarm } = result.run;
  if (states.length === 0) return events;
  const changesView = new Set(states.map(({ event }) => outerEvent(handled, event)));
  /** The selected events and their causes. */
  const effects = new Map<number, HandledEvent[]>();
  /** Endpoints whose state matters at this point. */
  const relevantEndpoints = new Set(origin?.nodes ?? endpoints.keys());
  /** Each endpoint's next selected event that changes its view. */
  const nextShown = new Map<number, HandledEvent>();
  const getPattern = (index: number): string => {
    const { kind, label, endpoint, cause } = handled[index]!;
    return [kind, label, endpoint, endpoints[handled[cause]?.endpoint ?? -1]].join(" ");
  };
  const patternCounts = new Map<string, number>();
  for (const pattern of events.map(getPattern)) patternCounts.set(pattern, (patternCounts.get(pattern) ?? 0) + 1);
  const isRequest = ({ cause }: HandledEvent): boolean => handled[cause]?.kind === "call";
  const failed = findIrrelevantFailures(result);
  /** The event that raised the violation. There is none if the violation was found in the history afterward. */
  const last = alarm === undefined && origin !== undefined ? undefined : events.at(-1);
  /** Whether later events explain this one, such as a vote short of a quorum or the last heartbeat before a timeout. */
  const precedesVisibleChange = ({ endpoint, label }: HandledEvent): boolean => {
    const next = nextShown.get(endpoint);
    return next !== undefined && (next.label === label || next.kind === "timer");
  };
  /** Whether this is a valid read-only request, which its reply already implies. */
  const isImpliedByReply = (index: number): boolean => {
    const { cause, time } = handled[index]!;
    const requester = handled[cause]?.endpoint;
    return (
      time !== result.step?.at &&
      effects.get(index)!.every((effect) => effect.endpoint === requester && hasContent(effect))
    );
  };
  const isOmitted = (index: number): boolean => {
    const event = handled[index]!;
    const { kind, body, endpoint } = event;
    if (event.logged !== undefined || index === last) return false;
    const hasEffects = effects.has(index);
    if (kind !== "return" && !hasEffects && !relevantEndpoints.has(endpoint)) return true;
    if (changesView.has(index)) return false;
    if (kind === "return" && failed.has(body?.in_reply_to ?? -1)) return true;
    if (isRequest(event) && failed.has(body?.msg_id ?? -1)) return !hasEffects;
    // A timer's effects imply that it fired.
    if (kind === "timer") return true;
    if (kind === "message" && !isRequest(event) && hasEffects && isImpliedByReply(index)) return true;
    const isDelivery = kind === "answer" || kind === "disk" || (kind === "message" && !isRequest(event));
    return (
      isDelivery &&
      !hasEffects &&
      (!precedesVisibleChange(event) || patternCounts.get(getPattern(index))! >= routineThreshold)
    );
  };
  const selected = events.toReversed().filter((index) => {
    const event = handled[index]!;
    const isShown = !isOmitted(index);
    if (!isShown && !effects.has(index)) return false;
    // A message sent from a timer depends on the node's earlier state.
    relevantEndpoints.add(event.endpoint);
    const cause = outerEvent(handled, event.cause);
    effects.set(cause, [...(effects.get(cause) ?? []), event]);
    if (!isShown) return false;
    if (changesView.has(index)) nextShown.set(event.endpoint, event);
    return true;
  });
  return selected.toReversed();
}

/** Whether a message has content beyond its type. */
function hasContent({ body }: HandledEvent): boolean {
  const { type: _type, msg_id: _request, in_reply_to: _inReplyTo, ...fields } = body ?? {};
  return Object.keys(fields).length > 0;
}

/** Returns the IDs of rejected operations that aren't part of the violation. */
function findIrrelevantFailures({ run: { history }, operations }: SystemRun): ReadonlySet<number> {
  const failed = [...history.keys()].filter((id) => history[id]!.outcome === "fail" && !operations.includes(id));
  return new Set(failed);
}

interface Origin {
  readonly past: ReadonlySet<number>;
  /** The nodes whose states conflict. */
  readonly nodes: ReadonlySet<number>;
}

/**
 * Returns the events that happened before the conflicting replies or node states, in Lamport's sense (Time, Clocks, and
 * the Ordering of Events, 1978). Returns undefined if the participants are unknown.
 */
function findOrigin({ run, operations, message }: SystemRun): Origin | undefined {
  const { handled, alarm, endpoints, history, endedAt } = run;
  const past = new Set<number>();
  /** Nodes whose earlier events are all included. */
  const nodes = new Set<number>();
  const mentioned = (message.match(/\bn\d+\b/g) ?? []).map((name) => endpoints.indexOf(name));
  if (operations.length > 0) {
    for (const [index, { kind, body }] of handled.entries())
      if (kind === "return" && operations.includes(body?.in_reply_to ?? -1)) past.add(index);
    // If the run continues after the replies, the violation is about how the nodes handle them.
    const continues = operations.every((id) => history[id]!.returnedAt < endedAt);
    const all = endpoints.flatMap((name, index) => (name.startsWith("n") ? [index] : []));
    if (continues) for (const node of mentioned.length > 0 ? mentioned : all) nodes.add(node);
  } else if (alarm !== undefined && mentioned.length > 0) {
    for (const node of [...mentioned, alarm.node]) nodes.add(node);
  }
  if (past.size === 0 && nodes.size === 0) return undefined;
  const conflicting = new Set(nodes);
  for (let index = handled.length - 1; index >= 0; index -= 1) {
    const { endpoint, cause } = handled[index]!;
    if (nodes.has(endpoint)) past.add(index);
    if (!past.has(index)) continue;
    // Clients carry no state between calls.
    if (endpoints[endpoint]!.startsWith("n")) nodes.add(endpoint);
    if (cause >= 0) past.add(cause);
  }
  return { past, nodes: conflicting };
}
