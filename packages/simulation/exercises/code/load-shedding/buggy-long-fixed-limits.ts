import { exercise } from "fieldbook/exercises";

export const shedder = exercise("load-shedding", {
  admit(state, request, server) {
    return server.queued < { login: 100, search: 30, report: 5 }[request.kind];
  },
});
