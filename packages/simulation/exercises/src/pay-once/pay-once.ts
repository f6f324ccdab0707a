import { call, copied, crash, cutOneWay, scene } from "@fieldbook/engine";
import { pluralize } from "@fieldbook/kernel/internal";
import { findSentMessage, createLivenessClue, createSafetyClue } from "../clues.ts";
import type { CallContext, InspectorFactory } from "../clues.ts";
import { asMessageHandlers } from "../exercise.ts";
import type { Exercise } from "../exercise.ts";
import type { ExerciseContext, Received } from "../exercise-context.ts";
import { withPerClientIds } from "./per-client-ids.ts";
import { withPowerFailure } from "./power-failure.ts";
import { paymentLesson, paymentSystem } from "./payment-service.ts";
import type { PaymentState } from "./payment-service.ts";
import type { Blame } from "../blame.ts";
import { blameChange } from "../blame.ts";

export interface PayOnceCode {
  pay(
    state: PaymentState,
    message: Received<{ readonly amount: number; readonly msg_id: number }>,
    ctx: ExerciseContext,
  ): void;
}

const builtInFields = new Set(["account", "balance", "receipts"]);

const twoPayments = [call(5, "c1 pay"), call(30, "c2 pay")];

/** Blames the search for the request in the reader's own data, or the charge if there was no search. */
const blameLookup: Blame = (accesses) => {
  const effect = accesses.find(({ kind }) => kind !== "read");
  const lookups = accesses
    .slice(0, effect && accesses.indexOf(effect))
    .filter(({ path }) => path[0] === "state" && !builtInFields.has(path.at(-1)!));
  // In `seen = account.seen` followed by `seen.has(key)`, the second line is the lookup.
  const [first] = lookups;
  return lookups.find(({ path }) => path.slice(0, -1).join() === first!.path.join()) ?? first ?? effect;
};

const tornWrite = "Your code saved it in two writes, and the power failed before the second.";

const isTorn = ({ changes }: CallContext): boolean => changes.filter((path) => path === "state.account").length > 1;

const diagnose: InspectorFactory<PayOnceCode> = () => {
  const payments = new Map<string, { readonly index: number; readonly call: CallContext; receipt: unknown }>();
  return (invocation) => {
    const [before, { src, body }] = invocation.before;
    const charged = invocation.after[0].account.balance - before.account.balance;
    const reply = findSentMessage(invocation, "pay_ok");
    const receipt = reply?.["receipt"];
    const payment = `Customer ${src.slice(1)}'s payment of ${body.amount}`;
    const original = payments.get(`${src} ${body.msg_id}`);
    if (original === undefined) {
      const isIdTaken = [...payments.keys()].some((key) => key.endsWith(` ${body.msg_id}`));
      const isReceiptTaken = [...payments.values()].some((other) => other.receipt === receipt);
      payments.set(`${src} ${body.msg_id}`, { index: payments.size, call: invocation, receipt });
      if (charged !== body.amount) {
        const note = isIdTaken ? " Another customer had already used the same msg_id." : "";
        return createSafetyClue(`${payment} was new, but your code added ${charged} to the balance.${note}`, {
          blame: charged === 0 ? blameLookup : blameChange(),
        });
      }
      if (reply === undefined) return createLivenessClue(`${payment} was charged, but your code didn't respond to it.`);
      if (receipt === undefined) return createSafetyClue(`${payment} was acknowledged without a receipt.`);
      if (isTorn(invocation) && before["lostPower"] !== true)
        return createSafetyClue(`${payment} was new. ${tornWrite}`, { blame: blameChange("account"), isWeak: true });
      return isReceiptTaken
        ? createSafetyClue(`${payment} was new, but your code reused an earlier receipt for it.`)
        : undefined;
    }
    const paymentsSince = payments.size - original.index - 1;
    const delay = `${Math.round((invocation.time - original.call.time) / 1_000).toLocaleString("en")} ms`;
    const gap = paymentsSince === 0 ? delay : `${delay} and ${pluralize(paymentsSince, "other payment")}`;
    const description = `${payment} arrived again ${gap} later${invocation.crashedSince(original.call.time) ? ", after a restart" : ""}.`;
    const origin = {
      call: original.call,
      title: "The original payment",
      message: `${payment} arrives and is charged.`,
    };
    if (charged !== 0 && original.index === 0 && isTorn(original.call))
      return createSafetyClue(`${description} ${tornWrite}`, {
        origin,
        culprit: original.call,
        blame: blameChange("account"),
      });
    if (charged !== 0)
      return createSafetyClue(`${description} Your code didn't recognize the duplicate and charged it a second time.`, {
        origin,
        blame: blameLookup,
      });
    if (reply === undefined)
      return createLivenessClue(`${description} Your code ignored the retry instead of resending the receipt.`, {
        origin,
      });
    original.receipt ??= receipt;
    return receipt === original.receipt
      ? undefined
      : createSafetyClue(`${description} Your code didn't resend the original receipt.`, { origin });
  };
};

/** Higher than any plausible limit on the number of stored keys. */
const laterPaymentCount = 1_100;

export const payOnce: Exercise = {
  id: "pay-once",
  system: paymentSystem.id,
  customProtocol: { system: paymentSystem, lesson: paymentLesson },
  chapter: "robust/timeouts-retries-idempotency",
  title: "Pay once",
  minutes: 20,
  question:
    "A customer pays, and the response is lost. The client retries, and the customer is charged twice. Change the service so that every payment is counted once and a duplicate request gets the original receipt, even if it arrives much later.",
  headlines: {
    unanswered: "a customer keeps retrying the same payment and never gets a receipt.",
    "torn-write":
      "the service loses power after the first of two writes to state.account. Customers have paid {paid}, and the account has {balance}.",
    "wrong-balance": "customers have paid {paid}, and the account has {balance}.",
    "receipt-changed": ({ receipt, original }) =>
      [receipt, original].includes("undefined")
        ? "a customer gets a response without a receipt."
        : "a customer retries a payment and gets receipt {receipt}, but the first response had receipt {original}.",
    "receipt-reused": ({ receipt }) =>
      receipt === "undefined"
        ? "a customer gets a response without a receipt."
        : "a customer gets receipt {receipt}, which belongs to another payment.",
  },
  solved: "Every payment is counted once and has one receipt.",
  hints: [
    "The same request can arrive twice, so the service has to recognize it. Two payments can have the same amount, but `src` and `body.msg_id` together identify a request.",
    "If a duplicate gets no response, the client retries forever. Store the receipt too, and send it again.",
    "Only `state.account` survives a restart, so store your keys there. Write the payment and its receipt in a single assignment, because the power can fail between two writes.",
  ],
  explanation:
    "This is an idempotency key. In a database, the key and the payment belong in the same transaction. The handbook’s solution keeps every key. A real service expires keys by age, such as after a few days, and never by count.",
  uses: [
    {
      name: "state.account",
      description:
        "`balance` and `receipts`, on disk, along with anything you add. Replace the whole object to update it. Keep your data here, because a global variable would carry over between test runs",
    },
    {
      name: "src, body.msg_id",
      description:
        "the sender and the request ID, which stay the same on a retry. Each customer has a separate ID sequence, so two customers can use the same ID",
    },
    { name: "body.amount", description: "the payment amount" },
    { name: 'ctx.reply(message, { type: "pay_ok", receipt })', description: "responds to the customer" },
  ],
  handlers: ["pay"],
  responseTypes: ["pay_ok"],
  helpers: {},
  diagnose,
  install: (base, readerHandlers) => asMessageHandlers(base, withPowerFailure(withPerClientIds(readerHandlers))),
  testCases: [
    {
      title: "The response is lost",
      scene: scene(
        { nodes: 1, calm: true, answersAll: true, shown: [0, 400] },
        ...twoPayments,
        cutOneWay([8, 40], "n1 > c1"),
      ),
    },
    {
      title: "The service restarts before the retry",
      scene: scene(
        { nodes: 1, calm: true, shown: [0, 400] },
        ...twoPayments,
        cutOneWay([8, 40], "n1 > c1"),
        crash([42, 50], "n1"),
      ),
    },
    {
      title: "An idempotency key is evicted before a late duplicate arrives",
      scene: scene(
        { nodes: 1, calm: true, shown: [0, 60_100] },
        ...Array.from({ length: 1 + laterPaymentCount }, (_, index) => call(5 + 50 * index, "c1 pay")),
        copied([0, 10], "c1 > n1", 60_000),
      ),
    },
  ],
};
