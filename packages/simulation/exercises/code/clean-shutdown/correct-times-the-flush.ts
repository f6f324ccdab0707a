import { exercise } from "fieldbook/exercises";

export const deployment = exercise("clean-shutdown", {
  shutdown(state, server) {
    server.failReadiness();
    if (server.elapsed < 10_000) return;
    server.closePort();
    if (server.inFlight > 0 && server.elapsed < 28_000) return;
    if (state["exitAt"] === undefined) server.flush();
    state["exitAt"] ??= server.elapsed + 1_000;
    if (state["exitAt"] === server.elapsed) server.exit();
  },
});
