import { exercise } from "fieldbook/exercises";

// `state.account` is on disk. The client retries if it gets no response.
export const payments = exercise("pay-once", {
  pay(state, message, ctx) {
    const { src, body } = message;
    const { account } = state;
    const requestKey = `${src} ${body.msg_id}`;
    if (account[requestKey] !== undefined) return;
    const receipt = account.receipts + 1;
    state.account = { ...account, balance: account.balance + body.amount, receipts: receipt, [requestKey]: true };
    ctx.reply(message, { type: "pay_ok", receipt });
  },
});
