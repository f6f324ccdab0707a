import { exercise, finish, isNewer, majority } from "fieldbook/exercises";

// A read has queried all servers. These two handlers do the rest.
export const register = exercise("new-then-old", {
  // A server responds with its value and version.
  queried(state, { body }, id, ctx) {
    const read = state.coordinations.get(id);
    if (read?.phase !== "query") return;
    if (isNewer(body.version, read.version)) {
      read.version = body.version;
      read.value = body.value;
    }
    read.answers += 1;
    if (read.answers < majority(ctx)) return;
    const { version, value } = read;
    for (const node of ctx.nodes) {
      ctx.call(node, { type: "store", version, value }, "stored", id);
    }
    finish(state, id, ctx);
  },

  // A server acknowledges your "store" request.
  stored(state, { body }, id, ctx) {},
});
