import { askAbout, exercise, lockRow, rowOf } from "fieldbook/exercises";

export const shifts = exercise("one-shift", {
  // A transaction that started at `start` reads a value.
  get(state, message, ctx) {
    const { key, start } = message.body;
    const { versions, lock } = rowOf(state, key);
    if (lock !== null && lock.start <= start) return askAbout(state, key, ctx);
    const version = versions.findLast(({ commit }) => commit <= start);
    ctx.reply(message, { type: "get_ok", key, value: version?.value ?? 0 });
  },

  // A transaction is writing a value. It commits once all of its keys are locked.
  prewrite(state, message, ctx) {
    const { key, start } = message.body;
    const { versions, lock, rolledBack } = rowOf(state, key);
    if (lock !== null) return askAbout(state, key, ctx);
    const hasNewerCommit = versions.some(({ commit }) => commit > start);
    if (hasNewerCommit || rolledBack.includes(start)) return ctx.reply(message, { type: "conflict", key });
    lockRow(state, message, ctx);
    ctx.reply(message, { type: "prewrite_ok", key });
  },
});
