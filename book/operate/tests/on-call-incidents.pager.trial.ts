import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { Supervisor } from "@fieldbook/processes";
import { freePort, trial, tryAlerts } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";

/** Records each notification's path, time, and PagerDuty incident key. */
async function startReceivers() {
  const messages: { readonly path: string; readonly at: number; readonly incident?: string }[] = [];
  const respond = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const { dedup_key: incident } = (await json(request)) as { readonly dedup_key?: string };
    messages.push({ path: request.url!, at: Date.now(), ...(incident === undefined ? {} : { incident }) });
    // The key is revoked once the first heartbeat has arrived.
    const isRevoked = request.url === "/revoked-key" && messages.some(({ path }) => path === "/heartbeat-revoked");
    response.statusCode = isRevoked ? 400 : 202;
    response.end("{}");
  };
  const server = createServer((request, response) => void respond(request, response));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const countSince = (path: string, since: number): number =>
    messages.filter((message) => message.path === path && message.at >= since).length;
  const waitFor = async (path: string, count: number, seconds: number): Promise<number> => {
    const deadline = Date.now() + 1000 * seconds;
    while (countSince(path, 0) < count && Date.now() < deadline) await sleep(100);
    return countSince(path, 0);
  };
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    countSince,
    waitFor,
    countIncidents: (path: string): number =>
      new Set(messages.flatMap((message) => (message.path === path ? [message.incident] : []))).size,
    stop: () => {
      server.closeAllConnections();
      server.close();
    },
  };
}

const firingRules = `groups:
  - name: firing
    rules:
      - { alert: PaymentsFailing, expr: vector(1), labels: { severity: page } }
      - { alert: PaymentsFailing, expr: vector(1), labels: { severity: page, cluster: west } }
      - { alert: LoginsFailing, expr: vector(1), labels: { severity: critical } }
      - { alert: CanaryPassed, expr: vector(1), labels: { severity: none } }
      - { alert: Watchdog, expr: vector(1), labels: { severity: none } } # from another rule set
`;

type Receivers = Awaited<ReturnType<typeof startReceivers>>;

/** Shortens a minute to two seconds, and points every receiver at the local mock. */
const toTestConfig = (
  config: string,
  dir: string,
  { url }: Receivers,
  [heartbeatPath, pagerPath]: [string, string],
): string =>
  `global: { pagerduty_url: "${url}/${pagerPath}" }\n${config}`
    .replaceAll("1m", "2s")
    .replaceAll("50s", "1s")
    .replace("route:\n", "route:\n  group_wait: 1s\n") // the default is 30 s
    .replace("https://heartbeat.example/your-check-id", `${url}/${heartbeatPath}`)
    .replace("https://tickets.example/alerts", `${url}/tickets`)
    .replace("/etc/alertmanager/pagerduty-key", join(dir, "key"));

/** Starts Prometheus with the chapter's rules, and one Alertmanager per config. */
async function startAlerting(dir: string, configs: readonly string[]) {
  const supervisor = new Supervisor("alerting");
  const launch = (program: string, args: readonly string[]) => supervisor.start(program, args, { cwd: dir });
  const targets: string[] = [];
  for (const [index, config] of configs.entries()) {
    const address = `127.0.0.1:${await freePort()}`;
    const name = `alertmanager-${index}`;
    writeFileSync(join(dir, `${name}.yml`), config);
    const listenArgs = [`--web.listen-address=${address}`, "--cluster.listen-address="];
    launch("prometheus-alertmanager", [`--config.file=${name}.yml`, `--storage.path=${name}`, ...listenArgs]);
    targets.push(address);
  }
  writeFileSync(join(dir, "key"), "key");
  writeFileSync(join(dir, "firing.yaml"), firingRules);
  const prometheusConfig = {
    global: { evaluation_interval: "1s", scrape_interval: "1s" },
    scrape_configs: [{ job_name: "alertmanager", static_configs: [{ targets }] }],
    rule_files: ["watchdog.yaml", "firing.yaml"],
    alerting: { alertmanagers: [{ static_configs: [{ targets }] }] },
  };
  writeFileSync(join(dir, "prometheus.yml"), JSON.stringify(prometheusConfig));
  const prometheus = launch("prometheus", [
    "--config.file=prometheus.yml",
    "--storage.tsdb.path=data",
    "--rules.alert.resend-delay=1s",
    `--web.listen-address=127.0.0.1:${await freePort()}`,
  ]);
  return { prometheus, alertmanager: targets[0]!, stop: () => supervisor.close() };
}

async function testRevokedKey({ blocks, dir: parentDir }: TrialContext, receivers: Receivers): Promise<string> {
  const dir = join(parentDir, "revoked");
  mkdirSync(dir);
  writeFileSync(join(dir, "watchdog.yaml"), blocks["watchdog.yaml"]!);
  const config = toTestConfig(blocks["alertmanager.yml"]!, dir, receivers, ["heartbeat-revoked", "revoked-key"]);
  // The failure counter has to rise after the first scrape.
  const fastRetryConfig = config.replace("route:\n", "route:\n  group_interval: 1s\n  repeat_interval: 1s\n");
  const { prometheus, alertmanager, stop } = await startAlerting(dir, [fastRetryConfig]);
  try {
    assert.ok((await receivers.waitFor("/heartbeat-revoked", 1, 60)) > 0);
    await prometheus.waitUntil("the watchdog alert has stopped", async () => {
      const active = await (await fetch(`http://${alertmanager}/api/v2/alerts`)).text();
      return active.includes("PaymentsFailing") && !active.includes('{"name":"dead-mans-switch"}');
    });
    return "the watchdog alert stops, even if another rule has the same name";
  } finally {
    await stop();
  }
}

const heartbeat = {
  exp_labels: { severity: "heartbeat" },
  exp_annotations: { summary: "Always firing. If it stops arriving, alerting is broken" },
};

/** Builds a promtool scenario from each Alertmanager's count of failed pages. The result is checked at minute 30. */
const buildScenario = (name: string, failedPages: readonly string[], expected: "fires" | "stops") => ({
  name,
  interval: "1m",
  input_series: [
    ...failedPages.map((values, instance) => ({
      series: `alertmanager_notifications_failed_total{integration="pagerduty", instance="${instance}"}`,
      values,
    })),
    // Failed tickets must not affect the heartbeat.
    { series: 'alertmanager_notifications_failed_total{integration="webhook"}', values: "0+1x30" },
  ],
  alert_rule_test: [{ eval_time: "30m", alertname: "Watchdog", exp_alerts: expected === "fires" ? [heartbeat] : [] }],
});

const watchdogTest = JSON.stringify({
  rule_files: ["watchdog.yaml"],
  tests: [
    buildScenario("the ticket system is down, but no page has failed", ["0x30"], "fires"),
    buildScenario("one scrape of Alertmanager fails", ["0x29 stale"], "fires"),
    buildScenario("Alertmanager restarts, which resets its failure count", ["4x24 0x5"], "fires"),
    buildScenario("one of two Alertmanagers is retired", ["0x30", "0x5 stale"], "fires"),
    buildScenario("a page failed 20 minutes ago, and none has failed since", ["0x9 1x20"], "fires"),
    buildScenario("one of two Alertmanagers can't deliver a page", ["0x30", "0x19 1x10"], "stops"),
    buildScenario("Prometheus keeps running but stops scraping Alertmanager", ["0x10"], "stops"),
    buildScenario("Prometheus has never scraped Alertmanager", [], "stops"),
  ],
});

export default trial({
  tools: ["prometheus", "promtool", "promtool3", "alertmanager"],
  async run(context) {
    const { blocks, dir, testCase, control } = context;
    await tryAlerts("watchdog-test.json", watchdogTest).run(context);
    const config = blocks["alertmanager.yml"]!;
    const withDefaults = config.replaceAll(/^ +(?:group_interval|repeat_interval|group_by):.*\n/gmu, "");
    assert.notEqual(withDefaults, config);
    const receivers = await startReceivers();
    const { prometheus, stop } = await startAlerting(dir, [
      toTestConfig(config, dir, receivers, ["heartbeat", "pager"]),
      toTestConfig(withDefaults, dir, receivers, ["heartbeat-defaults", "pager-defaults"]),
    ]);
    try {
      await testCase("alerting works", async () => {
        assert.ok((await receivers.waitFor("/heartbeat", 4, 40)) >= 4);
        return "the external service gets a notification every minute";
      });
      await testCase("customers can't pay", async () => {
        assert.ok((await receivers.waitFor("/pager", 1, 20)) > 0, "no page arrived");
        assert.equal(receivers.countSince("/tickets", 0), 0);
        return "on-call is paged, and neither the watchdog nor a passing canary opens a ticket";
      });
      await testCase("customers can't log in either, and that alert's severity is \"critical\"", async () => {
        await receivers.waitFor("/pager", 3, 20);
        assert.equal(receivers.countIncidents("/pager"), 3);
        return "it's a separate incident, and so is the same alert in another cluster";
      });
      await control("without group_by", async () => {
        assert.ok((await receivers.waitFor("/pager-defaults", 1, 20)) > 0);
        assert.equal(
          receivers.countIncidents("/pager-defaults"),
          3,
          "all three problems become one incident and one page",
        );
      });
      await control("without the shorter intervals", () => {
        const count = receivers.countSince("/heartbeat-defaults", 0);
        assert.ok(
          count > 1,
          `the external service was notified ${count === 1 ? "once" : "never"}, and then not for hours`,
        );
      });
      await testCase("Prometheus dies", async () => {
        await prometheus.kill();
        await sleep(7000);
        const since = Date.now();
        await sleep(4000);
        assert.equal(receivers.countSince("/heartbeat", since), 0);
        return "the notifications stop, so the external service would call";
      });
      await testCase("PagerDuty rejects every page because its key was revoked", () =>
        testRevokedKey(context, receivers),
      );
    } finally {
      await stop();
      receivers.stop();
    }
  },
});
