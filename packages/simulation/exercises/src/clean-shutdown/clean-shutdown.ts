import { defineExercise } from "../scenarios/define-exercise.ts";
import type { Model } from "../scenarios/model.ts";
import { checkShutdown } from "./check-shutdown.ts";
import { maxLag, runShutdown } from "./shutdown.ts";
import type { Deployment, CleanShutdownCode } from "./shutdown.ts";

const busy = { lag: maxLag, perSecond: 12 };
const lastMoment = maxLag - 10;

const model: Model<CleanShutdownCode, Deployment> = {
  leavesOut: "There's one server, each request has its own connection, and the load balancer doesn't retry.",
  testCases: [
    { title: "The port closes before the traffic stops", scenario: busy },
    { title: "A slow request is cut off", scenario: { ...busy, slow: { at: lastMoment, work: 10_000 } } },
    {
      title: "A lull is mistaken for the end of the traffic",
      scenario: { ...busy, perSecond: 0, slow: { at: lastMoment, work: 200 } },
    },
    {
      title: "A hung request holds the server until SIGKILL",
      scenario: { ...busy, slow: { at: lastMoment, work: Infinity } },
    },
  ],
  cost: { label: "shutdown time", unit: "s" },
  reference: {
    shutdown(_state, server) {
      server.failReadiness();
      if (server.elapsed < 6_000) return;
      server.closePort();
      if (server.inFlight > 0 && server.elapsed < 20_000) return;
      if (server.unflushed > 0) server.flush();
      else server.exit();
    },
  },
  generate(random) {
    const lag = 500 + random.below(maxLag - 500, 0, 0);
    const work = random.below(5, 0, 1) === 0 ? Infinity : 1 + random.below(10_000, 0, 2);
    return { lag, perSecond: random.below(12, 0, 3), slow: { at: random.below(lag, 0, 4), work } };
  },
  run(code, deployment, random) {
    const run = runShutdown(code, deployment, random);
    const { removedAt, closedAt, endedAt, flushes } = run;
    return {
      cost: endedAt / 1_000,
      decisions: [removedAt, closedAt, endedAt, ...flushes],
      tally: { label: "requests sent to the server", times: [...run.accepted, ...run.refused].map(({ at }) => at) },
      failure: checkShutdown(run),
    };
  },
};

export const cleanShutdown = defineExercise(
  {
    id: "clean-shutdown",
    chapter: "robust/connections",
    title: "Deploy without errors",
    minutes: 15,
    question:
      "Every deployment fails some requests. Shut this server down promptly, without losing a request or a log record. The load balancer keeps sending for up to 5 s after readiness fails. A request takes up to 10 s, unless it hangs forever. SIGKILL comes at 30 s.",
    solved: "The server outlasts the load balancer’s lag, finishes its work, and exits on its own.",
    hints: [
      "The load balancer doesn’t know about SIGTERM. Fail readiness first, and keep serving until it has had time to notice.",
      "Then wait for `inFlight` to reach 0, but not forever. The last healthy request can arrive at 5 s and finish at 15 s.",
      "Close the port at 6 s. Once nothing is in flight, or at 20 s, flush the log. Exit when `unflushed` is 0.",
    ],
    explanation:
      "The order is what matters: fail readiness, keep serving, close the port, drain with a deadline, flush, and exit. The server can’t see the load balancer’s lag, so every shutdown has to wait out the worst case.",
    uses: [
      { name: "server.elapsed", description: "ms since SIGTERM" },
      { name: "server.inFlight", description: "the number of running requests. You may abandon one that hangs" },
      {
        name: "server.unflushed",
        description: "the number of log records that aren’t on disk yet. Each request adds one when it finishes",
      },
      {
        name: "server.failReadiness()",
        description: "makes the load balancer’s checks fail. Like the other methods, it’s safe to call again",
      },
      { name: "server.closePort()", description: "refuses new requests. Running ones continue" },
      { name: "server.flush()", description: "starts writing the records that exist now, which takes 1 s" },
      {
        name: "server.exit()",
        description:
          "ends the process immediately. Once the first 5 s and the last request are over, you have 8 s to call it",
      },
      { name: "state", description: "an object for anything you want to keep between calls" },
    ],
    handlers: ["shutdown"],
    helpers: {},
  },
  model,
);
