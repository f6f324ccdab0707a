import type { Guess } from "../../stages/guess.ts";
import { keepRunning, queueStep, warmUp } from "../../stages/queue-step.ts";
import { slider } from "../../stages/stage.ts";
import type { QueueValues, Step } from "../../stages/stage.ts";

const service = { load: 80, capacity: 100, workers: 10, timeoutMs: 1_000 } as const;
const result = "In the last 10 s, **#served% of requests** get a response in time.";
const queueBound = { ...slider("queueBound", "The queue holds", [10, 300, 10]), sets: "limit" };

const queueLengths: Step["explanations"] = [
  {
    when: { "#served": [0, 5] },
    title: "A full queue takes longer than clients will wait.",
    text: "The workers are as busy as ever, but nearly every request that they finish has been abandoned.",
  },
  {
    when: { wait: [600] },
    title: "A full queue takes most of the timeout, or more.",
    text: "On top of the rejections, some accepted requests now finish after their clients have left.",
  },
  {
    title: "The excess is rejected, and the wait stays short.",
    text: "Most accepted requests finish in time, so little work is wasted.",
  },
];

const sharedQueue: Step["explanations"] = [
  {
    when: { "#served": [99] },
    title: "Nearly everything fits.",
    text: "The workers keep up, so there’s almost nothing to reject.",
  },
  {
    title: "A full queue doesn’t care what it rejects.",
    text: "A free slot goes to the next request, so both kinds fail about equally often.",
  },
];

/** The load rises to 150 per second, two seconds in. */
const overloaded = (values: Partial<QueueValues>, limit: number) => ({
  ...queueStep({
    values: { ...service, ...values },
    span: 20_000,
    chart: ["time", 4_000],
    room: 1_000,
    labels: { load: "80, then 150/s" },
    picture: { limit, room: Math.max(300, limit) },
  }),
  changes: [{ at: warmUp + 2_000, load: 150 }],
  result,
});

/** Requests take three times as long, from two seconds in. */
const slowed = (values: Partial<QueueValues>, limit: number) => ({
  ...queueStep({
    values: { ...service, ...values },
    span: 20_000,
    chart: ["arrivals", 160],
    room: 1_000,
    picture: { limit, room: Math.max(300, limit) },
  }),
  changes: [{ at: warmUp + 2_000, capacity: 100 / 3 }],
});

const twoKinds = (values: Partial<QueueValues>, groups: readonly [string, string], room: number, max: number) =>
  queueStep({
    values: { ...service, ...values },
    span: 20_000,
    chart: ["arrivals", max],
    room,
    labels: { load: `{load} ${groups[0]}/s`, comparison: `Blue: ${groups[0]}. Gray: ${groups[1]}. Wait: #.` },
    picture: { groups },
    isSteady: true,
  });

const logins = (values: Partial<QueueValues>, room = 20) =>
  twoKinds({ load: 40, background: 160, queueBound: 20, ...values }, ["logins", "reports"], room, 360);

const reports = slider("background", "Reports", [20, 300, 20], "/s");
const bothServed = "**#served% of logins** succeed, and #backgroundServed% of reports.";

export const steps: Readonly<Record<string, Step>> = {
  "slightly-short": {
    ...queueStep({
      values: { ...service, load: 105 },
      span: 20_000,
      chart: ["arrivals", 160],
      room: 400,
      isSteady: true,
    }),
    title: "5% short of capacity",
    seconds: 20,
    captions: { start: "Each dot is a request. A hollow one's client has left, but the workers serve it anyway." },
  },
  "accept-everything": {
    ...overloaded({}, 1_000),
    title: "Accept everything",
    isPrinted: true,
    captions: {
      start: "The workers can handle 100 requests per second, and 80 arrive.",
      "change-1": "**Now 150 arrive,** so the queue grows by 50 every second.",
      end: "**The workers are as busy as ever,** and no response arrives in time.",
    },
  },
  "half-a-second": {
    ...overloaded({ queueBound: 50 }, 50),
    title: "Room for half a second of work",
    // This seed's arrivals are close to the average, which the text uses.
    seed: 6,
    sliders: [queueBound],
    explanations: queueLengths,
    captions: {
      "change-1": "**Now 150 arrive.** The queue fills, and the excess is rejected.",
      end: "**About a third are rejected, and #served% succeed in time.** Try a queue of 200.",
    },
  },
  "rate-limit": {
    ...slowed({}, 1_000),
    title: "Slow work, under the rate limit",
    captions: {
      "change-1": "**Requests now take 300 ms.** Only 80 arrive per second, so the rate limit admits them all.",
      end: "**The rate limit never rejects a request,** and every one of them times out.",
    },
  },
  "concurrency-limit": {
    ...slowed({ queueBound: 10 }, 10),
    title: "Slow work, with a concurrency limit",
    sliders: [queueBound],
    result,
    explanations: queueLengths,
    captions: {
      "change-1": "**Requests now take 300 ms.** A new one only gets in when an old one finishes.",
      end: "**Most are rejected, but the workers' time isn't wasted.**",
    },
  },
  "equal-treatment": {
    ...logins({}),
    title: "Logins and reports, treated equally",
    explanations: sharedQueue,
    sliders: [reports],
    result: bothServed,
    captions: { start: "**The queue is full, mostly of reports.** A login is rejected like anything else." },
  },
  "reports-shed-first": {
    ...logins({ backgroundBound: 5 }),
    title: "Reports are rejected early",
    sliders: [reports, slider("backgroundBound", "Reject reports at", [0, 20, 1])],
    explanations: [
      {
        when: { "#served": 100 },
        title: "Logins find room.",
        text: "Reports are rejected once the queue reaches {backgroundBound}, and only get the capacity that logins leave.",
      },
      {
        title: "Too few slots are left for logins.",
        text: "Reports can fill {backgroundBound} of the 20, so a short burst of logins overflows the queue.",
      },
    ],
    goal: {
      text: "Move the threshold until at least 45% of reports get through. What does it cost?",
      parameter: "backgroundBound",
      when: { "#backgroundServed": [45] },
      done: "It costs logins. They leave only 60 per second for 160 reports, so any more than about 38% comes out of their share.",
    },

    result: bothServed,
    captions: { start: "**Reports are rejected once five requests are waiting,** so logins find room." },
  },
  "save-the-logins": {
    ...keepRunning(logins({ queueBound: 300, backgroundBound: 300 }, 300), 2),
    title: "You have the controls",
    sliders: [
      queueBound,
      { ...slider("backgroundBound", "Reject reports at", [0, 300, 5]), atMost: "queueBound" },
      reports,
    ],
    captions: { start: "The queue holds three seconds of work, and clients leave after one." },
    challenge: {
      goals: [
        {
          text: "Clients leave after 1 s, and nothing succeeds. Get a third of the logins through.",
          when: { served: [33, 100] },
        },
        {
          text: "The logins alone would fit easily. Get 95% of them through.",
          when: { served: [95, 100] },
        },
        {
          text: "Raise the reports to 300 per second, and keep the logins at 95%.",
          when: { background: [300, 300], served: [95, 100] },
          seconds: 4,
        },
      ],
      done: "**Logins are safe at over three times capacity.** You didn't add a single worker.",
      invitation: "I kept logins working at over three times capacity. Can you?",
    },
  },
  "one-import": {
    ...twoKinds({ load: 60, background: 300, queueBound: 50 }, ["others", "import"], 50, 480),
    title: "One customer's import, in a shared queue",
    explanations: sharedQueue,
    sliders: [slider("background", "The import sends", [0, 400, 20], "/s")],
    result: "**#served% of the other customers' requests** succeed.",
    captions: { start: "**A free slot goes to the next request,** which is nearly always from the import." },
  },
  "rejected-and-back": {
    ...queueStep({
      values: { ...service, load: 150, queueBound: 50, retries: 3 },
      span: 20_000,
      chart: ["arrivals", 600],
      room: 300,
      picture: { limit: 50 },
      isSteady: true,
    }),
    title: "Rejected requests come back",
    explanations: [
      {
        when: { retries: 0 },
        title: "Each excess request is rejected once.",
        text: "Clients send 150 per second, so about a third don’t fit.",
      },
      {
        title: "Retries add attempts, but no capacity.",
        text: "A retry that gets in only takes another request’s place.",
      },
    ],
    sliders: [slider("retries", "Retries per request", [0, 3, 1])],
    result: "The workers serve 100 per second however often clients retry. **#served% of attempts** succeed.",
    captions: { start: "**Retries don't get any more requests served.** They only add rejections." },
  },
  backlog: {
    ...queueStep({
      values: { load: 10, capacity: 11, workers: 1 },
      span: 400_000,
      chart: ["time", 80_000],
      room: 800,
      labels: { clients: "Devices", workers: "Database" },
    }),
    title: "Keep every reading, after a one-minute stop",
    changes: [
      { at: warmUp + 20_000, capacity: 0 },
      { at: warmUp + 80_000, capacity: 11 },
    ],
    captions: {
      "change-1": "**The database stops for a minute,** and readings pile up.",
      "change-2": "**It's back,** but it only gains one reading per second on the backlog.",
      end: "**Five minutes later, it still hasn't caught up** on one lost minute.",
    },
  },
};

export const guesses: Readonly<Record<string, Guess>> = {
  "slowdown-under-a-rate-limit": {
    claim: "a-rate-limit-misses-slow-work",
    question:
      "With the rate limit, 80 requests arrive per second, and clients wait a full second. How slow can a request get before most of them time out?",
    slider: slider("slower", "A request takes", [100, 200, 10], " ms"),
    measures: "answered",
    caption: "The percentage of requests served in time.",
    target: { atLeast: 50 },
    runs: 3,
    sweep: [99.9, 99.9, 95.9, 0, 0, 0, 0, 0, 0, 0, 0],
    answer: "Just {}. Past 125 ms, ten workers can't finish 80 per second, and the queue grows without end.",
  },
};
