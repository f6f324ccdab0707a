import type { ClaimScene, QueuePicture } from "@fieldbook/lab/internal";

export const utilizationScene: ClaimScene<QueuePicture> = {
  title: "One server, with random arrivals",
  setup: "The server can handle 100 requests per second.",
  result: "Over the whole 200 s run, the average wait is {wait:1} times the work",
  sliders: [
    { parameter: "load", label: "Utilization", from: 30, to: 95, step: 5 },
    { parameter: "variation", label: "The work varies by", from: 0, to: 100, step: 25 },
  ],
  picture: {
    kind: "queue",
    room: 40,
    workers: 1,
    labels: {
      clients: "Clients",
      load: "{load}/s",
      queue: "Queue",
      workers: "Server",
      comparison: "Wait: #. The work takes about **10 ms**.",
    },
    chart: { shows: "time", from: 20_000, until: 30_000, step: 125, max: 300 },
  },
  description:
    "Requests arrive at random and wait for one server. A chart shows the wait, and when the server is idle.",
  clock: { unit: "ms", zero: 20_000 },
  from: 20_000,
  until: 30_000,
  still: 28_900,
  seconds: 24,
  captions: {
    start: "Requests arrive at random, so they come in clumps.",
    clump: "**A clump arrives faster than the server can work,** so a queue forms.",
    backlog: "**The next clump arrives before the last one is cleared,** so the waits add up.",
    end: "**This run's average wait is {wait:1} times the work.** It varies from run to run.",
  },
  liveCaptions: {
    clump: "**A clump arrives faster than the server can work,** so a queue forms.",
    idle: "**The server catches up and goes idle.**",
  },
  explanations: [
    {
      when: { wait: [0, 1.5] },
      title: "Idle time erases most clumps.",
      text: "Short queues form by chance, but the server usually clears one before the next arrives.",
    },
    {
      when: { variation: [0, 50] },
      title: "Steadier work shortens the wait, but can’t remove it.",
      text: "Few requests get stuck behind a long one. Arrivals still come in clumps, so at best the wait halves.",
    },
    {
      title: "One clump waits behind the last.",
      text: "The server can only catch up in time that it would have spent idle. Each time you halve the idle time, the wait roughly doubles.",
    },
  ],
  watch: {
    parameters: { load: 50 },
    title: "At 50% utilization, idle time erases every clump.",
    text: "The server can handle 100 requests per second. Short queues form by chance, and they're gone before the next clump arrives.",
    captions: {
      backlog: "",
      idle: "**The server catches up and goes idle.** The next clump starts from an empty queue.",
    },
  },
  why: {
    label: "90% utilization",
    title: "There's almost no idle time to catch up in.",
    text: "A backlog only shrinks at the rate of the spare capacity. With 10% to spare, the next clump usually arrives first and waits behind the last one.",
  },
  fixes: [
    {
      side: "control",
      label: "80% utilization",
      title: "Twice the idle time clears a backlog twice as fast.",
      text: "The load is only a ninth lower, but the spare capacity has doubled.",
      price: "The same traffic needs an eighth more capacity.",
      captions: { backlog: "**Backlogs still form,** but the server clears them sooner." },
    },
    {
      parameters: { load: 70 },
      label: "70% utilization",
      title: "Most clumps are gone before the next one.",
      text: "The server goes idle often, and each time, the queue starts again from zero.",
      price: "You pay for a server that's idle 30% of the time.",
      captions: { backlog: "**Backlogs are now short and rare.**" },
    },
  ],
};
