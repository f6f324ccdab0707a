/** The saga's guarantees to clients and services, and metrics for the impact on travelers. */
import { asTheProtocolSays, createViolation } from "@fieldbook/engine";
import type { Observed, Property, SystemMetric, TimedOperation, Workload, WorkloadSize } from "@fieldbook/engine";
import { sagaLabels, withFormerLabels, sagaWording } from "@fieldbook/engine/former-wordings";
import { milliseconds, seconds } from "@fieldbook/kernel";
import { createOpenWorkTimeMetric } from "../shared/metrics.ts";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLoss } from "../shared/tolerated-faults.ts";
import { saga, countSeats, listUnfinishedSagas } from "./saga.ts";
import type {
  BookReply,
  BookRequest,
  Effect,
  LookReply,
  LookRequest,
  SagaConfig,
  SagaRequest,
  SagaState,
} from "./saga.ts";

type State = SagaState;
type Nodes = readonly Observed<State>[];
type StepOutcome = Effect["outcome"];

const listEffects = (nodes: Nodes, id: string): readonly (StepOutcome | undefined)[] =>
  nodes.slice(1).map(({ state }) => state.service.effects.get(id)?.outcome);

const describeEffects = (nodes: Nodes, id: string): string =>
  listEffects(nodes, id)
    .map((effect, index) => `${effect ?? "nothing"} at ${nodes[index + 1]!.name}`)
    .join(", ");

/** Tracks the sagas with a new effect at a service since the last check. */
function trackNewEffects(): (node: Observed<State>) => readonly string[] {
  const lastOutcomes = new Map<string, Map<string, StepOutcome>>();
  return ({ name, state }) => {
    const last = lastOutcomes.get(name) ?? new Map<string, StepOutcome>();
    lastOutcomes.set(name, last);
    const changed: string[] = [];
    for (const [id, { outcome }] of state.service.effects) {
      if (last.get(id) === outcome) continue;
      last.set(id, outcome);
      changed.push(id);
    }
    return changed;
  };
}

const inOrder: Property<State> = {
  id: "in-order",
  kind: "step",
  description: "Steps are executed in order and undone in reverse order, so the steps in effect are always a prefix.",
  watch() {
    const changed = trackNewEffects();
    return (node, nodes) => {
      for (const id of changed(node)) {
        const effects = listEffects(nodes, id);
        const missing = effects.findIndex((effect) => effect !== "done");
        if (missing >= 0 && effects.lastIndexOf("done") > missing) return `Saga ${id}: ${describeEffects(nodes, id)}.`;
      }
      return undefined;
    };
  },
};

const allOrNothing: Property<State> = {
  id: "all-or-nothing",
  description: "All steps of a completed saga are in effect, and none of a compensated one.",
  formerWording: sagaWording,
  watch() {
    const changed = trackNewEffects();
    const finished = new Set<string>();
    return (node, nodes) => {
      const { sagas } = nodes[0]!.state;
      const ids = [...changed(node)];
      for (const [id, { result }] of node.state.sagas) if (result !== null && !finished.has(id)) ids.push(id);
      for (const id of ids) {
        const result = sagas.get(id)?.result ?? null;
        if (result === null) continue;
        finished.add(id);
        const mismatch = listEffects(nodes, id).findIndex((effect) => (effect === "done") !== (result === "completed"));
        if (mismatch < 0) continue;
        return createViolation("partial-saga", "Saga {saga} is {result}: {effects}.", {
          saga: id,
          result,
          effects: describeEffects(nodes, id),
          node: nodes[mismatch + 1]!.name,
        });
      }
      return undefined;
    };
  },
};

const seatsAddUp: Property<State> = {
  id: "seats-add-up",
  description: "At each service, free and booked seats add up to the total, and the service is never overbooked.",
  formerWording: sagaWording,
  watch: () => (node, nodes) => {
    const { service, config } = node.state;
    let booked = 0;
    for (const { outcome, seats: count } of service.effects.values()) if (outcome === "done") booked += count;
    const names = nodes.map(({ name }) => name);
    const seats = countSeats(config, node.name, names);
    if (service.left + booked === seats && service.left >= 0) return undefined;
    return createViolation("seat-count", "{node} has {seats} seats; {left} are left and {booked} are booked.", {
      node: node.name,
      seats,
      left: service.left,
      booked,
    });
  },
};

/** Checks client responses only. How a service remembers a rejection or an early compensation is up to it. */
const rejectedWithReason: Property<State> = {
  id: "refused-with-reason",
  description: "A client is told “sold out” only if a service had too few seats left when it was asked for them.",
  formerWording: sagaWording,
  watch() {
    const soldOutSagas = new Set<string>();
    const finished = new Set<string>();
    return ({ state }, _nodes, _time, message) => {
      const body = message?.body as SagaRequest | undefined;
      if (body?.type === "step" && state.service.left < body.seats) {
        const isBooked = state.service.effects.get(body.saga)?.outcome === "done";
        if (!isBooked) soldOutSagas.add(body.saga);
      }
      for (const [id, { result, soldOut, request }] of state.sagas) {
        if (result === null || finished.has(id)) continue;
        finished.add(id);
        if (soldOut && !soldOutSagas.has(id)) {
          return createViolation(
            "falsely-sold-out",
            "Saga {saga} is sold out, although each service had the {seats} seats that it asked for.",
            { saga: id, seats: request.body.seats },
          );
        }
      }
      return undefined;
    };
  },
};

/** Finds lookups where a client's seat count doesn't match the responses it received. */
function findSeatMismatches(history: readonly TimedOperation[]) {
  /** Each client's seats from completed sagas, and from sagas with no response, which may be partly booked. */
  const expectedSeats = new Map<number, { due: number; open: number }>();
  return history.flatMap(({ client, f, input, outcome, output }, index) => {
    const seats = expectedSeats.get(client) ?? { due: 0, open: 0 };
    expectedSeats.set(client, seats);
    if (f === "book" && outcome !== "ok") seats.open += Number(input);
    if (f === "book" && output === "completed") seats.due += Number(input);
    if (f !== "look" || outcome !== "ok") return [];
    const found = Number(output);
    return found >= seats.due && found <= seats.due + seats.open ? [] : [{ index, due: seats.due, found }];
  });
}

const responsesAreAccurate: Property<State> = {
  id: "told-as-it-was",
  description: "A client is told “completed” only if all steps are in effect, and “compensated” only if none is.",
  judge({ history, nodes }) {
    for (const [index, { client, f, outcome, output }] of history.entries()) {
      if (f !== "book" || outcome !== "ok") continue;
      const id = `c${client + 1}/${index}`;
      const completedSteps = listEffects(nodes, id).filter((effect) => effect === "done").length;
      if (completedSteps === (output === "completed" ? nodes.length - 1 : 0)) continue;
      const violation = createViolation(
        "wrong-saga-response",
        "The client of saga {saga} was told {response}: {effects}.",
        { saga: id, response: String(output), effects: describeEffects(nodes, id) },
      );
      return { verdict: "violated", ...violation, operations: [index] };
    }
    return { verdict: "holds", message: `All ${history.length} responses were accurate.` };
  },
};

const responsesAreNotPremature: Property<State> = {
  id: "told-when-it-is",
  description:
    "A client that checks after the response finds the seats from its completed sagas, and none from a compensated saga.",
  judge({ history }) {
    const [first] = findSeatMismatches(history);
    if (first === undefined) return { verdict: "holds", message: "Every client's seats matched its responses." };
    const { index, due, found } = first;
    const violation = createViolation(
      "seats-missing",
      "Client c{client} was told it had {due} seats but found {found}.",
      { client: history[index]!.client + 1, due, found },
    );
    return { verdict: "violated", ...violation, operations: [index] };
  },
};

const partialBookings: SystemMetric<State> = {
  label: "partially completed bookings",
  count: ({ history, nodes: [, ...services] }) =>
    history.filter(({ client, f }, index) => {
      const id = `c${client + 1}/${index}`;
      const doneCount = services.filter(({ state }) => state.service.effects.get(id)?.outcome === "done").length;
      return f === "book" && doneCount > 0 && doneCount < services.length;
    }),
};

const seatMismatches: SystemMetric<State> = {
  label: "clients whose seats don't match their bookings",
  count: ({ history }) => findSeatMismatches(history).map(({ index }) => history[index]!),
};

const seatDiscrepancy: SystemMetric<State> = {
  label: "seats that are neither free nor booked, or both",
  count({ nodes }) {
    const names = nodes.map(({ name }) => name);
    return nodes.reduce((sum, { name, state: { config, service } }) => {
      const effects = [...service.effects.values()].filter(({ outcome }) => outcome === "done");
      const booked = effects.reduce((total, { seats }) => total + seats, 0);
      return sum + Math.abs(countSeats(config, name, names) - service.left - booked);
    }, 0);
  },
};

const metrics = {
  halfBookings: partialBookings,
  surprises: seatMismatches,
  wrongSeats: seatDiscrepancy,
  locked: createOpenWorkTimeMetric<State>(
    "time with seats held by unfinished bookings",
    ({ sagas }) => sagas,
    ({ sagas }, id) => sagas.get(id)?.result === null,
  ),
};

const defaultConfig: SagaConfig = { seats: 8, resend: milliseconds(40), patience: 2 };

/** Clients that book seats and occasionally check their bookings. */
function createWorkload(size: WorkloadSize): Workload<BookRequest | LookRequest, BookReply | LookReply> {
  return {
    clients: size.clients,
    timeout: milliseconds(300),
    next(_client, k, draws) {
      if (k >= size.operations) return undefined;
      if (k > 0 && draws.below(3, 2) === 0) {
        const node = 1 + draws.below(size.nodes - 1, 3);
        return { f: "look", input: null, body: { type: "look" }, node, think: draws.below(milliseconds(10), 0) };
      }
      // One booking in four is too large for the last service, but fits the earlier ones.
      const seats = draws.below(4, 1) === 0 ? defaultConfig.seats + 1 : 1;
      return {
        f: "book",
        input: seats,
        body: { type: "book", seats },
        node: 0,
        think: draws.below(milliseconds(150), 0),
      };
    },
    complete: (_invocation, reply) => ({ outcome: "ok", output: reply.type === "seats" ? reply.seats : reply.result }),
    serves: (_invocation, reply) => reply.type === "seats" || reply.result === "completed" || reply.soldOut,
  };
}

export const correctSystem: CorrectSystem<State, SagaRequest, BookReply | LookReply, SagaConfig> = {
  id: "saga",
  title: "Saga",
  description:
    "A booking runs step by step across several services. If a step is rejected or times out, the completed steps are compensated in reverse order.",
  leavesOut:
    "Isolation: as the paper notes, others can see steps that are later compensated. Compensations never fail, and all nodes must be up for a saga to finish.",
  source: "Garcia-Molina and Salem, Sagas, ACM SIGMOD 1987",
  node: saga,
  config: defaultConfig,
  nodes: { default: 4, min: 3, max: 7, fewest: 2 },
  clients: 3,
  operations: 8,
  workload: createWorkload,
  survives: allExceptDiskLoss,
  limits: { down: 7 },
  properties: [
    withFormerLabels(asTheProtocolSays("nothing-forgotten", "told-at-once", "gives-up-in-time"), sagaLabels),
    inOrder,
    allOrNothing,
    seatsAddUp,
    rejectedWithReason,
    responsesAreAccurate,
    responsesAreNotPremature,
  ],
  recovers: {
    within: seconds(2),
    settled: (core) => core.every(({ state }) => listUnfinishedSagas(state).length === 0),
  },
  prompt: { answers: milliseconds(60), settles: milliseconds(5) },
  settings: {
    resend: {
      label: "resend timeout",
      unit: "ms",
      min: 1,
      max: 5000,
      help: "Unacknowledged messages are resent after this long.",
    },
  },
  measures: { metrics },
  sometimes: [
    "a saga was taken up again after a crash",
    "a saga gave up on a step that might have been done",
    "a step came again",
    "a step came after its compensation",
    "a compensation came before its step",
  ],
};
