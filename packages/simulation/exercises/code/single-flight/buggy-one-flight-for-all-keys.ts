import { exercise } from "fieldbook/exercises";

export const cache = exercise("single-flight", {
  miss(state, request, ctx) {
    const waiters = state.waiting.get("all");
    if (waiters === undefined) {
      state.waiting.set("all", [request]);
      ctx.query(request);
    } else {
      waiters.push(request);
    }
  },
  loaded(state, { request, page }, ctx) {
    const waiters = state.waiting.get("all") ?? [];
    state.waiting.delete("all");
    for (const waiter of waiters) {
      if (page === undefined) ctx.fail(waiter);
      else ctx.respond(waiter, page);
    }
  },
});
