import { keyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { flag, integer } from "@fieldbook/lab";
import { generateArrivals, exponential } from "../../modeling/arrivals.ts";
import { smallModel } from "../../modeling/small-model.ts";
import { recordShutdown } from "./record-shutdown.ts";

/** Devices that wait for commands behind a NAT, which drops idle connections. */
export const idleDevices: AnyExperiment = smallModel({
  id: "idle-connections",
  title: "Idle connections behind a NAT",
  summary:
    "Twenty devices each hold a connection to the cloud for a week and wait for commands. A NAT drops idle " +
    "connections without notifying either end. A device only finds out when it sends a keepalive, and then reconnects.",
  leavesOut: "Packet loss, and the time it takes to reconnect.",
  parameters: {
    keepalive: integer(
      "keepalive time",
      { unit: "s", min: 10, max: 7_200, default: 7_200 },
      "How long a connection is idle before the device sends a probe.",
    ),
    nat: integer(
      "NAT idle timeout",
      { unit: "s", min: 30, max: 7_200, default: 350 },
      "How long the NAT remembers a connection with no traffic.",
    ),
    every: integer(
      "time between commands",
      { unit: "min", min: 10, max: 600, default: 60 },
      "The average for each device.",
    ),
  },
  metrics: { lost: { label: "commands that don’t arrive", unit: "%", digits: 0 } },
  chart: { metric: "lost", parameter: "keepalive", at: [60, 300, 600, 1_800, 3_600, 7_200] },
  measure({ keepalive, nat: natTimeout, every: commandMinutes }, seed) {
    const random = keyedRandom(seed);
    let sent = 0;
    let lost = 0;
    for (let device = 0; device < 20; device += 1) {
      let lastPacket = 0;
      for (const at of generateArrivals(random, device, commandMinutes * 60, 7 * 86_400)) {
        // Each probe either refreshes the NAT's entry or fails and makes the device reconnect.
        lastPacket += Math.floor((at - lastPacket) / keepalive) * keepalive;
        sent += 1;
        if (at - lastPacket > natTimeout) lost += 1;
        else lastPacket = at;
      }
    }
    return { lost: (100 * lost) / sent };
  },
});

/** A pool full of connections to a database host that has vanished. */
export const poolAfterFailover: AnyExperiment = smallModel({
  id: "pool-after-failover",
  title: "A connection pool after a failover",
  summary:
    "A service sends five queries per second through a pool of open connections. The database host loses power, " +
    "and a standby takes over. A query on an old connection holds it until TCP gives up. A request fails if " +
    "there’s no free connection.",
  leavesOut: "DNS caching, and pools that validate or replace connections in the background.",
  parameters: {
    giveUp: integer(
      "TCP gives up after",
      { unit: "s", min: 5, max: 1_000, default: 924 },
      "How long sent data can go unacknowledged. TCP_USER_TIMEOUT sets this.",
    ),
    failover: integer(
      "failover time",
      { unit: "s", min: 5, max: 300, default: 30 },
      "How long until the standby accepts connections.",
    ),
    size: integer("pool size", { min: 5, max: 100, default: 10 }, "All are open when the host loses power."),
  },
  metrics: { outage: { label: "time until the last failed request", unit: "s", digits: 0 } },
  chart: { metric: "outage", parameter: "giveUp", at: [10, 30, 120, 300, 600, 924] },
  measure({ giveUp: tcpTimeout, failover, size }, seed) {
    const querySeconds = 0.02;
    const connectTimeout = 1;
    const pool = Array.from({ length: size }, () => ({ halfOpen: true, busyUntil: 0 }));
    let outage = 0;
    for (const at of generateArrivals(keyedRandom(seed), 0, 0.2, 1_200)) {
      const slot = pool.find(({ busyUntil }) => busyUntil <= at);
      if (slot === undefined || slot.halfOpen || at < failover) outage = at;
      if (slot === undefined) continue;
      if (slot.halfOpen) slot.busyUntil = at + tcpTimeout;
      else slot.busyUntil = at + (at < failover ? connectTimeout : querySeconds);
      slot.halfOpen = false;
    }
    return { outage };
  },
});

/** Servers that are restarted when their liveness probe fails, during a database outage. */
export const livenessProbes: AnyExperiment = smallModel({
  id: "liveness-probes",
  title: "Liveness probes during a database outage",
  summary:
    "Ten servers share a database, which goes down briefly. Each server is probed every ten seconds and restarted " +
    "after three failures in a row. Probes are suspended while it starts. The service is up when the database " +
    "and at least one server are.",
  leavesOut: "Restart backoff, cold caches, and the load on the first server to return. All prolong the outage.",
  parameters: {
    deep: flag("probe queries the database", true, "Otherwise, it only checks that the process responds."),
    down: integer("database outage", { unit: "s", min: 5, max: 300, default: 45 }, "It then recovers on its own."),
    startup: integer(
      "startup time",
      { unit: "s", min: 5, max: 300, default: 120 },
      "How long a restarted server takes to serve requests again.",
    ),
  },
  metrics: {
    outage: { label: "service outage", unit: "s", digits: 0 },
    restarts: { label: "servers restarted", unit: "", digits: 0 },
  },
  chart: { metric: "outage", parameter: "down", at: [10, 20, 30, 45, 60, 90, 120] },
  measure({ deep, down: downSeconds, startup }, seed) {
    const random = keyedRandom(seed);
    const servers = Array.from({ length: 10 }, (_, index) => ({
      phase: Math.floor(random.unit(1, index) * 10),
      failures: 0,
      upAt: 0,
    }));
    let outage = 0;
    let restarts = 0;
    for (let now = 0; now < downSeconds + startup; now += 1) {
      for (const server of servers) {
        if (now < server.upAt || now % 10 !== server.phase) continue;
        server.failures = deep && now < downSeconds ? server.failures + 1 : 0;
        if (server.failures < 3) continue;
        server.failures = 0;
        server.upAt = now + startup;
        restarts += 1;
      }
      if (now < downSeconds || servers.every(({ upAt }) => now < upAt)) outage += 1;
    }
    return { outage, restarts };
  },
});

/** A rolling deployment in which the load balancer learns late that a server is stopping. */
export const rollingDeployment: AnyExperiment = smallModel({
  id: "shutdown-during-deployment",
  title: "Shutting down during a deployment",
  summary:
    "A deployment replaces 20 servers, one at a time. Each gets 50 requests per second, which take 200 ms on " +
    "average. After SIGTERM, the load balancer keeps sending requests until it learns that the server is " +
    "stopping. SIGKILL follows after 30 s.",
  leavesOut: "Retries by the load balancer, and long-lived streams.",
  parameters: {
    delay: integer(
      "delay before closing",
      { unit: "s", min: 0, max: 20, default: 0 },
      "How long the server keeps accepting requests after SIGTERM.",
    ),
    lag: integer(
      "load balancer lag",
      { unit: "s", min: 0, max: 20, default: 2 },
      "How long the load balancer keeps sending requests after SIGTERM.",
    ),
    finishes: flag("finish requests in flight", true, "Otherwise, the server exits as soon as it stops accepting."),
  },
  metrics: { failed: { label: "failed requests per deployment", unit: "", digits: 0 } },
  chart: { metric: "failed", parameter: "delay", at: [0, 1, 2, 3, 5] },
  measure({ delay, lag, finishes: drains }, seed, record) {
    const random = keyedRandom(seed);
    const sigterm = 3;
    const closesAt = sigterm + delay;
    const exitsAt = drains ? sigterm + 30 : closesAt;
    let failed = 0;
    for (let server = 0; server < 20; server += 1) {
      const arrivals = generateArrivals(random, server, 1 / 50, sigterm + lag);
      if (record && server === 0) recordShutdown(record, { sigterm, closesAt, removedAt: sigterm + lag, arrivals });
      for (const [request, at] of arrivals.entries()) {
        if (at < closesAt && at + exponential(random, 0.2, 2, server, request) <= exitsAt) continue;
        failed += 1;
        record?.({ kind: "mark", at, name: "failed" });
      }
    }
    return { failed };
  },
});
