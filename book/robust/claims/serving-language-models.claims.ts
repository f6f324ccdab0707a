import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, violated } from "@fieldbook/lab";
import { modelSlots } from "../scenarios/model-slots.scenario.ts";
import { prefixRouting } from "../scenarios/prefix-routing.scenario.ts";
import { generationRetries, tokenAdmission } from "../scenarios/serving-language-models.scenario.ts";
import { modelSlotsScene } from "../scenes/serving-language-models.scene.ts";

const reportsTakeEverySlot = claim({
  id: "long-requests-take-every-slot",
  scene: modelSlotsScene,
  description: "At 75% utilization, a few long requests in a shared pool make more than 1% of short ones time out.",
  experiment: modelSlots,
  parameters: { cap: 8 },
  expect: violated("responsive", { seeds: 40, atLeast: 38 }),
  label: "One pool",
  control: {
    label: "Keep 3 slots for chats",
    description: "With long requests limited to five of the eight slots, at most 1% of short ones time out.",
    parameters: { cap: 5 },
    expect: holds("responsive", { seeds: 40 }),
  },
  figure: { kind: "sweep", parameter: "reports", values: [0, 1, 2, 3, 4, 5, 6], metrics: ["timedOut"], runs: 5 },
  sources: ["kwon-2023"],
  leavesOut: "Clients that retry.",
  breaksWhen: "The server has many more slots at the same utilization, or it preempts long requests.",
});

const noWait = { value: 0, formula: "every admitted request fits in memory", seeds: 30 } as const;

const requestLimitsMissLargePrompts = claim({
  id: "request-limits-miss-large-prompts",
  description:
    "When a fifth of requests grow tenfold, a limit on requests in flight no longer keeps admitted requests " +
    "from queueing.",
  experiment: tokenAdmission,
  parameters: { limit: "requests" },
  expect: differs("wait", { ...noWait, by: 15 }),
  label: "Admit 40 requests",
  control: {
    label: "Admit 100,000 tokens",
    description: "A limit on tokens admits only what fits in memory, so admitted requests start immediately.",
    parameters: { limit: "tokens" },
    expect: agrees("wait", { ...noWait, within: 0.1 }),
  },
  figure: { kind: "sweep", parameter: "large", values: [0, 5, 10, 15, 20, 30], metrics: ["wait"], runs: 3 },
  sources: ["kwon-2023", "vllm-optimization"],
  leavesOut: "The time that prefill takes.",
  breaksWhen: "All requests are about the same size.",
});

const oneCache = { value: 15, formula: "60 cached / 400 conversations", seeds: 30 } as const;

const leastBusyMissesTheCache = claim({
  id: "least-busy-routing-misses-the-cache",
  description: "With least-busy routing, eight prefix caches have the hit rate of one.",
  experiment: prefixRouting,
  parameters: { sticky: false },
  expect: agrees("hits", { ...oneCache, within: 1 }),
  label: "Least busy server",
  control: {
    label: "Route by conversation",
    description: "With consistent hashing, each server caches only its own conversations, and nearly every turn hits.",
    parameters: { sticky: true },
    expect: differs("hits", { ...oneCache, by: 70 }),
  },
  figure: { kind: "sweep", parameter: "servers", values: [1, 2, 4, 6, 8, 12], metrics: ["hits"], runs: 30 },
  sources: ["vllm-prefix-caching"],
  leavesOut: "Instructions that all prompts share, which every server caches.",
  breaksWhen: "The servers share one cache, or each can hold every conversation.",
});

const wastedTokens = {
  value: 35.9,
  formula: "180 s · p / (180 s · p + 20 s − 80 s · p), p = e^(−60/20)",
  seeds: 100,
} as const;

const retriesWasteAThird = claim({
  id: "retried-generations-waste-a-third",
  description:
    "When the longest 5% of responses time out and are retried twice, over a third of all generated tokens are " +
    "thrown away.",
  experiment: generationRetries,
  parameters: { streams: false, reasoning: 50 },
  expect: agrees("wasted", { ...wastedTokens, within: 1.5 }),
  label: "Respond all at once",
  control: {
    label: "Stream the response",
    description:
      "If reasoning is half of each response, streaming halves the silence, and the timeout cuts off far fewer.",
    parameters: { streams: true, reasoning: 50 },
    expect: differs("wasted", { ...wastedTokens, by: 30 }),
  },
  figure: { kind: "sweep", parameter: "timeout", values: [15, 30, 60, 90, 120, 180], metrics: ["wasted"], runs: 5 },
  sources: ["nginx-proxy", "openai-node"],
  leavesOut: "Servers that keep generating after the connection closes, which waste even more.",
  breaksWhen: "A response’s length depends on chance rather than on its prompt, so a retry is usually shorter.",
});

const wastedReasoning = {
  value: 27.5,
  formula: "180 s · p / (180 s · p + 20 s − (t + 20 s) · p), t = 60 s / 0.9, p = e^(−t/20 s)",
  seeds: 100,
} as const;

const reasoningOutlastsTheTimeout = claim({
  id: "streaming-misses-silent-reasoning",
  description:
    "If 90% of a response is hidden reasoning, a 60 s timeout with two retries throws away over a quarter of all " +
    "generated tokens, even with streaming.",
  experiment: generationRetries,
  parameters: { streams: true, reasoning: 90, timeout: 60 },
  expect: agrees("wasted", { ...wastedReasoning, within: 1.5 }),
  label: "Wait 60 s for the first token",
  control: {
    label: "Wait 300 s",
    description: "A timeout that’s longer than the reasoning cuts almost nothing off.",
    parameters: { streams: true, reasoning: 90, timeout: 300 },
    expect: differs("wasted", { ...wastedReasoning, by: 25 }),
  },
  figure: {
    kind: "sweep",
    parameter: "reasoning",
    values: [0, 25, 50, 70, 80, 90, 100],
    metrics: ["wasted"],
    runs: 100,
  },
  sources: ["seer-2005"],
  leavesOut: "Dead servers, which a longer timeout is slower to detect.",
  breaksWhen: "The server streams its reasoning, or sends keepalives during it.",
});

export const claims: readonly Claim[] = [
  reportsTakeEverySlot,
  requestLimitsMissLargePrompts,
  leastBusyMissesTheCache,
  retriesWasteAThird,
  reasoningOutlastsTheTimeout,
];
