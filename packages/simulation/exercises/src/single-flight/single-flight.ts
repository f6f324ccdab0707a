import { defineExercise } from "../scenarios/define-exercise.ts";
import type { Model } from "../scenarios/model.ts";
import { getLatency, keys, runCache, timeout } from "./cache.ts";
import type { PageTraffic, SingleFlightCode } from "./cache.ts";
import { checkCache } from "./check-cache.ts";

const model: Model<SingleFlightCode, PageTraffic> = {
  leavesOut: "There's one cache server, pages aren't invalidated, and queries can fail but never hang.",
  testCases: [
    { title: "Every miss starts its own query", scenario: { pages: 1, perSecond: 200 } },
    { title: "A client gets another page", scenario: { pages: 2, perSecond: 20 } },
    { title: "A failed query strands the waiting requests", scenario: { pages: 1, perSecond: 200, failingQuery: 0 } },
    { title: "Unrelated pages wait for each other", scenario: { pages: keys.length, perSecond: 100 } },
  ],
  cost: { label: "error rate", unit: "%" },
  reference: {
    miss({ waiting }, request, ctx) {
      if (!waiting.has(request.key)) ctx.query(request);
      waiting.set(request.key, [...(waiting.get(request.key) ?? []), request]);
    },
    loaded({ waiting }, { request, page }, ctx) {
      for (const waiter of waiting.get(request.key)!) {
        if (page === undefined) ctx.fail(waiter);
        else ctx.respond(waiter, page);
      }
      waiting.delete(request.key);
    },
  },
  generate: (random) => ({
    pages: 1 + random.below(keys.length, 0, 0),
    perSecond: 5 + random.below(100, 0, 1),
    failingQuery: random.below(10, 0, 2),
  }),
  run(code, traffic, random) {
    const run = runCache(code, traffic, random);
    const failed = run.visits.filter((visit) => getLatency(visit) > timeout || visit.responses[0]!.page === undefined);
    return {
      cost: (100 * failed.length) / run.visits.length,
      decisions: [...run.queries.map(({ at }) => at), ...run.visits.map(({ responses }) => responses[0]?.at ?? -1)],
      tally: { label: "queries started", times: run.queries.map(({ at }) => at) },
      failure: checkCache(run),
    };
  },
};

export const singleFlight = defineExercise(
  {
    id: "single-flight",
    chapter: "robust/caching",
    title: "Stop the stampede",
    minutes: 15,
    question:
      "A popular page expires, and every miss starts the same 400 ms query. Run only one query per page at a time, and give every request its page within 2 s. Don’t serve expired pages. If a query fails, the requests that waited for it may fail too.",
    solved: "Each page is loaded once, however many requests are waiting for it.",
    hints: [
      "Only the first miss for a page has to start a query. The others can wait for its result.",
      "Keep a list of requests per key in `state.waiting`. If the key already has a list, a query is running.",
      "In `loaded`, respond to every request in the list and delete the key. Do both when the query fails too, or that page never loads again.",
    ],
    explanation:
      "This is request coalescing, which Go calls singleflight. The waiting requests share one query’s fate, so a real query also needs a timeout. With several cache servers, the database still gets one query from each.",
    uses: [
      { name: "state.waiting", description: "an empty Map for your own use. You can add other fields to `state`" },
      { name: "request.key, request.id", description: "the page’s path, and a unique number" },
      {
        name: "ctx.query(request)",
        description: "starts loading the request’s page. When the query ends, `loaded` gets the same request",
      },
      { name: "page", description: "the result, which is cached for you for 3 s, or `undefined` if the query failed" },
      { name: "ctx.respond(request, page)", description: "sends the page. Each request needs exactly one response" },
      { name: "ctx.fail(request)", description: "responds with an error" },
    ],
    handlers: ["miss", "loaded"],
    helpers: {},
  },
  model,
);
