import type { ClaimScene, QueuePicture } from "@fieldbook/lab/internal";

export const retryStormScene: ClaimScene<QueuePicture> = {
  title: "The workers slow down for a few seconds",
  setup: "Every dot is a request. Its client waits one second for a response, and then retries.",
  result: "At 60 s, #served% of attempts succeed in time",
  sliders: [
    { parameter: "offered", label: "Users send", from: 10, to: 100, step: 5, unit: "/s" },
    { parameter: "dipSeconds", label: "The dip lasts", from: 1, to: 20, step: 1 },
    { parameter: "retries", label: "Retries per request", from: 0, to: 5, step: 1 },
  ],
  picture: {
    kind: "queue",
    room: 1_000,
    workers: 10,
    timeout: 1_000,
    hasRetries: true,
    labels: {
      clients: "Clients",
      load: "{offered} new/s",
      queue: "Queue",
      workers: "Workers",
      impaired: "Slowed",
      comparison: "Wait: #. Clients leave after **1 s**.",
    },
    chart: { shows: "arrivals", from: 14_000, until: 80_000, step: 2_000, max: 400 },
  },
  description: "Requests wait in a queue for ten workers. Clients that time out send retries into the same queue.",
  clock: { unit: "ms", show: "s", zero: 20_000 },
  from: 19_000,
  until: 80_000,
  seconds: 30,
  captions: {
    start: "The workers keep up, so every client is still there for its response.",
    danger: "**The workers slow to {dipCapacity} per second.** {offered} arrive, so the queue grows.",
    "first-timeout":
      "**The wait passes 1 s, so clients give up and retry.** Their abandoned requests stay in the queue.",
    restored: "**The workers are back to {capacity} per second,** but every request they pick up is abandoned.",
    end: "**A long wait makes clients retry, and retries keep the wait long.** Nothing is broken.",
  },
  liveCaptions: {
    danger: "**The workers slow to {dipCapacity} per second.**",
    "first-timeout": "**A wait passes 1 s,** so its client gives up.",
    restored: "**The workers are back to {capacity} per second.**",
  },
  explanations: [
    {
      when: { offered: [95], secondsToRecover: [0, 109] },
      title: "It gets past the dip, but has almost no capacity to spare.",
      text: "At {offered} requests per second, even a chance burst builds a queue that’s slow to drain, so requests can keep failing.",
    },
    {
      when: { secondsToRecover: [0, 1] },
      title: "The service is healthy as soon as the dip ends.",
      text: "The dip leaves too little backlog to keep clients waiting past their timeout, so the loop can’t hold.",
    },
    {
      when: { secondsToRecover: [0, 109] },
      title: "It recovers {secondsToRecover} s after the dip ends.",
      text: "Fewer attempts arrive than the workers can serve, and the difference drains the abandoned requests. The less there is to spare, the longer that takes.",
    },
    {
      when: { retries: 0 },
      title: "The backlog outlasts the dip, even without retries.",
      text: "At {offered} requests per second, the workers have little or no capacity left to drain the queue.",
    },
    {
      title: "The outage outlasts the dip by more than 100 s.",
      text: "Users send {offered} requests per second, and each arrives {amplification:1} times. That leaves little or no capacity to drain the queue.",
    },
  ],
  watch: {
    from: 14_000,
    until: 19_500,
    still: 19_000,
    seconds: 14,
    title: "{offered} requests per second, and workers for {capacity}.",
    text: "Every dot is a request. Its client waits one second for a response and then retries, up to three times. Right now, nobody has to.",
    captions: { end: "" },
  },
  why: {
    label: "Retry every failure",
    result: "never recovers",
    title: "It never recovers. The retries are now the overload.",
    text: "Clients leave before their turn comes, the workers serve their abandoned requests anyway, and the retries refill the queue.",
  },
  fixes: [
    {
      side: "control",
      label: "10% retry budget",
      result: "recovers in 34 s",
      title: "Send less, and the queue drains.",
      text: "One retry per ten requests makes 88 attempts per second, and the workers can serve {capacity}.",
      price: "The workers still have to clear every abandoned request first.",
      captions: {
        "first-timeout": "**Clients give up, but the budget soon runs out.** Only one request in ten is retried.",
        restored: "**The workers are back to {capacity} per second,** and fewer than that arrive. The queue shrinks.",
        drained: "**Responses arrive in time, so the retries stop.** The loop is gone.",
        end: "",
      },
    },
    {
      parameters: { queueBound: 50 },
      label: "A queue of 50",
      result: "recovers at once",
      title: "Waste less, and the retries stop.",
      text: "At full speed, a queue of {queueBound} takes half a second, so clients are still there when their turn comes.",
      price: "A burst that doesn't fit is rejected.",
      picture: { limit: 50 },
      captions: {
        "first-timeout": "",
        full: "**The queue is full at {queueBound}.** The rest are rejected immediately.",
        restored: "**The workers are back to {capacity} per second.** A full queue now takes only 0.5 s.",
        end: "**Responses arrive in time, so the retries stop.** The loop is gone.",
      },
    },
  ],
};
