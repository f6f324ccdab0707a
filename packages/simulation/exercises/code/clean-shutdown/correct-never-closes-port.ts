import { exercise } from "fieldbook/exercises";

export const deployment = exercise("clean-shutdown", {
  shutdown(state, server) {
    server.failReadiness();
    server.flush();
    const isDone = server.elapsed >= 5_000 && server.inFlight + server.unflushed === 0;
    if (isDone || server.elapsed >= 16_000) server.exit();
  },
});
