import type { ClaimScene, QueuePicture } from "@fieldbook/lab/internal";

export const stampedeScene: ClaimScene<QueuePicture> = {
  title: "A popular page expires",
  setup: "The database has eight CPUs, and can rebuild the page in 400 ms if it has one to spare.",
  result: "After 12 s, #served% of requests are served in time",
  sliders: [
    { parameter: "connections", label: "Database connections", from: 5, to: 100, step: 5, sets: "workers" },
    { parameter: "readers", label: "Requests", from: 20, to: 200, step: 20, unit: "/s" },
  ],
  picture: {
    kind: "queue",
    room: 480,
    workers: 100,
    timeout: 2_000,
    compares: "work",
    labels: {
      clients: "Clients",
      load: "{readers}/s",
      queue: "Waiting to connect",
      workers: "Database",
      comparison: "Query time: #. Clients leave after **2 s**.",
    },
    chart: { shows: "time", from: 0, until: 12_000, step: 500, max: 5_500 },
  },
  description:
    "Requests for one page go to a cache. On a miss, they wait for a database connection and rebuild the page.",
  clock: { unit: "ms", show: "s" },
  from: 0,
  until: 12_000,
  seconds: 18,
  captions: {
    start: "**The page expires.** Every request misses and starts the same 400 ms query.",
    discarded:
      "**The first query finishes, but its client has left,** so nothing is cached. Another miss takes its place.",
    cached: "**A query finishes in time and fills the cache.** New requests stop there.",
    end: "**{connections} queries share eight CPUs, so each takes 5 s.** None ever refills the cache.",
  },
  liveCaptions: {
    start: "**The page expires.**",
    discarded: "**A query finishes, but its client has left,** so nothing is cached.",
    cached: "**A query finishes in time and fills the cache.**",
  },
  explanations: [
    {
      when: { together: true },
      title: "One query rebuilds the page for everyone.",
      text: "Only the first miss reaches the database, so neither the traffic nor the number of connections matters.",
    },
    {
      when: { "#served": [0, 50] },
      title: "No query finishes in time, so the cache stays empty.",
      text: "Once more than 40 queries share eight CPUs, each takes over 2 s. Its client leaves, and another miss takes its place.",
    },
    {
      when: { connections: [0, 40] },
      title: "The connection limit lets a query finish in time.",
      text: "At most {connections} queries share the eight CPUs, so the first is done within 2 s and fills the cache.",
    },
    {
      title: "The first query finishes before the crowd builds up.",
      text: "At {readers} requests per second, it gets enough of a head start to fill the cache. More traffic would take that away.",
    },
  ],
  goal: {
    text: "Keep 100 connections, and find the most traffic at which the page gets back into the cache.",
    parameter: "readers",
    when: { "#served": [95] },
    limit: 40,
    done: "At 40 per second, the first query finishes in time. At 60, none does. There’s no gradual decline to warn you.",
  },
  watch: {
    parameters: { together: true },
    from: 12_000,
    until: 20_000,
    seconds: 12,
    picture: { chart: { shows: "time", from: 12_000, until: 24_000, step: 500, max: 5_500 } },
    title: "The cache answers everything, and the database is idle.",
    text: "One popular page gets {readers} requests per second. The database has {connections} connections and eight CPUs, and can rebuild the page in 400 ms.",
    captions: { start: "Every request is a cache hit.", end: "" },
  },
  why: {
    label: "100 connections",
    title: "Everyone rebuilds the page, so nobody finishes in time.",
    text: "One finished query would end the stampede. But all of them slow each other down, and a result is only cached if its client is still waiting.",
  },
  fixes: [
    {
      side: "control",
      label: "20 connections",
      title: "Fewer queries at once finish sooner.",
      text: "{connections} queries on eight CPUs take a second each, so the first one finishes while its client is still there.",
      price: "Requests that were already waiting for a connection can still time out.",
      captions: { discarded: "", end: "" },
    },
    {
      parameters: { together: true },
      label: "Request coalescing",
      title: "One request rebuilds the page, and the rest share it.",
      text: "The database runs a single query, which takes 400 ms because it has a CPU to itself.",
      price: "If that one query hangs, every request for the page waits with it.",
      captions: { start: "**The page expires.** Only the first miss starts a query.", end: "" },
    },
  ],
};
