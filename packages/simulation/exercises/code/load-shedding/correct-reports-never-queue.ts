import { exercise } from "fieldbook/exercises";

export const shedder = exercise("load-shedding", {
  admit(state, request, server) {
    if (request.kind === "report") return server.busy < server.workers;
    if (request.kind === "search") return server.queued < 10;
    return (server.queued / server.workers + 1) * server.workTime < 1_800;
  },
});
