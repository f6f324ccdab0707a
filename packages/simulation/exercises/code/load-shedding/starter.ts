import { exercise } from "fieldbook/exercises";

// Called for each "login", "search", or "report". Return true to queue it.
export const shedder = exercise("load-shedding", {
  admit(state, request, server) {
    const { queued, workers, workTime } = server;
    return queued < 40;
  },
});
