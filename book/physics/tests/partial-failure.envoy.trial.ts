import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, get } from "node:http";
import type { Server } from "node:http";
import type { AddressInfo } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { startEnvoy, trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";

/** Every nth request fails, with separate values for the fourth server and the others. 0 means none fail. */
interface Service {
  readonly fourth: number;
  readonly others: number;
  readonly rule: string;
}

const serverCount = 4;
/** Envoy compares the servers every ten seconds. */
const durationMs = 22_000;

/** Four servers shared by all services. The request path selects the service. */
async function startServers(services: ReadonlyMap<string, Service>): Promise<readonly Server[]> {
  const counts = new Map<string, number>();
  const servers = Array.from({ length: serverCount }, (_, index) =>
    createServer((request, response) => {
      const name = request.url!.slice(1);
      // Health checks always pass.
      const { fourth, others } = services.get(name) ?? { fourth: 0, others: 0 };
      const key = `${name} ${index}`;
      const count = (counts.get(key) ?? 0) + 1;
      counts.set(key, count);
      const every = index === 3 ? fourth : others;
      response.writeHead(every > 0 && count % every === 0 ? 500 : 200).end();
    }),
  );
  for (const server of servers) await once(server.listen(0, "127.0.0.1"), "listening");
  return servers;
}

function stopServers(servers: readonly Server[]): void {
  for (const server of servers) {
    server.closeAllConnections();
    server.close();
  }
}

const healthChecks =
  "health_checks: [{ interval: 1s, no_traffic_interval: 1s, timeout: 1s, healthy_threshold: 1, unhealthy_threshold: 3, http_health_check: { path: /health } }]\n";

/** Uses node:http, because on a busy machine fetch is too slow to reach the rule's request volume. */
const send = (url: string): Promise<void> =>
  new Promise((resolve, reject) => {
    get(url, (response) => response.resume().on("end", resolve)).on("error", reject);
  });

/** Sends up to 160 requests per second to each service. */
async function sendRequests(listener: string, names: readonly string[]): Promise<void> {
  const end = Date.now() + durationMs;
  while (Date.now() < end) {
    const requests = names.flatMap((name) => Array.from({ length: 8 }, () => send(`${listener}/${name}`)));
    await Promise.all([...requests, sleep(50)]);
  }
}

/** Envoy's success-rate rule only applies to five or more servers, so these cases need a larger cluster. */
async function testFiveServers({ blocks, dir, testCase, control }: TrialContext): Promise<void> {
  const rule = blocks["outlier-detection.yaml"]!;
  const clusters = { chapter: rule, defaults: rule.replace("  enforcing_success_rate: 0\n", "") };
  const counts = new Map<string, number>();
  let isBroken = false;
  let failures = 0;
  const servers = Array.from({ length: 5 }, (_, index) =>
    createServer((request, response) => {
      const key = `${request.url} ${index}`;
      const count = (counts.get(key) ?? 0) + 1;
      counts.set(key, count);
      const fails = isBroken ? index === 4 : index === 0 && count % 100 === 0;
      if (fails) failures += 1;
      response.writeHead(fails ? 500 : 200).end();
    }),
  );
  for (const server of servers) await once(server.listen(0, "127.0.0.1"), "listening");
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  const envoy = await startEnvoy(dir, clusters, ports);
  const assertBrokenServerIsEjected = async (cluster: string): Promise<void> => {
    failures = 0;
    for (let k = 0; k < 100; k += 1) await send(`${envoy.url}/${cluster}`);
    assert.ok(failures < 10, "the healthy server was ejected, so the broken one stayed in rotation");
  };
  try {
    await sendRequests(envoy.url, Object.keys(clusters));
    isBroken = true;
    await testCase("one of five servers fails 1% of its requests, and then another one breaks", async () => {
      await assertBrokenServerIsEjected("chapter");
      return "the broken one is ejected";
    });
    await control("without enforcing_success_rate", () => assertBrokenServerIsEjected("defaults"));
  } finally {
    await envoy.stop();
    stopServers(servers);
  }
}

/** Three healthy servers shed every request. The request path is the status code to return. */
async function testShedding({ blocks, dir, testCase, control }: TrialContext): Promise<void> {
  const rule = blocks["outlier-detection.yaml"]!;
  const servers = Array.from({ length: 3 }, () =>
    createServer((request, response) => response.writeHead(Number(request.url!.slice(-3))).end()),
  );
  for (const server of servers) await once(server.listen(0, "127.0.0.1"), "listening");
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  const envoy = await startEnvoy(dir, { shed429: rule, shed503: rule }, ports);
  const assertNoEjection = async (status: number): Promise<string> => {
    for (let sent = 0; sent < 30; sent += 1) {
      const response = await fetch(`${envoy.url}/shed${status}`);
      await response.arrayBuffer();
      assert.equal(response.status, status);
    }
    const ejected = await envoy.stat(`shed${status}`, "outlier_detection.ejections_enforced_total");
    assert.equal(ejected, 0, "Envoy ejects a healthy server for shedding load");
    return "all three servers stay in rotation";
  };
  try {
    await testCase("three servers shed load with 429", () => assertNoEjection(429));
    await control("shedding load with 503 instead", () => assertNoEjection(503));
  } finally {
    await envoy.stop();
    stopServers(servers);
  }
}

export default trial({
  tools: ["envoy"],
  async run(context) {
    const { blocks, dir, testCase, control } = context;
    const rule = blocks["outlier-detection.yaml"]!;
    const ruleWithout = (setting: string): string => rule.replace(new RegExp(`^ *${setting}:.*\n`, "m"), "");
    const services = new Map<string, Service>([
      ["healthy", { fourth: 50, others: 50, rule }],
      ["broken", { fourth: 1, others: 50, rule }],
      ["gray", { fourth: 10, others: 50, rule }],
      ["outage", { fourth: 3, others: 3, rule }],
      ["unenforced", { fourth: 3, others: 50, rule: ruleWithout("enforcing_failure_percentage") }],
      ["minhosts", { fourth: 3, others: 50, rule: ruleWithout("failure_percentage_minimum_hosts") }],
      ["maxpercent", { fourth: 3, others: 50, rule: ruleWithout("max_ejection_percent") }],
      ["uneject", { fourth: 3, others: 50, rule: ruleWithout("successful_active_health_check_uneject_host") }],
    ]);
    const servers = await startServers(services);
    const ports = servers.map((server) => (server.address() as AddressInfo).port);
    const clusters = Object.fromEntries([...services].map(([name, service]) => [name, healthChecks + service.rule]));
    const envoy = await startEnvoy(dir, clusters, ports);
    const countEjected = (service: string): Promise<number> =>
      envoy.stat(service, "outlier_detection.ejections_active");
    /** Waits long enough for the next health check to run. */
    const assertStaysEjected = async (service: string): Promise<void> => {
      for (let k = 0; k < 10; k += 1) {
        assert.equal(await countEjected(service), 1, "the failing server stays in rotation");
        await sleep(200);
      }
    };
    try {
      await sendRequests(envoy.url, [...services.keys()]);
      await testCase("normal traffic, with a 2% error rate on each server", async () => {
        assert.equal(await countEjected("healthy"), 0);
        return "no server is ejected";
      });
      await testCase("one of four servers returns an error for every request", async () => {
        assert.equal(await countEjected("broken"), 1);
        return "it's ejected";
      });
      await testCase("one of four servers fails 10% of its requests", async () => {
        await assertStaysEjected("gray");
        return "it's ejected";
      });
      await testCase("all four fail a third of their requests, because of a database outage", async () => {
        assert.equal(await countEjected("outage"), 1);
        return "one is ejected, and the others stay in rotation";
      });
      for (const [service, setting] of [
        ["unenforced", "enforcing_failure_percentage"],
        ["minhosts", "failure_percentage_minimum_hosts"],
        ["maxpercent", "max_ejection_percent"],
        ["uneject", "successful_active_health_check_uneject_host"],
      ] as const) {
        await control(`without ${setting}`, async () => {
          await assertStaysEjected(service);
        });
      }
    } finally {
      await envoy.stop();
      stopServers(servers);
    }
    await testFiveServers(context);
    await testShedding(context);
  },
});
