import { exercise } from "fieldbook/exercises";

// Called for each request. `now` is in ms. Return true to admit it.
export const limiter = exercise("token-bucket", {
  allow(state, { client, now }) {
    const current = Math.floor(now / 20_000);
    const { window = current, count = 0 } = state.clients.get(client) ?? {};
    const used = window === current ? count : 0;
    if (used >= 200) return false;
    state.clients.set(client, { window: current, count: used + 1 });
    return true;
  },
});
