import { exercise } from "fieldbook/exercises";

export const deployment = exercise("clean-shutdown", {
  shutdown(state, server) {
    if (server.elapsed === 0) server.flush();
    server.failReadiness();
    if (server.elapsed < 6_000) return;
    server.closePort();
    if (server.inFlight > 0 && server.elapsed < 20_000) return;
    server.exit();
  },
});
