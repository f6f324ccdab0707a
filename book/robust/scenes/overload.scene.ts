import type { ClaimScene, QueuePicture } from "@fieldbook/lab/internal";

export const loginsScene: ClaimScene<QueuePicture> = {
  title: "Logins and statistics share a queue",
  setup:
    "The workers can handle 100 requests per second. A user is waiting for each login, but nobody is waiting for the statistics.",
  result: "#served% of logins succeed",
  sliders: [
    { parameter: "statistics", label: "Statistics", from: 10, to: 200, step: 10, unit: "/s" },
    { parameter: "loginRate", label: "Logins", from: 10, to: 120, step: 10, unit: "/s" },
  ],
  picture: {
    kind: "queue",
    room: 20,
    workers: 20,
    timeout: 3_000,
    groups: ["logins", "stats"],
    labels: {
      clients: "Clients",
      load: "{loginRate} logins/s",
      queue: "Room for 20",
      workers: "Workers",
      comparison: "Blue is a login, and gray is statistics. Wait: #.",
    },
    chart: { shows: "arrivals", from: 0, until: 12_000, step: 500, max: 240 },
  },
  description: "Logins and statistics share one queue and one pool of workers.",
  clock: { unit: "ms", show: "s" },
  from: 0,
  until: 12_000,
  seconds: 20,
  captions: {
    start: "Logins and statistics wait in the same queue.",
    "logins-rejected":
      "**The queue is full, mostly of statistics.** A login that arrives now is rejected like anything else.",
    end: "**Logins alone would fit easily,** but only #served% of them get in.",
  },
  liveCaptions: {
    "logins-rejected": "**The queue is full,** so a login is rejected.",
    "stats-rejected": "**Statistics are being rejected.**",
  },
  explanations: [
    {
      when: { "#served": [98], "#backgroundServed": [98] },
      title: "Nearly everything fits.",
      text: "The workers keep up, so it hardly matters what gets rejected first.",
    },
    {
      when: { ranked: false },
      title: "A full queue doesn’t care what it rejects.",
      text: "A free slot goes to whichever request arrives next, so a login has no better chance than a statistics report.",
    },
    {
      when: { "#served": [98] },
      title: "Statistics take the rejections, and logins find room.",
      text: "Statistics can’t push the queue past five, so they only get the capacity that logins leave.",
    },
    {
      title: "The logins alone fill the queue.",
      text: "Priorities decide who gets the capacity, but they don’t add any.",
    },
  ],
  watch: {
    parameters: { statistics: 30 },
    title: "40 logins and 30 statistics reports per second all fit.",
    text: "The workers can handle 100 requests per second. A user is waiting for each login, but nobody is waiting for the statistics.",
    captions: { "logins-rejected": "", end: "" },
  },
  why: {
    label: "One limit for everything",
    title: "A full queue doesn't care what it rejects.",
    text: "Four out of five arrivals are statistics, so they take four out of five free slots. Half of everything is rejected, including half the logins.",
  },
  fixes: [
    {
      side: "control",
      label: "Logins first",
      title: "Reject statistics early, and logins always find room.",
      text: "Statistics are rejected once five requests are queued. The other 15 slots are only for logins.",
      price:
        "Statistics are rejected first, #backgroundServed% of them get through, and every request needs a priority.",
      captions: {
        "logins-rejected": "",
        "stats-rejected": "**Five requests are queued, so statistics are rejected.** Logins still get in.",
        end: "**The load is the same,** but #served% of logins succeed.",
      },
    },
  ],
};
