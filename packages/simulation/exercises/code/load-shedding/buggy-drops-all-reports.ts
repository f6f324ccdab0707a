import { exercise } from "fieldbook/exercises";

export const shedder = exercise("load-shedding", {
  admit(state, request, server) {
    return request.kind !== "report" && server.queued < 40;
  },
});
