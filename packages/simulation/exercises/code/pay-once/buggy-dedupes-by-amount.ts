import { exercise } from "fieldbook/exercises";

// `state.account` is on disk. The client retries if it gets no response.
export const payments = exercise("pay-once", {
  pay(state, message, ctx) {
    const { src, body } = message;
    const { account } = state;
    if (account["last"] === body.amount) {
      ctx.reply(message, { type: "pay_ok", receipt: account.receipts });
      return;
    }
    const receipt = account.receipts + 1;
    state.account = { ...account, balance: account.balance + body.amount, receipts: receipt, last: body.amount };
    ctx.reply(message, { type: "pay_ok", receipt });
  },
});
