import { exercise } from "fieldbook/exercises";

export const deployment = exercise("clean-shutdown", {
  shutdown(state, server) {
    server.failReadiness();
    if (server.elapsed < 6_000) return;
    server.closePort();
    if (server.elapsed < 20_000) return;
    if (server.unflushed > 0) server.flush();
    else server.exit();
  },
});
