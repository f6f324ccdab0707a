import { exercise } from "fieldbook/exercises";

export const limiter = exercise("token-bucket", {
  allow(state, { client, now }) {
    const due = Math.max(now, state.clients.get(client)?.["due"] ?? 0) + 100;
    if (due - now > 20_000) return false;
    state.clients.set(client, { due });
    return true;
  },
});
