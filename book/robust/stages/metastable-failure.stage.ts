import { fitParameters, retryStorm } from "@fieldbook/lab";
import type { AnyValues } from "@fieldbook/lab";
import type { QueuePicture } from "@fieldbook/lab/internal";
import type { Guess } from "../../stages/guess.ts";
import { slider } from "../../stages/stage.ts";
import type { RecordedStep, Step } from "../../stages/stage.ts";
import { baseCase } from "../claims/metastable-failure-shared.ts";
import { retryStormScene } from "../scenes/metastable-failure.scene.ts";

const offered = slider("offered", "Users send", [10, 100, 5], "/s");
const dipSeconds = slider("dipSeconds", "The dip lasts", [1, 20, 1], " s");
const dipCapacity = slider("dipCapacity", "Capacity in the dip", [0, 100, 10], "/s");
const retries = slider("retries", "Retries per request", [0, 5, 1]);
const { picture, description, clock } = retryStormScene;

/** Converts seconds since the dip began to the recording's time. */
const at = (seconds: number): number => 20_000 + seconds * 1_000;

/** A run of the claims' experiment, between two times in seconds since the dip began. */
function dip(
  values: AnyValues,
  [from, until]: readonly [number, number],
  drawn: Partial<QueuePicture> = {},
): Omit<RecordedStep, "title" | "captions"> {
  const chart = { ...picture.chart, from: at(-6), until: at(until), step: until > 40 ? 2_000 : 1_000 };
  return {
    experiment: retryStorm,
    values: fitParameters(retryStorm.parameters, { ...baseCase, ...values }),
    picture: { ...picture, chart, ...drawn },
    description,
    clock,
    from: at(from),
    until: at(until),
    seconds: 14,
    sliders: [offered, dipSeconds, retries],
    result: `At ${until} s, **#served% of attempts** succeed in time.`,
    explanations: retryStormScene.explanations,
  };
}

const slowed = "**The workers slow to {dipCapacity} per second,** and {offered} arrive.";
const timedOut = "**The wait passes 1 s,** so clients give up and retry.";
const restored = "**The workers are back to {capacity} per second.**";

/** Plays a reader's guess. Its captions hold for any value. */
function tryGuess(values: AnyValues, drawn?: Partial<QueuePicture>): RecordedStep {
  const run = dip(values, [-2, 34], drawn);
  const end =
    "A minute or two later, **{goodput} responses per second** arrive in time. Users send {offered} on average.";
  return { ...run, title: "Your guess", seconds: 8, sliders: [], captions: { start: "", end } };
}

/** The same service in the stage's queue model, without a dip. */
const service = {
  description,
  values: { load: 80, capacity: 100, workers: 10, queueBound: 1_000, timeoutMs: 1_000, retries: 3 },
  picture: {
    ...picture,
    labels: { ...picture.labels, load: "{load} new/s" },
    chart: { ...picture.chart, from: 0, until: 60_000, step: 1_000 },
  },
  clock,
  from: 20_000,
};

export const steps: Readonly<Record<string, Step>> = {
  "nothing-works": {
    ...dip({}, [26, 46]),
    title: "Nothing is broken, and nothing works",
    seconds: 20,
    sliders: [],
    isPrinted: true,
    captions: { start: "Blue is a new request, and amber is a retry. A hollow request's client has already left." },
  },
  "normal-day": {
    ...service,
    until: 40_000,
    title: "A normal day",
    seconds: 20,
    captions: { start: "The workers keep up, so every client is still there for its response." },
  },
  "guessed-dip": tryGuess({}),
  "ten-bad-seconds": {
    ...dip({}, [-2, 24]),
    title: "Ten bad seconds",
    seconds: 18,
    captions: retryStormScene.captions,
  },
  "what-comes-out": {
    ...dip({}, [22, 38]),
    title: "What comes out",
    seconds: 16,
    captions: { start: "**Every worker is busy,** and every request that it picks up is hollow." },
  },
  "what-goes-in": {
    ...dip({}, [36, 54]),
    title: "What goes in",
    seconds: 18,
    captions: { start: "**For every new request, three retries arrive.** Together they're far above capacity." },
  },
  "five-bad-seconds": {
    ...dip({ dipSeconds: 5 }, [-2, 24]),
    title: "Five bad seconds",
    captions: { danger: slowed, "first-timeout": timedOut, restored, end: "**Half the dip, and the same outage.**" },
  },
  "complete-stop": {
    ...dip({ offered: 20, dipCapacity: 0 }, [-2, 54]),
    title: "A complete stop, at 20 per second",
    goal: {
      text: "Allow only one retry. Then find the highest load that recovers before the chart ends.",
      parameter: "offered",
      given: { retries: 1 },
      when: { "#served": [95] },
      limit: 40,
      done: "One retry doubles the load, which leaves 20 per second to drain the queue. At 50, nothing is left.",
    },
    captions: {
      danger: "**The workers stop,** so every request times out and is retried.",
      restored: "**The workers are back.** Even with retries, fewer than 100 attempts arrive per second.",
      end: "**The queue drained, and the retries stopped.** The loop couldn't hold.",
    },
  },
  "break-it": {
    ...service,
    title: "You have the controls",
    until: 920_000,
    still: 20_000,
    seconds: 300,
    sliders: [
      slider("capacity", "Workers can serve", [20, 100, 10], "/s"),
      slider("load", "Users send", [10, 100, 5], "/s"),
    ],
    captions: { start: "Each dot is a request. A client that waits a second gives up and retries." },
    challenge: {
      goals: [
        {
          text: "Each dot is a request, and its client retries after 1 s. Slow the workers until the service collapses.",
          when: { served: [0, 5], wait: [2_000] },
        },
        {
          text: "Give the workers their full speed back, and see whether it recovers.",
          when: { capacity: [100, 100] },
          seconds: 12,
        },
        {
          text: "The workers are fine, but retries keep the service down. Turn users away until it recovers.",
          when: { served: [95, 100] },
        },
        {
          text: "Responses are arriving in time. Now let 80 per second back in.",
          when: { load: [80, 100], served: [95, 100] },
          seconds: 5,
        },
      ],
      done: "**You rescued it.** The same load and the same workers can be healthy or down. Only the history differs.",
      invitation: "I took this service down and brought it back. Can you?",
    },
  },
  "guessed-backoff": tryGuess({ backoff: "exponential" }),
  backoff: {
    ...dip({ backoff: "exponential" }, [-2, 30]),
    title: "Exponential backoff, at 80 per second",
    captions: {
      danger: slowed,
      "first-timeout": "**Clients give up,** and wait a random, growing time before each retry.",
      restored,
      end: "**Each retry is later, but it still arrives.** The amber pipe is as wide as before.",
    },
  },
  "small-budget": {
    ...dip({ policy: "budget", budget: 10 }, [-2, 54]),
    title: "A 10% retry budget",
    sliders: [slider("budget", "Retry budget", [0, 50, 5], "%"), offered],
    isPrinted: true,
    captions: {
      danger: slowed,
      "first-timeout": "**Clients give up, but the budget soon runs out.** Only one request in ten is retried.",
      restored: "**The workers are back to {capacity} per second,** and fewer than that arrive.",
      end: "**The queue drained, so responses arrive in time.** Clearing it took {secondsToRecover} s.",
    },
  },
  "large-budget": {
    ...dip({ policy: "budget", budget: 30 }, [-2, 54]),
    title: "A 30% retry budget",
    sliders: [slider("budget", "Retry budget", [0, 50, 5], "%"), offered],
    captions: { danger: slowed, restored, end: "**The amber pipe is thin, but the queue never empties.**" },
  },
  "short-queue": {
    ...dip({ queueBound: 50 }, [-2, 24], { limit: 50 }),
    title: "A queue of 50",
    sliders: [{ ...slider("queueBound", "The queue holds", [50, 1_000, 50]), sets: "limit" }, offered],
    captions: {
      danger: slowed,
      full: "**The queue is full at {queueBound}.** The rest are rejected immediately, and retried.",
      restored: "**The workers are back to {capacity} per second.** A full queue now takes only 0.5 s.",
      end: "**Responses arrive in time, so the retries stop.** The loop is gone.",
    },
  },
  "guessed-deadlines": tryGuess({ dropsExpired: true }, { dropsExpired: true }),
  deadlines: {
    ...dip({ dropsExpired: true }, [-2, 26], { dropsExpired: true }),
    title: "Skipping expired requests, at 80 per second",
    explanations: [
      {
        when: { secondsToRecover: [0, 109] },
        title: "The service recovers.",
        text: "Workers skip expired requests, and too few retries arrive to keep the wait at the timeout.",
      },
      {
        title: "The wait stays close to the timeout.",
        text: "Workers take the oldest request that’s still alive, and it often expires before they finish. In the last minute, {wastedShare}% of their work is wasted.",
      },
    ],
    captions: {
      danger: slowed,
      restored,
      end: "**The wait stays at 1 s.** Requests are alive when a worker takes them, and expire soon after.",
    },
  },
  "newest-first": {
    ...dip({ order: "lifo" }, [-2, 34], {
      isLifo: true,
      labels: { ...picture.labels, comparison: "New requests go straight to the **front**." },
    }),
    title: "Newest first",
    explanations: [
      {
        when: { "#served": [90] },
        title: "New requests skip the backlog.",
        text: "They succeed and aren’t retried, so the loop can’t hold.",
      },
      {
        title: "New requests still get through, but there’s little capacity to spare.",
        text: "Any request that gets buried under newer ones times out.",
      },
    ],
    captions: {
      danger: slowed,
      restored: "**The workers are back,** and they start with the requests that just arrived.",
      end: "**New requests succeed and aren't retried.** The abandoned ones get what's left over.",
    },
  },
};

const recovers = {
  measures: "recovers",
  caption: "The percentage of runs that recover.",
  target: { atLeast: 51 },
  runs: 10,
} as const;

export const guesses: Readonly<Record<string, Guess>> = {
  "deepest-dip": {
    ...recovers,
    claim: "dip-with-naive-retries",
    question:
      "Users send 80 per second. How low can capacity dip for ten seconds, with the service usually recovering?",
    slider: dipCapacity,
    sweep: [0, 0, 0, 0, 0, 0, 0, 20, 80, 100, 100],
    answer:
      "Only to {}. Almost any dip that lets a queue form outlasts its ten seconds, although one run can get lucky.",
    step: "guessed-dip",
  },
  "load-with-backoff": {
    ...recovers,
    claim: "back-off-alone-does-not-help",
    question:
      "Our dip is milder than a complete stop, so without backoff, the service survives it at up to 30 requests per second. If clients use backoff, how many requests per second can users send?",
    slider: { ...offered, step: 10 },
    sweep: [100, 100, 100, 40, 0, 0, 0, 0, 0, 0],
    answer: "Still {}. Backoff changes when the retries arrive, but not how many.",
    step: "guessed-backoff",
  },
  "load-with-deadlines": {
    ...recovers,
    claim: "deadlines-alone-are-not-enough",
    question: "Workers never start on an expired request. How many can users send now, and still recover from the dip?",
    slider: { ...offered, step: 10 },
    sweep: [100, 100, 100, 100, 30, 0, 0, 0, 0, 0],
    answer: "Only {}, up from 30. A request can be alive when work starts and dead when it ends.",
    step: "guessed-deadlines",
  },
};
