import { exercise } from "fieldbook/exercises";

export const limiter = exercise("token-bucket", {
  allow(state, { client, now }) {
    const { tokens = 200, refilledAt = now } = state.clients.get(client) ?? {};
    const earned = (Math.floor(now / 1_000) - Math.floor(refilledAt / 1_000)) * 10;
    const available = Math.min(200, tokens + earned);
    const isAllowed = available >= 1;
    const left = isAllowed ? available - 1 : available;
    state.clients.set(client, { tokens: left, refilledAt: now });
    return isAllowed;
  },
});
