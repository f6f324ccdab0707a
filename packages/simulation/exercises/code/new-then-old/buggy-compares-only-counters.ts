import { exercise, finish, majority } from "fieldbook/exercises";

// A read has queried all servers. These two handlers do the rest.
export const register = exercise("new-then-old", {
  // A server responds with its value and version.
  queried(state, { body }, id, ctx) {
    const read = state.coordinations.get(id);
    if (read?.phase !== "query") return;
    if (body.version.counter > read.version.counter) {
      read.version = body.version;
      read.value = body.value;
    }
    read.answers += 1;
    if (read.answers < majority(ctx)) return;
    read.phase = "store";
    read.answers = 0;
    const { version, value } = read;
    for (const node of ctx.nodes) {
      ctx.call(node, { type: "store", version, value }, "stored", id);
    }
  },

  // A server acknowledges your "store" request.
  stored(state, { body }, id, ctx) {
    const read = state.coordinations.get(id);
    if (read?.phase !== "store") return;
    read.answers += 1;
    if (read.answers === majority(ctx)) finish(state, id, ctx);
  },
});
