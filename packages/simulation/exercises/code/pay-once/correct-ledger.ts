import { exercise } from "fieldbook/exercises";

// `state.account` is on disk. The client retries if it gets no response.
export const payments = exercise("pay-once", {
  pay(state, message, ctx) {
    const { src, body } = message;
    const { account } = state;
    const requestKey = `${src} ${body.msg_id}`;
    const keys = (account.keys ?? []) as [string, number][];
    const existing = keys.find(([key]) => key === requestKey);
    if (existing !== undefined) return ctx.reply(message, { type: "pay_ok", receipt: existing[1] });
    const receipt = account.receipts + 1;
    state.account = {
      balance: account.balance + body.amount,
      receipts: receipt,
      keys: [...keys, [requestKey, receipt]],
    };
    ctx.reply(message, { type: "pay_ok", receipt });
  },
});
