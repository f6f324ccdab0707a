import { milliseconds } from "@fieldbook/kernel";
import { sagaSystem } from "@fieldbook/lab";
import type { SagaRequest, SagaState } from "@fieldbook/lab/internal";
import type { Cast, Cell, Rules, Tone } from "../puzzle.ts";

const read = ({ sagas, service, config }: SagaState) => ({
  order: [...sagas.values()][0],
  kettles: config.seats - service.left,
  record: [...service.effects.values()][0]?.outcome,
});

const kettle = (tone: Tone): Cell => ({ text: "kettle", icon: "kettle", tone });
const results = { completed: "“It’s on its way.”", compensated: "“It’s canceled.”" };
const labels: Readonly<Record<string, string>> = {
  step: "One kettle, order #41",
  "step-done": "Done",
  compensate: "Cancel #41",
  compensated: "Canceled",
};

/** A saga with one step is a client that retries and a server that stores idempotency keys. */
const cast: Cast<SagaState, SagaRequest, ReturnType<typeof read>> = {
  system: sagaSystem.with({ config: { resend: milliseconds(100), patience: 100 } }),
  nodes: 2,
  lanes: { n1: "Shop", n2: "Order server" },
  horizon: milliseconds(101),
  read,
  panel({ order, kettles, record }, { node, mutant }) {
    if (node === "n1") {
      const fields = { Ordered: [kettle("ok")] };
      if (order?.result) return { status: results[order.result], tone: "ok", fields };
      return { status: order?.direction === "backward" ? "Canceling…" : "Has heard nothing", tone: "retry", fields };
    }
    const shipping = Array.from({ length: kettles }, (_, index) => kettle(index === 0 ? "ok" : "bad"));
    const ids: Cell[] = record ? [{ text: record === "done" ? "#41" : "#41 canceled", tone: "ok" }] : [];
    return {
      status: ["No orders", "One order"][kettles] ?? `${kettles} orders`,
      fields: { Shipping: shipping, ...(mutant !== "step-done-twice" && { "IDs seen": ids }) },
    };
  },
  note({ before, after, body, timer, isFixed }) {
    if (after.kettles > before.kettles) return after.kettles > 1 ? ["ships another", "bad"] : ["ships a kettle", "ok"];
    if (after.kettles < before.kettles) return ["recalls the kettle"];
    if (body?.type === "step")
      return [after.record === "done" ? "has seen #41 before" : "knows #41 is canceled", isFixed ? "fix" : "plain"];
    if (body?.type === "compensate") return [after.record ? "records the cancellation" : "has nothing to cancel"];
    if (after.order?.result && !before.order?.result) return ["tells the customer", "ok"];
    if (timer === undefined) return body && ["ignores it", "gone"];
    return [`times out and ${after.order?.direction === before.order?.direction ? "retries" : "cancels"}`, "retry"];
  },
  label: ({ type }, mutant) => (type === "step" && mutant === "step-done-twice" ? "One kettle, please" : labels[type]),
  holds: () => true,
};

const shared = {
  cast,
  calls: [{ f: "book", input: 1, node: 0, body: { type: "book", seats: 1 } }],
  faults: ["pause.n2", "crash.n2"],
  canRestart: true,
};

export const twoKettles: Rules = {
  ...shared,
  property: "seats-add-up",
  broken: { mutant: "step-done-twice" },
  solution: ["deliver.n1.n2.step.1", "drop.n2.n1.step-done.1", "wait", "deliver.n1.n2.step.2"],
};

export const canceledKettle: Rules = {
  ...shared,
  property: "all-or-nothing",
  broken: { mutant: "late-step-is-done", config: { patience: 1 } },
  fixed: { config: { patience: 1 } },
  solution: ["wait", "deliver.n1.n2.compensate.1", "deliver.n2.n1.compensated.1", "deliver.n1.n2.step.1"],
};
