import { keyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { choice, flag, integer } from "@fieldbook/lab";
import { exponential, generateArrivals } from "../../modeling/arrivals.ts";
import { smallModel } from "../../modeling/small-model.ts";

interface Admitted {
  readonly tokens: number;
  readonly start: number;
  readonly end: number;
}

const memory = 100_000;
const maxRequests = 40;
const smallRequest = 2_500;
const largeRequest = 25_000;

const countTokens = (requests: readonly Admitted[]): number => requests.reduce((sum, { tokens }) => sum + tokens, 0);

/** Returns when a request fits in memory. Requests start in the order they were admitted. */
function findStart(inFlight: readonly Admitted[], at: number, tokens: number): number {
  let start = Math.max(at, ...inFlight.map((request) => request.start));
  let used = countTokens(inFlight);
  for (const request of inFlight.toSorted((a, b) => a.end - b.end)) {
    if (used + tokens <= memory) break;
    used -= request.tokens;
    start = Math.max(start, request.end);
  }
  return start;
}

/** A gateway that limits either the requests or the tokens in flight. */
export const tokenAdmission: AnyExperiment = smallModel({
  id: "token-admission",
  title: "Admission by requests or by tokens",
  summary:
    "A model server has memory for 100,000 tokens, and queues any request that doesn’t fit. For ten minutes, two " +
    "requests arrive per second, and each runs for about 10 s. Small ones need 2,500 tokens, and large ones 25,000.",
  leavesOut: "Retries, and memory that grows during a response. Each request reserves all of its tokens up front.",
  parameters: {
    large: integer("large requests", { unit: "%", min: 0, max: 100, default: 20 }, "They have a log attached."),
    limit: choice(
      "the gateway admits",
      { requests: "up to 40 requests", tokens: "up to 100,000 tokens" },
      "requests",
      "It rejects anything over the limit.",
    ),
  },
  metrics: {
    wait: { label: "wait to start", unit: "s", digits: 0 },
    rejected: { label: "requests rejected", unit: "%", digits: 0 },
    largeRejected: { label: "large requests rejected", unit: "%", digits: 0 },
  },
  chart: { metric: "wait", parameter: "large", at: [0, 5, 10, 20, 30, 40] },
  measure({ large, limit }, seed) {
    const random = keyedRandom(seed);
    const arrivals = generateArrivals(random, 0, 0.5, 600);
    let inFlight: Admitted[] = [];
    let [totalWait, rejected, largeCount, largeRejected] = [0, 0, 0, 0];
    for (const [index, at] of arrivals.entries()) {
      const isLarge = 100 * random.unit(2, index) < large;
      const tokens = isLarge ? largeRequest : smallRequest;
      largeCount += Number(isLarge);
      inFlight = inFlight.filter(({ end }) => end > at);
      if (limit === "requests" ? inFlight.length >= maxRequests : countTokens(inFlight) + tokens > memory) {
        rejected += 1;
        largeRejected += Number(isLarge);
        continue;
      }
      const start = findStart(inFlight, at, tokens);
      totalWait += start - at;
      inFlight.push({ tokens, start, end: start + 5 + 10 * random.unit(3, index) });
    }
    return {
      wait: totalWait / (arrivals.length - rejected),
      rejected: (100 * rejected) / arrivals.length,
      largeRejected: (100 * largeRejected) / Math.max(1, largeCount),
    };
  },
});

/** Long responses behind a proxy that times out on silence. */
export const generationRetries: AnyExperiment = smallModel({
  id: "generation-retries",
  title: "Retrying a long response",
  summary:
    "A model generates 1,000 responses at 50 tokens per second. They take 20 s on average, and a few take much " +
    "longer. Each starts with reasoning, which isn’t sent. A proxy closes any connection that stays silent too " +
    "long, which stops the generation.",
  leavesOut: "Queueing, prefill, and stalls. A retry needs as many tokens as the first attempt.",
  parameters: {
    timeout: integer("proxy timeout", { unit: "s", min: 5, max: 300, default: 60 }, "The longest silence it allows."),
    retries: integer("retries", { min: 0, max: 5, default: 2 }, "Each one starts over."),
    streams: flag("stream the response", false, "The server sends each token of the answer as soon as it has it."),
    reasoning: integer(
      "hidden reasoning",
      { unit: "% of tokens", min: 0, max: 100, default: 50 },
      "Generated before the first token of the answer.",
    ),
  },
  metrics: {
    failed: { label: "requests that fail", unit: "%", digits: 0 },
    wasted: { label: "tokens thrown away", unit: "%", digits: 0 },
  },
  chart: { metric: "wasted", parameter: "timeout", at: [15, 30, 60, 90, 120, 180] },
  measure({ timeout, retries, streams, reasoning }, seed) {
    const random = keyedRandom(seed);
    const requests = 1_000;
    let [failed, useful] = [0, 0];
    for (let request = 0; request < requests; request += 1) {
      const work = exponential(random, 20, 1, request);
      // Later tokens are 20 ms apart, so the wait for the first byte is the longest silence.
      const firstByteAt = streams ? (work * reasoning) / 100 : work;
      if (firstByteAt > timeout) failed += 1;
      else useful += work;
    }
    const wasted = failed * (1 + retries) * timeout;
    return { failed: (100 * failed) / requests, wasted: (100 * wasted) / (wasted + useful) };
  },
});
