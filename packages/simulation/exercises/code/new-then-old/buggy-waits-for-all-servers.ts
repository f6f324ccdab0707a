import { exercise, finish, isNewer, majority } from "fieldbook/exercises";

// A read has queried all servers. These two handlers do the rest.
export const register = exercise("new-then-old", {
  // A server responds with its value and version.
  queried(state, { body }, id, ctx) {
    const read = state.coordinations.get(id);
    if (read?.phase !== "query") return;
    if (isNewer(body.version, read.version)) Object.assign(read, { version: body.version, value: body.value });
    read.answers += 1;
    if (read.answers === ctx.nodes.length) finish(state, id, ctx);
  },

  // A server acknowledges your "store" request.
  stored(state, { body }, id, ctx) {},
});
