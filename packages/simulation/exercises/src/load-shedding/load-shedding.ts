import { defineExercise } from "../scenarios/define-exercise.ts";
import type { Model } from "../scenarios/model.ts";
import { checkServer } from "./check-server.ts";
import { runServer, workers } from "./server.ts";
import type { LoadSheddingCode, Traffic } from "./server.ts";

const mix = (login: number, search: number, report: number, workTime = 200): Traffic => ({
  perSecond: { login, search, report },
  workTime,
});

const model: Model<LoadSheddingCode, Traffic> = {
  leavesOut: "Rejecting a request is free, clients don't retry, and every kind of request takes the same work.",
  testCases: [
    { title: "Requests are shed while workers are idle", scenario: mix(15, 15, 20) },
    { title: "Reports crowd out logins", scenario: mix(30, 20, 150) },
    { title: "Searches crowd out logins", scenario: mix(40, 140, 20) },
    { title: "Logins are never shed, so they all time out", scenario: mix(180, 10, 10) },
    { title: "A burst that would fit is rejected", scenario: { ...mix(0, 0, 0), burst: 80 } },
    { title: "The queue is too long once the workers slow down", scenario: mix(60, 10, 10, 600) },
  ],
  cost: { label: "mean login latency", unit: "ms" },
  reference: {
    admit: (_state, { kind }, { queued, workTime }) =>
      (queued * workTime) / workers <= { login: 1_000, search: 500, report: 100 }[kind],
  },
  generate(random) {
    const workTime = 200 + 100 * random.below(5, 0, 0);
    // One kind floods the server, or none does.
    const flooding = random.below(4, 0, 1);
    const drawRate = (index: number): number =>
      ((workers * 1_000) / workTime) *
      (index === flooding ? 1.5 + random.unit(0, 2) : 0.1 + 0.08 * random.unit(0, 3, index));
    return mix(drawRate(0), drawRate(1), drawRate(2), workTime);
  },
  run(code, traffic, random) {
    const jobs = runServer(code, traffic, random);
    const logins = jobs.filter(({ kind, outcome }) => kind === "login" && outcome === "ok");
    return {
      cost: logins.reduce((sum, { at, end }) => sum + end - at, 0) / Math.max(1, logins.length),
      decisions: jobs.map(({ end }) => end),
      tally: { label: "logins served", times: logins.map(({ end }) => end) },
      failure: checkServer(jobs, traffic),
    };
  },
};

export const loadShedding = defineExercise(
  {
    id: "load-shedding",
    chapter: "robust/overload",
    title: "Logins first",
    minutes: 15,
    question:
      "A flood of reports is locking users out. Decide which requests join the queue, so that capacity goes to logins first, then searches, then reports. Clients leave after 2 s. Any kind can flood, and the workers sometimes slow down. An idle server at normal speed has to handle 80 logins at once.",
    solved: "The workers stay busy with the most important requests that can still finish in time.",
    hints: [
      "With one limit, a free slot goes to whatever arrives next, which is usually a report. Start rejecting reports while the queue is still short.",
      "Logins need a limit too, but no fixed length suits both fast and slow workers. A new request waits about `queued * workTime / workers` ms.",
      "Admit a report if that wait is at most 100 ms, a search up to 500 ms, and a login up to 1,000 ms. That leaves time for the work itself.",
    ],
    explanation:
      "Each priority has its own limit on the expected wait. A flood fills the queue only up to its own limit, so more important requests always find room. The price is that a long flood of searches starves reports completely.",
    uses: [
      { name: "request.kind", description: '`"login"`, `"search"`, or `"report"`' },
      {
        name: "request.now, request.random",
        description: "ms since the server started, and a random number from 0 to 1",
      },
      {
        name: "server.queued",
        description:
          "the number of requests waiting for a worker. They’re served in arrival order, even if the client has left",
      },
      { name: "server.workers, server.busy", description: "the number of workers (20), and how many are busy" },
      {
        name: "server.workTime",
        description: "the mean ms of work per request: normally 200, and up to 600. Each request varies by up to 20%",
      },
      { name: "state", description: "an object for anything you want to keep between calls" },
      {
        name: "return",
        description:
          "`true` to admit the request, or `false` to shed it. Of the requests that fit in 90% of the capacity, 95% of logins and 90% of the others have to succeed",
      },
    ],
    handlers: ["admit"],
    helpers: {},
  },
  model,
);
