/** A shop (n1) that retries one payment, a payment service (n2), and another company's card provider (n3). */
import { milliseconds } from "@fieldbook/kernel";
import { defineNode, defineSystem } from "@fieldbook/lab";
import type { Body } from "@fieldbook/lab";
import { oneCall } from "./one-call.ts";

export const retryAfter = milliseconds(300);
const paymentId = 5012;

type Request = Body &
  (
    | { readonly type: "buy" }
    | { readonly type: "pay" }
    | { readonly type: "charge"; readonly id: number | null }
    | { readonly type: "charged" }
    | { readonly type: "paid" }
  );

interface Config {
  /** What the service commits before it calls the provider. */
  readonly commitsFirst: "nothing" | "key" | "intent";
}

export interface PaymentState {
  readonly config: Config;
  /** Whether the shop has been told that the payment went through. */
  isPaid: boolean;
  /** The service's row for the shop's key. */
  record: "none" | "pending" | "done";
  /** Whether the service has a call to the provider open. A crash closes it. */
  isCalling: boolean;
  /** The provider's charges, as the ID that each came with. */
  charges: (number | null)[];
}

const node = defineNode<PaymentState, Request, Body, Config>({
  name: "card-payment",
  durable: ["record", "charges"],
  init: (config) => ({ config, isPaid: false, record: "none", isCalling: false, charges: [] }),
  on: {
    buy: (_state, _message, ctx) => void ctx.timer("send", 0),
    pay(state, _message, ctx) {
      const { commitsFirst } = state.config;
      // Only a call with an ID is safe to repeat while it's still open.
      if (state.isCalling && commitsFirst !== "intent") return;
      if (state.record === "done") return ctx.send("n1", { type: "paid" });
      if (commitsFirst !== "nothing") state.record = commitsFirst === "key" ? "done" : "pending";
      state.isCalling = true;
      ctx.send("n3", { type: "charge", id: commitsFirst === "intent" ? paymentId : null });
    },
    charge(state, { body: { id } }, ctx) {
      if (id === null || !state.charges.includes(id)) state.charges = [...state.charges, id];
      ctx.send("n2", { type: "charged" });
    },
    charged(state, _message, ctx) {
      if (!state.isCalling) return;
      state.isCalling = false;
      state.record = "done";
      ctx.send("n1", { type: "paid" });
    },
    paid(state) {
      state.isPaid = true;
    },
  },
  timers: {
    send(state, _data, ctx) {
      if (state.isPaid) return;
      ctx.send("n2", { type: "pay" });
      ctx.timer("send", retryAfter);
    },
  },
});

export const cardPayment = defineSystem<PaymentState, Request, Body, Config>({
  ...oneCall("buy"),
  id: "card-payment",
  title: "A payment at another company",
  description: "A service commits its intent, calls the provider with an ID, and then commits the result.",
  leavesOut: "Declined cards, expiring keys, and the job that resumes abandoned payments.",
  source: "Leach (2017), Implementing Stripe-like Idempotency Keys in Postgres",
  node,
  config: { commitsFirst: "intent" },
  survives: ["loss", "delay", "reordering", "crash"],
  properties: [
    {
      id: "charged-once",
      description: "The card is charged at most once, and before the shop is told that it was.",
      watch:
        () =>
        (_node, [shop, , provider]) => {
          const { length } = provider!.state.charges;
          if (length > 1) return `The card was charged ${length} times.`;
          return length === 0 && shop!.state.isPaid ? "The shop was told “Paid” without a charge." : undefined;
        },
    },
  ],
  mutants: [],
});
