import { call, copied, cutOneWay, scene } from "@fieldbook/engine";
import type { PlannedCall } from "@fieldbook/engine";
import { pluralize } from "@fieldbook/kernel/internal";
import { findSentMessage, createLivenessClue, createSafetyClue } from "../clues.ts";
import type { Clue, InspectorFactory } from "../clues.ts";
import { asMessageHandlers } from "../exercise.ts";
import type { Exercise } from "../exercise.ts";
import type { ExerciseContext, Received } from "../exercise-context.ts";
import { blameChange, blameRead } from "../blame.ts";

/** A trip's outcome at this service. */
export interface Booking {
  readonly outcome: "done" | "refused" | "undone";
  readonly seats: number;
}

export interface ServiceState {
  /** On disk: the remaining seats and each trip's outcome. */
  readonly service: { left: number; readonly effects: Map<string, Booking> };
}

type Message = Received<{ readonly saga: string; readonly seats: number }>;

export interface CancelledTripCode {
  step(state: ServiceState, message: Message, ctx: ExerciseContext): void;
  compensate(state: ServiceState, message: Message, ctx: ExerciseContext): void;
}

const diagnose: InspectorFactory<CancelledTripCode> = () => {
  /** The true state of each trip at each service, regardless of what the reader's code stores. */
  const trips = new Map<
    string,
    { held: number; steps: number; isCanceled: boolean; hadTombstone?: boolean; origin?: Clue["origin"] }
  >();
  return (invocation) => {
    const [{ service }, { body }] = invocation.before;
    const { server } = invocation;
    const trip = trips.get(`${server} ${body.saga}`) ?? { held: 0, steps: 0, isCanceled: false };
    trips.set(`${server} ${body.saga}`, trip);
    const { held, steps, isCanceled, origin } = trip;
    const seatsTaken = service.left - invocation.after[0].service.left;
    trip.held += seatsTaken;
    if (invocation.handler === "compensate") {
      trip.isCanceled = true;
      trip.hadTombstone = invocation.after[0].service.effects.has(body.saga);
      if (!isCanceled)
        trip.origin = { call: invocation, title: "The cancellation", message: `${server} is told to cancel the trip.` };
      if (trip.held !== 0) {
        const request = isCanceled ? "a duplicate cancellation" : "a cancellation";
        return createSafetyClue(
          `${server} received ${request} for a trip that held ${pluralize(held, "seat")} and released ${-seatsTaken}.`,
          { origin, blame: blameChange("left") },
        );
      }
      return invocation.sent.length > 0
        ? undefined
        : createLivenessClue(`${server} didn't acknowledge a cancellation.`);
    }
    trip.steps += 1;
    trip.origin ??= {
      call: invocation,
      title: "The original booking",
      message: `${server} is asked to book the trip.`,
    };
    if (seatsTaken > 0 && isCanceled) {
      const reason = service.effects.has(body.saga)
        ? ""
        : " It had no record of the cancellation in state.service.effects.";
      return createSafetyClue(
        `${server} received a late booking for a trip that was already canceled and booked it.${reason}`,
        trip.hadTombstone === true
          ? { origin, blame: blameRead("get", "has") }
          : { origin, culprit: origin?.call, blame: blameChange() },
      );
    }
    if (seatsTaken > 0 && held > 0)
      return createSafetyClue(`${server} received the same booking twice and booked the seats both times.`, {
        origin,
        blame: blameChange("left"),
      });
    if (isCanceled) return undefined;
    const booking = steps === 0 ? "a booking" : "a retried booking";
    if (invocation.sent.length === 0) return createLivenessClue(`${server} didn't respond to ${booking}.`, { origin });
    const isDone = findSentMessage(invocation, "step-done") !== undefined;
    if (isDone === trip.held > 0) return undefined;
    return createSafetyClue(
      `${server} responded "${invocation.sent[0]!.type}" to ${booking}, with ${pluralize(trip.held, "seat")} held for the trip.`,
      { origin },
    );
  };
};

/** A booking that's too large for the last service, so the other services have to cancel it. */
const planLargeBooking = (at: number): PlannedCall => ({ ...call(at, "c1 book"), fits: (seats) => seats !== 1 });

export const cancelledTrip: Exercise = {
  id: "cancelled-trip",
  system: "saga",
  chapter: "physics/transactions-and-sagas",
  title: "Cancel a trip that was never booked",
  minutes: 40,
  question:
    "A trip needs seats from several services. If one is sold out, the others get a cancellation. This service applies every message it receives, but the network duplicates and reorders messages, so seats appear out of nowhere. Change both handlers so that the seats always add up.",
  headlines: {
    "partial-saga": ({ result }) =>
      result === "completed"
        ? "a customer is told that the trip is booked, but {node} has no seats booked for it."
        : "a trip is canceled, but {node} still has seats booked for it.",
    "wrong-saga-response": ({ response }) =>
      response === "completed"
        ? "a customer is told that the trip is booked, but not every service has booked it."
        : "a customer is told that nothing is booked, but a service still has seats booked.",
    "seats-missing": "client {client} was promised {due} seats, and has {found}.",
    "seat-count":
      "{node} started with {seats} seats. Now {left} are free and {booked} are booked, which doesn’t add up.",
    "falsely-sold-out": "a customer is told that the trip is sold out even though every service had enough seats.",
    "not-converged": "a trip is still neither booked nor canceled {span} after the last fault.",
  },
  solved: "Every seat is either free or sold once, in any message order.",
  hints: [
    "The coordinator retries if it gets no response. `effects` records each trip’s outcome. How should you respond to a duplicate booking?",
    'Only release seats for a booking that was "done". Release them once and record the trip as "undone".',
    "A cancellation can arrive before its booking. Record it even if you’ve never heard of the trip, so that you can ignore the booking whenever it arrives.",
  ],
  explanation:
    "The handbook’s service records every trip’s outcome, which makes both handlers idempotent. The record that a cancellation leaves for a booking that hasn’t arrived yet is called a tombstone.",
  uses: [
    { name: "state.service.left", description: "the number of seats left, on disk" },
    {
      name: "state.service.effects",
      description:
        'a map from trip to `{ outcome, seats }`, on disk. `outcome` is "done", "refused" if there weren’t enough seats, or "undone" if the trip was canceled',
    },
    { name: "body.saga, body.seats", description: "the trip and the number of seats it needs" },
    { name: "ctx.send(src, { type, saga })", description: "responds with step-done, step-refused, or compensated" },
  ],
  handlers: ["step", "compensate"],
  helpers: {},
  diagnose,
  install: asMessageHandlers,
  testCases: [
    {
      title: "One lost response cancels the whole trip",
      scene: scene(
        { nodes: 4, calm: true, shown: [0, 300] },
        { ...call(10, "c1 book"), fits: (seats) => seats === 1 },
        cutOneWay([10, 40], "n2 > n1"),
      ),
      describeViolation: ({ history: [booking] }) =>
        booking?.output === "completed"
          ? undefined
          : "one response is lost and the whole trip is canceled, even though every service has free seats.",
    },
    {
      title: "A rejected booking is acknowledged when it's retried",
      scene: scene({ nodes: 4, calm: true, shown: [0, 400] }, planLargeBooking(10), cutOneWay([10, 60], "n4 > n1")),
    },
    {
      title: "A cancellation releases seats that were never booked",
      scene: scene({ nodes: 4, calm: true, shown: [0, 900] }, planLargeBooking(10), cutOneWay([10, 600], "n4 > n1")),
    },
    {
      title: "A canceled trip is forgotten before a late duplicate arrives",
      scene: scene(
        { nodes: 4, calm: true, shown: [0, 18_200] },
        ...Array.from({ length: 120 }, (_, index) => planLargeBooking(10 + 150 * index)),
        copied([10, 20], "n1 > n2", 18_100),
      ),
    },
  ],
};
