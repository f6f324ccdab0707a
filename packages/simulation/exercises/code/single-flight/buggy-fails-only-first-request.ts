import { exercise } from "fieldbook/exercises";

export const cache = exercise("single-flight", {
  miss(state, request, ctx) {
    const waiters = state.waiting.get(request.key);
    if (waiters === undefined) {
      state.waiting.set(request.key, [request]);
      ctx.query(request);
    } else {
      waiters.push(request);
    }
  },
  loaded(state, { request, page }, ctx) {
    const waiters = state.waiting.get(request.key) ?? [];
    state.waiting.delete(request.key);
    if (page === undefined) return ctx.fail(request);
    for (const waiter of waiters) {
      ctx.respond(waiter, page);
    }
  },
});
