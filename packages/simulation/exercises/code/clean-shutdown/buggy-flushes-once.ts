import { exercise } from "fieldbook/exercises";

// Flushes when the port closes, and then waits for records that nothing will flush.
export const deployment = exercise("clean-shutdown", {
  shutdown(state, server) {
    server.failReadiness();
    if (server.elapsed < 5_500) return;
    server.closePort();
    if (server.elapsed === 5_500) server.flush();
    if (server.inFlight > 0 && server.elapsed < 16_000) return;
    if (server.unflushed === 0) server.exit();
  },
});
