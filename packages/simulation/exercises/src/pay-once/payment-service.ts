/** One payment server, and clients that retry when they get no response. */
import { createViolation, defineNode, defineSystem } from "@fieldbook/engine";
import type { Body, Property, Workload } from "@fieldbook/engine";
import { paymentWording } from "@fieldbook/engine/former-wordings";
import { milliseconds } from "@fieldbook/kernel";
import type { Lesson } from "@fieldbook/lab";

type Pay = Body & { readonly type: "pay"; readonly amount: number };
type Paid = Body & { readonly type: "pay_ok"; readonly receipt: number };

export interface PaymentState {
  readonly config: object;
  /** On disk, and written atomically. */
  account: { readonly balance: number; readonly receipts: number; readonly [field: string]: unknown };
  [field: string]: unknown;
}

const service = defineNode<PaymentState, Pay, Paid, object>({
  name: "payment-service",
  durable: ["account"],
  init: (config) => ({ config, account: { balance: 0, receipts: 0, answers: new Map<string, number>() } }),
  on: {
    pay(state, message, ctx) {
      const { account } = state;
      const responses = account["answers"] as ReadonlyMap<string, number>;
      const request = `${message.src} ${message.body.msg_id}`;
      const receipt = responses.get(request) ?? account.receipts + 1;
      if (!responses.has(request)) {
        const balance = account.balance + message.body.amount;
        state.account = { balance, receipts: receipt, answers: new Map([...responses, [request, receipt]]) };
      }
      ctx.reply(message, { type: "pay_ok", receipt });
    },
  },
  view: ({ account }) => `${account.balance} paid`,
  describe: (body) => (body.type === "pay" ? `pay ${body.amount}` : `receipt ${body.receipt}`),
});

/** The balance equals the sum of the distinct requests, no matter how many times each one arrives. */
const chargedOnce: Property<PaymentState> = {
  id: "paid-once",
  description: "Every payment is counted once.",
  formerWording: paymentWording,
  watch() {
    const amounts = new Map<string, number>();
    return ({ state }, _nodes, _time, message) => {
      if (message?.body.type === "pay") {
        const { amount, msg_id: id } = message.body as Pay;
        amounts.set(`${message.src} ${id}`, amount);
      }
      const expected = [...amounts.values()].reduce((sum, amount) => sum + amount, 0);
      const { balance } = state.account;
      if (balance === expected) return undefined;
      if (state["lostPower"] === true) {
        return createViolation(
          "torn-write",
          "The service lost power between two writes. Clients have paid {paid}, and {balance} is on the account.",
          { paid: expected, balance },
        );
      }
      return createViolation("wrong-balance", "Clients have paid {paid}, and {balance} is on the account.", {
        paid: expected,
        balance,
      });
    };
  },
};

const sameResponse: Property<PaymentState> = {
  id: "same-answer-again",
  description: "A duplicate request gets the original receipt, and no two payments share one.",
  formerWording: paymentWording,
  watch() {
    const receipts = new Map<string, string>();
    return (_node, _nodes, _time, message, event) => {
      for (const { dest, body } of event?.sent ?? []) {
        if (message === undefined || body.type !== "pay_ok") continue;
        const request = `${dest} ${message.body.msg_id}`;
        const receipt = String((body as Paid).receipt);
        const conflict = [...receipts].find(
          ([otherRequest, otherReceipt]) => (otherRequest === request) !== (otherReceipt === receipt),
        );
        if (conflict !== undefined) {
          const [otherRequest, otherReceipt] = conflict;
          return otherRequest === request
            ? createViolation(
                "receipt-changed",
                "{client} gets receipt {receipt} for a payment that had receipt {original}.",
                { client: dest, receipt, original: otherReceipt },
              )
            : createViolation("receipt-reused", "{client} gets receipt {receipt}, which another payment has.", {
                client: dest,
                receipt,
              });
        }
        receipts.set(request, receipt);
      }
      return undefined;
    };
  },
};

const createWorkload = (size: { readonly clients: number; readonly operations: number }): Workload<Pay, Paid> => ({
  clients: size.clients,
  timeout: milliseconds(60),
  retry: { attempts: 5, wait: milliseconds(10) },
  next(_client, k, draws) {
    if (k >= size.operations) return undefined;
    // Many payments have the same amount, so the amount can't identify a request.
    const amount = 5 * (1 + draws.below(2, 0));
    const think = draws.below(milliseconds(60), 1);
    return { f: "pay", input: amount, body: { type: "pay", amount }, node: 0, think };
  },
  complete: (_invocation, { type, receipt }) =>
    type === "pay_ok" ? { outcome: "ok", output: receipt } : { outcome: "open", output: undefined },
});

export const paymentSystem = defineSystem<PaymentState, Pay, Paid, object>({
  id: "payment-service",
  title: "A payment service",
  description: "One server takes payments. Clients retry if they get no response.",
  leavesOut: "There's only one server, so nobody can pay while it's down.",
  source: "the chapter on timeouts, retries, and idempotency",
  node: service,
  config: {},
  nodes: { default: 1, min: 1, max: 1 },
  clients: 3,
  operations: 6,
  workload: createWorkload,
  survives: ["crash", "loss", "delay", "duplication", "reordering"],
  limits: { down: 1 },
  properties: [chargedOnce, sameResponse],
  recovers: { within: milliseconds(3_000) },
  prompt: { answers: milliseconds(20) },
  mutants: [],
});

export const paymentLesson: Lesson = {
  system: "payment-service",
  intro: "Clients pay, and retry if they get no response.",
  scene: { nodes: 1, calls: [], from: 0, until: 1 },
  steps: [],
  mistakes: [],
  looks: () => ({
    node: (state) => ({ description: "balance", items: [{ text: String((state as PaymentState).account.balance) }] }),
    message: () => undefined,
    call: ({ input, outcome, output }) => ({
      asks: `pays ${String(input)}`,
      told: outcome === "ok" ? `ends up with receipt ${String(output)}` : "no response",
      marks: [String(input), outcome === "ok" ? "✓" : ""],
    }),
  }),
};
