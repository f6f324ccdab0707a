import { exercise } from "fieldbook/exercises";

// `state.account` is on disk. The client retries if it gets no response.
export const payments = exercise("pay-once", {
  pay(state, message, ctx) {
    const { src, body } = message;
    const { account } = state;
    const requestKey = `${src} ${body.msg_id}`;
    const existing = account[requestKey] as { receipt: number; at: number } | undefined;
    if (existing !== undefined && ctx.monotonic() - existing.at < 1_000_000)
      return ctx.reply(message, { type: "pay_ok", receipt: existing.receipt });
    const receipt = account.receipts + 1;
    state.account = {
      ...account,
      balance: account.balance + body.amount,
      receipts: receipt,
      [requestKey]: { receipt, at: ctx.monotonic() },
    };
    ctx.reply(message, { type: "pay_ok", receipt });
  },
});
