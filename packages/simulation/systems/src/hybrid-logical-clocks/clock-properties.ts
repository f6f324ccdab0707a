/** Properties of hybrid timestamps, checked against a global event log that the protocol can't see. */
import { createViolation } from "@fieldbook/engine";
import type { Body, Observed, Property, Violation } from "@fieldbook/engine";
import {
  causalOrderWording,
  clockBoundsWording,
  clockCounterWording,
  largestClockWording,
} from "@fieldbook/engine/former-wordings";
import type { Microseconds } from "@fieldbook/kernel";
import { isBefore, formatTime } from "./hybrid-logical-clock.ts";
import type { Event, HybridLogicalClocksState, Timestamp } from "./hybrid-logical-clock.ts";

/** An entry in the event log. */
interface LoggedEvent {
  readonly id: string;
  readonly stamp: Timestamp;
  /** The highest clock reading among this event and all events that happened before it. */
  readonly largest: Microseconds;
}

/** Checks an event against its direct predecessors: the node's previous event and, for a receive, the send. */
type EventCheck = (event: Event, predecessors: readonly LoggedEvent[]) => Violation | undefined;

type Watcher = (node: Observed<HybridLogicalClocksState>) => Violation | undefined;

/** Logs all events and checks each new one. */
function checkEachEvent(check: EventCheck): Watcher {
  const eventLog = new Map<string, LoggedEvent>();
  const incarnations = new Map<string, { began: Microseconds; last: LoggedEvent }>();
  return ({ name, state: { last: event, began } }) => {
    const incarnation = incarnations.get(name);
    if (incarnation?.began !== began) {
      // After a restart, the node continues from its disk state.
      const logged = eventLog.get(event.id) ?? { id: event.id, stamp: event.stamp, largest: event.stamp.l };
      eventLog.set(event.id, logged);
      incarnations.set(name, { began, last: logged });
      return undefined;
    }
    if (event.id === incarnation.last.id) return undefined;
    const cause = event.cause === null ? undefined : eventLog.get(event.cause);
    const predecessors = cause === undefined ? [incarnation.last] : [incarnation.last, cause];
    const logged = {
      id: event.id,
      stamp: event.stamp,
      largest: Math.max(event.pt, ...predecessors.map(({ largest }) => largest)),
    };
    eventLog.set(event.id, logged);
    incarnation.last = logged;
    return check(event, predecessors);
  };
}

/** Theorem 1: e hb f ⇒ (l.e, c.e) < (l.f, c.f). */
export const causesComeFirst = {
  id: "causes-come-first",
  description: "An event's timestamp is later than those of all events that happened before it.",
  formerWording: causalOrderWording,
  watch: () =>
    checkEachEvent((event, predecessors) => {
      const violation = predecessors.find(({ stamp }) => !isBefore(stamp, event.stamp));
      if (violation === undefined) return undefined;
      return createViolation(
        "effect-before-cause",
        "{effect} has timestamp {time} #{count}, but {cause} happened before it and has {causeTime} #{causeCount}.",
        {
          effect: event.id,
          time: formatTime(event.stamp.l),
          count: event.stamp.c,
          cause: violation.id,
          causeTime: formatTime(violation.stamp.l),
          causeCount: violation.stamp.c,
        },
      );
    }),
} satisfies Property<HybridLogicalClocksState>;

/** Theorem 3. It implies that l is at least the node's clock and never ahead of every clock. */
export const tracksMaxClock: Property<HybridLogicalClocksState> = {
  id: "largest-clock-known",
  kind: "step",
  description: "l is the largest clock reading of the event and all events that happened before it.",
  formerWording: largestClockWording,
  watch: () =>
    checkEachEvent((event, predecessors) => {
      const largest = Math.max(event.pt, ...predecessors.map((logged) => logged.largest));
      if (event.stamp.l === largest) return undefined;
      return createViolation(
        "wrong-time",
        "{event} has l = {l}, but the largest clock reading in its causal past is {largest}.",
        { event: event.id, l: event.stamp.l, largest },
      );
    }),
};

/** The basis of the paper's bound on c: it counts a causal chain of events with the same l. */
export const counterMatchesCausalChain: Property<HybridLogicalClocksState> = {
  id: "counter-is-the-chain",
  kind: "step",
  description: "c is 0 when l has advanced, and otherwise one more than the largest c directly before it at that l.",
  formerWording: clockCounterWording,
  watch: () =>
    checkEachEvent(({ id, stamp }, predecessors) => {
      const counters = predecessors.filter((logged) => logged.stamp.l === stamp.l).map((logged) => logged.stamp.c);
      const expected = counters.length === 0 ? 0 : Math.max(...counters) + 1;
      if (stamp.c === expected) return undefined;
      return createViolation("wrong-count", "{event} has c = {c} instead of {expected} at l = {l}.", {
        event: id,
        c: stamp.c,
        expected,
        l: stamp.l,
      });
    }),
};

/** The paper's motivation: a wall-clock time is enough to query everything that happened up to then. */
export const staysNearWallClock: Property<HybridLogicalClocksState> = {
  id: "near-the-time-of-day",
  description:
    "A response is timestamped no earlier than its node's wall clock, and no later than any clock has shown.",
  formerWording: clockBoundsWording,
  watch() {
    let latest = 0;
    return ({ name, state: { last } }, _nodes, _time, message, event) => {
      if (event === undefined) return undefined;
      latest = Math.max(latest, last.pt, event.clock);
      const response = event.sent.find(({ body }) => body.type === "stamped");
      if (message === undefined || response === undefined) return undefined;
      const { l } = (response.body as Body & { readonly stamp: Timestamp }).stamp;
      if (l < event.clock)
        return createViolation("behind-clock", "{node} sends {client} the timestamp {time}; its clock shows {clock}.", {
          node: name,
          client: response.dest,
          time: formatTime(l),
          clock: formatTime(event.clock),
        });
      return l > latest
        ? createViolation(
            "ahead-of-clocks",
            "{node} sends {client} the timestamp {time}; no clock has shown more than {clock}.",
            { node: name, client: response.dest, time: formatTime(l), clock: formatTime(latest) },
          )
        : undefined;
    };
  },
};

/** The ordering guarantee that clients can observe. */
export const responsesInOrder: Property<HybridLogicalClocksState> = {
  id: "answers-in-order",
  description: "If a call to a node returned before another call began, its timestamp is earlier.",
  judge({ history }) {
    const completed = history.flatMap(({ key, output, called, returned, outcome }, index) =>
      outcome === "ok" && Array.isArray(output)
        ? [{ index, key, called, returned, stamp: { l: Number(output[0]), c: Number(output[1]) } }]
        : [],
    );
    for (const earlier of completed) {
      for (const later of completed) {
        if (earlier.key !== later.key || earlier.returned >= later.called || isBefore(earlier.stamp, later.stamp))
          continue;
        const violation = createViolation(
          "timestamps-out-of-order",
          "One call returned {time} #{count}, but a later call returned {laterTime} #{laterCount}.",
          {
            time: formatTime(earlier.stamp.l),
            count: earlier.stamp.c,
            laterTime: formatTime(later.stamp.l),
            laterCount: later.stamp.c,
          },
        );
        return { verdict: "violated", ...violation, operations: [earlier.index, later.index] };
      }
    }
    return { verdict: "holds", message: `${completed.length} responses are in order.` };
  },
};
