import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs } from "@fieldbook/lab";
import {
  idleDevices,
  livenessProbes,
  poolAfterFailover,
  rollingDeployment,
} from "../scenarios/connections.scenario.ts";
import { shutdownScene } from "../scenes/connections.scene.ts";

const noneLost = { value: 0, formula: "every command arrives", seeds: 30 } as const;

const natDropsIdleConnections = claim({
  id: "default-keepalive-is-too-late",
  description: "With Linux’s default keepalive time, most commands to a mostly idle device behind a NAT don’t arrive.",
  experiment: idleDevices,
  parameters: { keepalive: 7_200 },
  expect: differs("lost", { ...noneLost, by: 90 }),
  label: "Default keepalive",
  control: {
    label: "Keepalive every minute",
    description: "Probes reset the NAT’s idle timer, so the connection stays open.",
    parameters: { keepalive: 60 },
    expect: agrees("lost", { ...noneLost, within: 0.1 }),
  },
  figure: {
    kind: "sweep",
    parameter: "keepalive",
    values: [60, 300, 600, 1_800, 3_600, 7_200],
    metrics: ["lost"],
    runs: 30,
  },
  sources: ["linux-tcp", "aws-long-connections"],
  leavesOut: "Commands that the cloud stores and resends after the device reconnects.",
  breaksWhen: "Other traffic, such as telemetry, uses the connection more often than the NAT’s idle timeout.",
});

const failoverOnly = { value: 30, formula: "the 30 s failover", seeds: 30 } as const;

const halfOpenPool = claim({
  id: "a-pool-outlasts-the-failover",
  description: "After a 30-second failover, a pool of half-open connections keeps a service down for about 15 minutes.",
  experiment: poolAfterFailover,
  parameters: { giveUp: 924 },
  expect: differs("outage", { ...failoverOnly, by: 850 }),
  label: "Linux defaults",
  control: {
    label: "TCP_USER_TIMEOUT of 30 s",
    description: "The kernel closes the dead connections, and the pool replaces them.",
    parameters: { giveUp: 30 },
    expect: agrees("outage", { ...failoverOnly, within: 1 }),
  },
  figure: { kind: "sweep", parameter: "giveUp", values: [10, 30, 120, 300, 600, 924], metrics: ["outage"], runs: 3 },
  sources: ["linux-tcp", "grpc-user-timeout"],
  leavesOut: "Queries that were acknowledged before the host vanished. Without keepalive, those wait forever.",
  breaksWhen: "The old host, or whichever host takes over its IP address, responds with a reset.",
});

const databaseOnly = { value: 45, formula: "the 45 s database outage", seeds: 30 } as const;

const livenessProbeExtendsOutage = claim({
  id: "liveness-probes-prolong-an-outage",
  description: "A liveness probe that queries the database restarts every server and triples a 45-second outage.",
  experiment: livenessProbes,
  parameters: { deep: true },
  expect: differs("outage", { ...databaseOnly, by: 90 }),
  label: "Probe queries the database",
  control: {
    label: "Probe checks the process",
    description: "The servers keep running and recover as soon as the database does.",
    parameters: { deep: false },
    expect: agrees("outage", { ...databaseOnly, within: 1 }),
  },
  figure: { kind: "sweep", parameter: "down", values: [10, 20, 30, 45, 60, 90, 120], metrics: ["outage"], runs: 5 },
  sources: ["kubernetes-probe", "kubernetes-restarts"],
  leavesOut: "Requests that don’t need the database. The restarts make those fail too.",
  breaksWhen: "The database recovers before the third failed probe, or servers start within a few seconds.",
});

const lateRequests = { value: 2_000, formula: "20 servers × 50 requests/s × 2 s", seeds: 40 } as const;

const abruptShutdownDropsRequests = claim({
  id: "finishing-requests-is-not-enough",
  description: "A server that closes its port on SIGTERM drops requests, even if it finishes all those in flight.",
  experiment: rollingDeployment,
  parameters: { delay: 0 },
  expect: agrees("failed", { ...lateRequests, within: 30 }),
  label: "Close the port immediately",
  control: {
    label: "Keep serving for 5 s",
    description: "The server keeps accepting requests until the load balancer has stopped sending them.",
    parameters: { delay: 5 },
    expect: differs("failed", { ...lateRequests, by: 1_999 }),
  },
  scene: shutdownScene,
  figure: { kind: "sweep", parameter: "delay", values: [0, 1, 2, 3, 5], metrics: ["failed"], runs: 3 },
  sources: ["kubernetes-restarts"],
  leavesOut: "Clients that keep a connection open and bypass the load balancer’s decision.",
  breaksWhen: "The load balancer retries refused connections, or removes the server before SIGTERM is sent.",
});

export const claims: readonly Claim[] = [
  natDropsIdleConnections,
  halfOpenPool,
  livenessProbeExtendsOutage,
  abruptShutdownDropsRequests,
];
