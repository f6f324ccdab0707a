import { exercise } from "fieldbook/exercises";

// A rejected request keeps its refill without advancing the timestamp.
export const limiter = exercise("token-bucket", {
  allow(state, { client, now }) {
    const { tokens = 200, at = now } = state.clients.get(client) ?? {};
    const available = Math.min(200, tokens + (now - at) / 100);
    state.clients.set(client, available < 1 ? { tokens: available, at } : { tokens: available - 1, at: now });
    return available >= 1;
  },
});
