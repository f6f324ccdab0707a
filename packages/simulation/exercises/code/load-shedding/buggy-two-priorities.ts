import { exercise } from "fieldbook/exercises";

export const shedder = exercise("load-shedding", {
  admit(state, request, server) {
    const { queued, workers, workTime } = server;
    const wait = (queued * workTime) / workers;
    const maxWait = { login: 1_000, search: 100, report: 100 };
    return wait <= maxWait[request.kind];
  },
});
