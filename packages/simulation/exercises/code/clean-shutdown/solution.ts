import { exercise } from "fieldbook/exercises";

// Called at SIGTERM, and then every 100 ms until the process ends.
export const deployment = exercise("clean-shutdown", {
  shutdown(state, server) {
    server.failReadiness();
    // The load balancer may not have noticed yet.
    if (server.elapsed < 6_000) return;
    server.closePort();
    // A request that's still running at 20 s has hung.
    if (server.inFlight > 0 && server.elapsed < 20_000) return;
    if (server.unflushed > 0) server.flush();
    else server.exit();
  },
});
