import { exercise } from "fieldbook/exercises";

// The lock holder reads the payment count, adds one, and writes it back.
// `token` is its fencing token. Each new lease has a higher one.
export const storage = exercise("late-write", {
  get(state, message, ctx) {
    ctx.reply(message, { type: "get_ok", value: state.stored.value });
  },

  put(state, message, ctx) {
    const { value, token } = message.body;
    state.stored = { ...state.stored, value, writtenBy: token };
    ctx.reply(message, { type: "put_ok" });
  },
});
