import { exercise } from "fieldbook/exercises";

// Called for each request. `now` is in ms. Return true to admit it.
export const limiter = exercise("token-bucket", {
  allow(state, { client, now }) {
    const { tokens = 200, refilledAt = now } = state.clients.get(client) ?? {};
    const earned = ((now - refilledAt) / 1_000) * 10;
    const available = Math.min(200, tokens + earned);
    const isAllowed = available >= 1;
    const left = isAllowed ? available - 1 : available;
    state.clients.set(client, { tokens: left, refilledAt: now });
    return isAllowed;
  },
});
