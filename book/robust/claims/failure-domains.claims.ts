import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, violated } from "@fieldbook/lab";
import { fullShards, threadPerPeer, hungNewsService } from "../scenarios/failure-domains.scenario.ts";
import { shuffleSharding } from "../scenarios/shuffle-sharding.scenario.ts";
import { shuffleShardingScene } from "../scenes/failure-domains.scene.ts";

const allServersFail = { value: 100, formula: "1,001 peers need more than 1,000 threads", seeds: 30 } as const;

const oneServerTooMany = claim({
  id: "one-server-too-many-stops-all",
  description:
    "If each server keeps a thread for every other server and is limited to 1,000 threads, the 1,002nd server takes them all down.",
  experiment: threadPerPeer,
  parameters: { servers: 1_002, cells: 1 },
  expect: agrees("failed", { ...allServersFail, within: 0.5 }),
  label: "One cell",
  control: {
    label: "Ten cells",
    description: "The servers are split into ten cells that know nothing about each other.",
    parameters: { servers: 1_002, cells: 10 },
    expect: differs("failed", { ...allServersFail, by: 90 }),
  },
  figure: {
    kind: "sweep",
    parameter: "servers",
    values: [200, 400, 600, 800, 1_001, 1_002, 1_200, 1_400],
    metrics: ["failed"],
  },
  knobs: ["cells"],
  sources: ["aws-2020"],
  leavesOut: "The hours it takes to restart every server.",
  breaksWhen: "Each server talks to only a few peers, no matter how many there are.",
});

/** The number of ways to choose two of eight instances. */
const pairs = (8 * 7) / 2;

const shuffledShards = claim({
  id: "one-in-twenty-eight",
  scene: shuffleShardingScene,
  description:
    "If each tenant gets two of eight instances, a tenant that crashes both of its own takes down one in 28 of the others.",
  experiment: shuffleSharding,
  parameters: { instances: 8, shard: 2 },
  expect: agrees("harmed", { value: 100 / pairs, formula: "1 / C(8, 2)", within: 0.2, seeds: 100 }),
  inFigure: "shards of two",
  label: "Two instances each",
  control: {
    inFigure: "all eight shared",
    label: "All eight shared",
    description: "One tenant's poison pill takes down everyone.",
    parameters: { instances: 8, shard: 8 },
    expect: differs("harmed", { value: 100 / pairs, formula: "1 / C(8, 2)", by: 90, seeds: 100 }),
  },
  figure: { kind: "sweep", parameter: "shard", values: [1, 2, 3, 4, 5, 6, 7, 8], metrics: ["harmed"], runs: 10 },
  sources: ["maccarthaigh-2019"],
  breaksWhen: "The request also takes down something all instances depend on, such as a database.",
});

const fullShardsFail = claim({
  id: "full-shards-pass-the-failure-on",
  description:
    "When two of eight servers at 85% utilization go down, fewer than 90% of requests succeed, even though almost no customer has lost both servers.",
  experiment: fullShards,
  parameters: { busy: 85 },
  expect: violated("serves", { seeds: 5, atLeast: 5 }),
  label: "85% utilization",
  control: {
    label: "60% utilization",
    description: "At 60% utilization, the servers have enough headroom to absorb the load from the two that are down.",
    parameters: { busy: 60 },
    expect: holds("serves", { seeds: 5 }),
  },
  figure: {
    kind: "time",
    panel: "Successful requests",
    run: "{answered:0}% successful",
    reference: "requests",
    loss: "below",
  },
  sources: ["maccarthaigh-2019"],
  leavesOut: "Retries, which would make it worse.",
  breaksWhen: "Servers shed what they can't finish in time. Then only the excess fails.",
});

const hungDependencyNeedsBulkhead = claim({
  id: "news-that-nobody-needs-stop-all",
  description:
    "When an optional news service hangs, every page that shows news hangs too, unless a bulkhead limits how many threads can wait for it.",
  experiment: hungNewsService,
  parameters: { own: false },
  expect: violated("serves", { seeds: 5, atLeast: 5 }),
  label: "One shared thread pool",
  control: {
    label: "Eight threads for news",
    description: "At most eight threads per server can wait for news.",
    parameters: { own: true },
    expect: holds("serves", { seeds: 5 }),
  },
  figure: {
    kind: "time",
    panel: "Successful requests",
    run: "{answered:0}% loaded",
    reference: "requests",
    loss: "below",
  },
  sources: ["aws-cells"],
  breaksWhen: "The timeout is short enough that some threads are always free.",
});

export const claims: readonly Claim[] = [oneServerTooMany, shuffledShards, fullShardsFail, hungDependencyNeedsBulkhead];
