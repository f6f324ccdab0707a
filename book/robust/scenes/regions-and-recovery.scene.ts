import type { ClaimScene, QueuePicture } from "@fieldbook/lab/internal";

const labels = {
  clients: "Clients",
  load: "{busy}% of 600/s",
  queue: "Queue",
  workers: "400/s",
  comparison: "Wait: #. Clients leave after **{timeout} s**.",
};

export const lostZoneScene: ClaimScene<QueuePicture> = {
  title: "Losing one zone of three",
  setup: "Six machines serve 100 requests per second each, and clients wait up to {timeout} s for a response.",
  result: "In the last 15 s, #served% of requests are served in time",
  sliders: [
    { parameter: "busy", label: "Utilization before the failure", from: 40, to: 90, step: 5 },
    { parameter: "timeout", label: "Clients wait up to", from: 0.5, to: 3, step: 0.25, sets: "timeout", scale: 1_000 },
  ],
  picture: {
    kind: "queue",
    room: 880,
    workers: 4,
    timeout: 1_000,
    labels,
    chart: { shows: "time", from: 0, until: 39_000, step: 1_000, max: 3_000, settledAt: 24_000 },
  },
  description:
    "Requests wait in a queue for the machines that are still up. A chart compares the wait with the timeout.",
  clock: { unit: "ms", show: "s" },
  from: 0,
  until: 39_000,
  seconds: 24,
  captions: {
    start: "**A zone is down.** 480 requests arrive per second and 400 are served, so the queue grows.",
    late: "**The wait passes 1 s.** From now on, clients leave before their turn comes.",
    rejected: "**The queue is full, and two seconds long.** Every request in it will be too late.",
    end: "**Four healthy machines work flat out, and nobody gets a response.**",
  },
  liveCaptions: {
    start: "**A zone is down,** so four machines are left.",
    late: "**A wait passes {timeout} s,** so its client leaves.",
    rejected: "**The queue is full,** so requests are rejected.",
  },
  explanations: [
    {
      when: { busy: [0, 65] },
      title: "Two zones can carry the load.",
      text: "Below two-thirds utilization, fewer than 400 requests arrive per second, so the queue keeps draining.",
    },
    {
      when: { short: true },
      title: "The excess is rejected, and the rest is served in time.",
      text: "The queue holds only 0.2 s of work, so the four machines spend all of their time on clients that are still waiting.",
    },
    {
      when: { timeout: [2.25] },
      title: "Clients now outwait a full queue.",
      text: "That only works because this queue holds 2 s of work and rejects the rest. A longer queue would fill past {timeout} s too, so the fix is the queue limit.",
    },
    {
      when: { "#served": [1] },
      title: "The wait has reached the timeout.",
      text: "More arrives than four machines can serve, so the queue grows toward its 2 s limit. Only requests that finish within {timeout} s count.",
    },
    {
      title: "The excess piles up until everyone waits too long.",
      text: "Any load above 400 per second fills the queue sooner or later. A full queue takes 2 s, and clients leave after {timeout} s.",
    },
  ],
  watch: {
    parameters: { lost: false },
    picture: { workers: 6, labels: { ...labels, workers: "3 zones: 600/s" } },
    title: "Six machines in three zones, at {busy}% utilization.",
    text: "Each machine serves 100 requests per second, and 480 arrive. Clients wait up to one second for a response.",
    captions: { start: "The machines keep up, so there's almost no queue.", end: "" },
  },
  why: {
    picture: { labels: { ...labels, workers: "2 zones left: 400/s" } },
    label: "80% utilization",
    title: "The excess piles up until everyone waits too long.",
    text: "On average, only 80 requests per second don't fit, but they stay in the queue, and every later request waits behind them.",
  },
  fixes: [
    {
      side: "control",
      label: "60% utilization",
      title: "Leave enough headroom for a lost zone.",
      text: "At {busy}% utilization, 360 requests arrive per second, and two zones can serve 400.",
      price: "The same traffic needs a third more machines.",
      picture: { labels: { ...labels, workers: "2 zones left: 400/s" } },
      captions: {
        start: "**A zone is down,** but the other four machines keep up.",
        end: "**The wait never gets near the timeout.**",
      },
    },
    {
      parameters: { short: true },
      label: "A short queue",
      title: "Reject the excess, and serve the rest in time.",
      text: "The queue holds only 0.2 s of work, so every request that gets in is served while its client is still there.",
      price: "Whatever doesn't fit is rejected until the zone is back.",
      picture: { limit: 90 },
      captions: {
        rejected: "**The queue is full after 0.2 s of work.** The excess is rejected immediately.",
        end: "**A sixth too little capacity now fails a sixth of the requests, on average.**",
      },
    },
  ],
};
