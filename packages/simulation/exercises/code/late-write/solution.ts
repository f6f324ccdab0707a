import { exercise } from "fieldbook/exercises";

// The lock holder reads the payment count, adds one, and writes it back.
// `token` is its fencing token. Each new lease has a higher one.
export const storage = exercise("late-write", {
  get(state, message, ctx) {
    const { token } = message.body;
    const { stored } = state;
    if (token < stored.highest) return ctx.reply(message, { type: "refused" });
    state.stored = { ...stored, highest: token };
    ctx.reply(message, { type: "get_ok", value: stored.value });
  },

  put(state, message, ctx) {
    const { value, token } = message.body;
    const { stored } = state;
    if (token === stored.writtenBy) return ctx.reply(message, { type: "put_ok" });
    if (token < stored.highest) return ctx.reply(message, { type: "refused" });
    state.stored = { value, writtenBy: token, highest: token };
    ctx.reply(message, { type: "put_ok" });
  },
});
