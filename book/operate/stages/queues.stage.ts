import { fitParameters } from "@fieldbook/lab";
import type { Guess } from "../../stages/guess.ts";
import { keepRunning, queueStep, warmUp } from "../../stages/queue-step.ts";
import { slider } from "../../stages/stage.ts";
import type { QueueValues, Step } from "../../stages/stage.ts";
import { utilizationKnee } from "../scenarios/queueing.scenario.ts";
import { utilizationScene } from "../scenes/queues.scene.ts";

const result = "In the second half of this run, the average wait is **{wait:1} ms**.";
const load = slider("load", "Requests", [30, 95, 5], "/s");

/** One server that can handle 100 requests per second. */
const oneServer = (values: Partial<QueueValues>, span = 10_000, room = 40) => ({
  ...queueStep({
    values: { load: 50, capacity: 100, workers: 1, ...values },
    span,
    chart: ["time", 300],
    room,
    labels: { workers: "Server" },
    isSteady: true,
  }),
  seconds: 24,
  result,
  explanations: [
    {
      when: { wait: [0, 10] as const },
      title: "Idle time erases most clumps.",
      text: "The server usually clears one before the next arrives.",
    },
    {
      title: "One clump waits behind the last.",
      text: "Even with identical requests, the server needs idle time to catch up in.",
    },
  ],
});

/** A pool of servers that each handle 100 requests per second, in slow motion. */
const pool = (workers: number, values: Partial<QueueValues>) => ({
  ...queueStep({
    values: { load: 0, capacity: workers * 100, workers, ...values },
    span: 1_000,
    chart: ["time", 30],
    room: 100,
    labels: { workers: "Servers" },
    isSteady: true,
  }),
  seconds: 24,
  result,
  explanations: [
    {
      when: { wait: [0, 1] as const },
      title: "A server is usually free.",
      text: "A request only waits while all {workers} are busy at once.",
    },
    {
      title: "All {workers} servers are often busy at once.",
      text: "A shared queue lets you run closer to capacity, but clumps still need spare servers.",
    },
  ],
});

/** Servers that each handle ten requests per second. */
const fleet = (values: Partial<QueueValues>, loadLabel: string) =>
  queueStep({
    values: { load: 90, capacity: 100, workers: 10, timeoutMs: 2_000, queueBound: 600, ...values },
    span: 20_000,
    chart: ["arrivals", 240],
    room: 600,
    labels: { workers: "Servers", load: loadLabel },
  });

export const steps: Readonly<Record<string, Step>> = {
  "half-busy": {
    ...oneServer({}),
    title: "One server, at 50% utilization",
    captions: { start: "Each dot is a request. Short queues form by chance, and idle time erases them." },
  },
  "ninety-percent": {
    ...oneServer({ load: 90 }),
    // The goal needs a long run, because ten seconds of waits are too noisy.
    experiment: utilizationKnee,
    values: fitParameters(utilizationKnee.parameters, { load: 90, seconds: 200 }),
    result: "Over the whole 200 s run, the average wait is **{wait:1} times the work**.",
    explanations: utilizationScene.explanations,
    goal: {
      text: "Find the load at which the average wait is closest to three times the work.",
      parameter: "load",
      when: { wait: [2.6, 3.4] },
      done: "At 75%, the server is busy three times as long as it’s idle, and the wait follows that ratio.",
    },
    title: "The same server, at 90%",
    sliders: [load],
    isPrinted: true,
    captions: { start: "**There's little idle time to catch up in,** so one clump waits behind the last." },
  },
  "find-the-knee": {
    ...keepRunning(oneServer({}, 20_000, 300), 1),
    title: "You have the controls",
    sliders: [
      slider("load", "Requests", [30, 130, 5], "/s"),
      slider("capacity", "The server can handle", [100, 200, 5], "/s"),
    ],
    captions: { start: "The server can handle 100 requests per second." },
    challenge: {
      goals: [
        {
          text: "Stay below 100 requests per second, and make 10 ms of work wait 80 ms.",
          when: { load: [0, 95], wait: [80] },
          seconds: 1,
        },
        { text: "Now overload the server, until the wait reaches half a second.", when: { wait: [500] } },
        {
          text: "Serve at least 100 per second with a wait under 20 ms. How much capacity does that take?",
          when: { load: [100], wait: [0, 20] },
          seconds: 4,
        },
      ],
      done: "**A short wait takes capacity that you don't use.** The stripes under the chart are what you paid for.",
      invitation: "I overloaded this server and got its wait back under 20 ms. Can you?",
    },
  },
  "uniform-work": {
    ...oneServer({ load: 80, isUniform: true }),
    title: "Every login takes 10 ms, at 80%",
    sliders: [load],
    captions: { start: "**No request gets stuck behind a long one.** Only clumps of arrivals make a queue." },
  },
  "shared-queue": {
    ...pool(10, { load: 800 }),
    title: "Ten servers share a queue, at 80%",
    sliders: [slider("load", "Requests", [500, 950, 50], "/s")],
    captions: { start: "**A request only waits while all ten servers are busy.**" },
  },
  "twenty-busy": {
    ...pool(33, { load: 2_000 }),
    title: "2,000 logins per second, on 33 servers",
    sliders: [slider("load", "Logins", [1_000, 3_200, 100], "/s")],
    captions: { start: "Pause it and count the busy servers. **On average, there are 20.**" },
  },
  "demand-doubles": {
    ...fleet({}, "90, then 180/s"),
    title: "Traffic doubles, before new servers start",
    changes: [{ at: warmUp + 5_000, load: 180 }],
    captions: {
      start: "The servers are at 90% utilization.",
      "change-1": "**Traffic doubles.** Utilization rises to 100%, and can't go higher.",
      end: "**The autoscaler only sees ten busy servers.** It can't see the queue.",
    },
  },
  "slow-database": {
    ...fleet({ workers: 15, capacity: 150 }, "{load}/s"),
    title: "The database slows down",
    changes: [{ at: warmUp + 5_000, capacity: 15 }],
    captions: {
      start: "The servers are at 60% utilization.",
      "change-1": "**The database slows down.** Each server holds a request, and waits.",
      end: "**Hundreds of requests are in flight,** and the CPUs have almost nothing to do.",
    },
  },
};

export const guesses: Readonly<Record<string, Guess>> = {
  "busy-before-it-waits": {
    claim: "ninety-percent-busy-waits-nine",
    question: "You want the average wait to be at most twice the work, or 20 ms. How busy can the server be?",
    slider: slider("load", "Utilization", [50, 95, 5], "%"),
    measures: "wait",
    caption: "The average wait, in service times.",
    target: { atMost: 2 },
    runs: 10,
    sweep: [1.02, 1.23, 1.51, 1.88, 2.38, 3.06, 4.06, 5.79, 9.45, 20.8],
    answer: "Only {}. The server has to be idle a third of the time.",
  },
  "autoscaler-target": {
    claim: "a-full-server-hides-the-demand",
    question:
      "Traffic doubles, and a new server takes three minutes to start. How high can you set the target utilization and still have the autoscaler catch up within five minutes?",
    slider: slider("target", "Target utilization", [20, 90, 10], "%"),
    measures: "late",
    caption: "Minutes until every request is served again.",
    target: { atMost: 5 },
    runs: 1,
    sweep: [0, 0, 0, 0, 3.25, 3.25, 6.5, 13],
    answer: "It's {}. Above that, the autoscaler needs more than one round to find out how short it is.",
  },
};
