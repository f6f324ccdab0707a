import { defineExercise } from "../scenarios/define-exercise.ts";
import type { Model } from "../scenarios/model.ts";
import { checkLimiter } from "./check-limiter.ts";
import { burstSize, drawRequests, ratePerSecond, runLimiter } from "./limiter.ts";
import type { Burst, TokenBucketCode } from "./limiter.ts";

const send = (perSecond: number, from: number, until: number, client = "ada"): Burst => ({
  client,
  from,
  until,
  perSecond,
});

const model: Model<TokenBucketCode, readonly Burst[]> = {
  leavesOut: "There's one limiter, its clock is monotonic, and every request costs one token.",
  testCases: [
    { title: "A burst that spans two windows gets through twice", scenario: [send(100, 18, 23)] },
    { title: "A client that keeps sending never earns a token", scenario: [send(60, 1, 25)] },
    { title: "An idle client saves up without limit", scenario: [send(10, 1, 3), send(150, 302, 307)] },
    { title: "One client uses up another's tokens", scenario: [send(100, 1, 10, "bob"), send(30, 5, 10)] },
    { title: "A client under its limit is rejected", scenario: [send(150, 1, 2), send(9, 2, 45)] },
  ],
  cost: { label: "rejection rate", unit: "%" },
  reference: {
    allow({ clients }, { client, now }) {
      const { tokens = burstSize, refilledAt = now } = clients.get(client) ?? {};
      const available = Math.min(burstSize, tokens + ((now - refilledAt) / 1_000) * ratePerSecond);
      clients.set(client, { tokens: available >= 1 ? available - 1 : available, refilledAt: now });
      return available >= 1;
    },
  },
  generate: (random) =>
    ["ada", "bob", "ada", "bob"].map((client, index) => {
      const from = random.below(50, 0, index, 0);
      return send(5 + random.below(100, 0, index, 1), from, from + 2 + random.below(8, 0, index, 2), client);
    }),
  run(code, bursts, random) {
    const decisions = runLimiter(code, drawRequests(bursts, random));
    return {
      cost: (100 * decisions.filter(({ isAdmitted }) => !isAdmitted).length) / decisions.length,
      decisions: decisions.map(({ isAdmitted }) => Number(isAdmitted)),
      tally: {
        label: "requests admitted",
        times: decisions.filter(({ isAdmitted }) => isAdmitted).map(({ at }) => at),
      },
      failure: checkLimiter(code, decisions),
    };
  },
};

export const tokenBucket = defineExercise(
  {
    id: "token-bucket",
    chapter: "robust/rate-limiting",
    title: "Twice the limit",
    minutes: 15,
    question:
      "Each client may send a burst of 200 requests, and earns them back at 10 per second. This limiter counts in fixed windows, so a well-timed burst gets 400 through. Admit everything that a client is entitled to, and nothing more.",
    solved: "Every client gets its burst and its rate, whenever it sends.",
    hints: [
      "Give each client a bucket that starts with 200 tokens. An admitted request takes one.",
      "You don’t need a timer. Store when you last refilled the bucket, and add the tokens earned since then on each request.",
      "Compute `Math.min(200, tokens + (now - refilledAt) / 100)` without rounding. Take a token if there’s a whole one, and save the rest together with `now`.",
    ],
    explanation:
      "This is a token bucket with lazy refill. It needs two numbers per client and no timer. A full bucket is the same as no bucket, so a real limiter can evict any client that’s been idle for 20 s.",
    uses: [
      {
        name: "state.clients",
        description: "an empty Map for your data about each client. You can add other fields to `state`",
      },
      { name: "client", description: "the client’s name" },
      { name: "now", description: "ms since the limiter started. It never goes backward" },
      {
        name: "return",
        description: "`true` to admit the request, or `false` to reject it. You can be off by one second’s tokens",
      },
    ],
    handlers: ["allow"],
    helpers: {},
  },
  model,
);
