import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs } from "@fieldbook/lab";
import { emptyRegistry, negativeCaching, rolloutBehindCaches } from "../scenarios/service-discovery.scenario.ts";
import { dnsCacheScene } from "../scenes/service-discovery.scene.ts";

const lastResolver = {
  value: 839.4,
  formula: "60 s × 100/101 for the last of 100 resolvers + 900 s − 120 s missing",
  seeds: 30,
} as const;

const negativeTtlExtendsOutage = claim({
  id: "negative-caching-outlasts-the-fix",
  description: "With a 15-minute negative TTL, a record that was missing for two minutes keeps failing for 14 more.",
  experiment: negativeCaching,
  parameters: { negativeTtl: 900 },
  expect: agrees("recovery", { ...lastResolver, within: 2 }),
  label: "Negative TTL of 15 minutes",
  control: {
    label: "Negative TTL of 30 s",
    description: "Resolvers ask again every 30 seconds, so they soon find the restored record.",
    parameters: { negativeTtl: 30 },
    expect: differs("recovery", { ...lastResolver, by: 800 }),
  },
  figure: { kind: "sweep", parameter: "negativeTtl", values: [30, 120, 300, 600, 900], metrics: ["recovery"], runs: 3 },
  sources: ["rfc-9077"],
  leavesOut: "Clients with an open connection, which don’t need to resolve the name.",
  breaksWhen: "No resolver asks while the record is missing, or you can flush every cache.",
});

const afterFirstPoll = { value: 95, formula: "1 − 15 s until the next poll / 300 s", seeds: 40 } as const;

const emptyListFailsRequests = claim({
  id: "an-empty-list-removes-every-backend",
  description:
    "Clients that accept an empty list from the registry fail almost every request, though the backends are healthy.",
  experiment: emptyRegistry,
  parameters: { keep: false },
  expect: agrees("failed", { ...afterFirstPoll, within: 1 }),
  label: "Accept every response",
  control: {
    label: "Keep the last list",
    description:
      "Clients keep using the backends they know. Only requests to those that have since been replaced fail.",
    parameters: { keep: true },
    expect: differs("failed", { ...afterFirstPoll, by: 90 }),
  },
  figure: { kind: "sweep", parameter: "empty", values: [1, 5, 15, 30, 60, 120], metrics: ["failed"], runs: 40 },
  sources: ["envoy-discovery"],
  leavesOut: "Clients that start during the outage and have no list to keep.",
  breaksWhen: "The registry returns errors until it has its data back.",
});

const everyCluster = { value: 100, formula: "3 bakes × 5 min < 20 min of cached responses", seeds: 30 } as const;

const cachesHideBadRollout = claim({
  id: "dns-caches-hide-a-bad-rollout",
  scene: dnsCacheScene,
  description:
    "A change that breaks DNS reaches every cluster if caches keep responding for longer than the rollout takes.",
  experiment: rolloutBehindCaches,
  parameters: { probe: false },
  expect: agrees("broken", { ...everyCluster, within: 0.1 }),
  label: "Gate on request errors",
  control: {
    label: "Also query DNS directly",
    description: "A query that bypasses the cache fails in the first wave, and the gate stops the rollout.",
    parameters: { probe: true },
    expect: differs("broken", { ...everyCluster, by: 98 }),
  },
  figure: { kind: "sweep", parameter: "bake", values: [2, 5, 8, 12, 16, 20, 25], metrics: ["broken"], runs: 1 },
  sources: ["openai-2024"],
  leavesOut: "Alerts on the DNS servers themselves, and an engineer who stops the rollout by hand.",
  breaksWhen: "The first wave bakes for longer than the caches keep serving.",
});

export const claims: readonly Claim[] = [negativeTtlExtendsOutage, emptyListFailsRequests, cachesHideBadRollout];
