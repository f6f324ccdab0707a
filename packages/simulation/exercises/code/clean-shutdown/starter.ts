import { exercise } from "fieldbook/exercises";

// Called at SIGTERM, and then every 100 ms until the process ends.
export const deployment = exercise("clean-shutdown", {
  shutdown(state, server) {
    server.failReadiness();
    server.closePort();
    server.flush();
    server.exit();
  },
});
