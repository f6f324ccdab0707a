import { exercise } from "fieldbook/exercises";

// `miss` gets each request that isn't cached. `loaded` gets each query's result.
export const cache = exercise("single-flight", {
  miss(state, request, ctx) {
    ctx.query(request);
  },
  loaded(state, { request, page }, ctx) {
    if (page === undefined) ctx.fail(request);
    else ctx.respond(request, page);
  },
});
