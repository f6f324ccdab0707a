import { exercise } from "fieldbook/exercises";

export const shedder = exercise("load-shedding", {
  admit(state, request, server) {
    return server.queued < { login: 30, search: 15, report: 5 }[request.kind];
  },
});
