import { exercise } from "fieldbook/exercises";

// `state.account` is on disk. The client retries if it gets no response.
export const payments = exercise("pay-once", {
  pay(state, message, ctx) {
    const { src, body } = message;
    const { account } = state;
    const last = account[src] as { id: number; receipt: number } | undefined;
    if (last?.id === body.msg_id) return ctx.reply(message, { type: "pay_ok", receipt: last.receipt });
    const receipt = account.receipts + 1;
    state.account = {
      ...account,
      balance: account.balance + body.amount,
      receipts: receipt,
      [src]: { id: body.msg_id, receipt },
    };
    ctx.reply(message, { type: "pay_ok", receipt });
  },
});
