import { exercise } from "fieldbook/exercises";

export const cache = exercise("single-flight", {
  miss(state, request, ctx) {
    const all = state.waiting.get("all") ?? [];
    if (!all.some(({ key }) => key === request.key)) ctx.query(request);
    state.waiting.set("all", [...all, request]);
  },
  loaded(state, { request, page }, ctx) {
    const all = state.waiting.get("all") ?? [];
    const same = all.filter(({ key }) => key === request.key);
    const done = page === undefined ? [request] : same;
    state.waiting.set(
      "all",
      all.filter((other) => !done.includes(other)),
    );
    if (page === undefined) {
      ctx.fail(request);
      if (same[1] !== undefined) ctx.query(same[1]);
    } else {
      for (const waiter of same) ctx.respond(waiter, page);
    }
  },
});
