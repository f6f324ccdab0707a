import assert from "node:assert/strict";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { Supervisor } from "@fieldbook/processes";
import { freePort, runProgram, trial } from "@fieldbook/test-servers";

/** A series, and its value at each scrape. */
type Series = readonly [name: string, valueAt: (scrape: number) => number];

const buildHistogram = (name: string, labels: string, perScrape: number, seconds: number): Series[] => [
  [`${name}_count{${labels}}`, (scrape) => scrape * perScrape],
  ...["0.1", "1", "2", "+Inf"].map((le): Series => [
    `${name}_bucket{${labels},le="${le}"}`,
    (scrape) => (le === "+Inf" || seconds <= Number(le) ? scrape * perScrape : 0),
  ]),
];
const buildRequests = (labels: string, perScrape: number, seconds: number): Series[] =>
  buildHistogram("http_request_duration_seconds", labels, perScrape, seconds);

const serverA = 'job="config",instance="a"';
const serverB = 'job="config",instance="b"';
const healthy = [
  ...buildRequests(`${serverA},code="200"`, 540, 0.05),
  ...buildRequests(`${serverA},code="404"`, 60, 0.05),
];
const restarted = healthy.map(([name, valueAt]): Series => [
  name.replace(serverA, serverB),
  (scrape) => valueAt(scrape < 8 ? scrape : scrape - 7),
]);
const incident: Series[] = [
  ...buildRequests(`${serverA},code="200"`, 150, 1.5),
  ...buildRequests(`${serverB},code="503"`, 450, 0.001),
  ...buildRequests('job="shop",code="200"', 60_000, 0.05),
  ...buildHistogram("dependency_call_duration_seconds", `${serverA},dependency="database"`, 150, 1.5),
  [`pool_connections_in_use{${serverA}}`, () => 2],
  [`pool_connections_in_use{${serverB}}`, () => 10],
  [`pool_connections_max{${serverA}}`, () => 10],
  [`pool_connections_max{${serverB}}`, () => 10],
  [`queue_oldest_message_timestamp_seconds{${serverA},queue="changes"}`, () => 120],
];
/** The incident's values that don't depend on when it's scraped. */
const incidentGraphs = {
  "job:http_errors:ratio5m": 0.75,
  "job:http_success_seconds:p50_5m": 1.5,
  "job:http_success_seconds:p99_5m": 1.99,
  "job_dependency:call_seconds:p99_5m": 1.99,
  "job_pool:connections_in_use:max_ratio": 1,
};

/** Builds a query that returns 1 if a graph shows the value, and nothing otherwise. */
const buildCheck = ([name, value]: [string, number]): string => `count(abs(${name}{job="config"} - ${value}) < 0.001)`;

async function checkGraphs(dir: string, rules: string, input: Series[], graphs: Record<string, number>): Promise<void> {
  const test = {
    interval: "1m",
    input_series: input.map(([series, valueAt]) => ({
      series,
      values: Array.from({ length: 11 }, (_, minute) => valueAt(minute)).join(" "),
    })),
    promql_expr_test: Object.entries(graphs).map((graph) => ({
      expr: buildCheck(graph),
      eval_time: "10m",
      exp_samples: [{ labels: "{}", value: 1 }],
    })),
  };
  writeFileSync(join(dir, "rules.yaml"), rules);
  writeFileSync(join(dir, "test.json"), JSON.stringify({ rule_files: ["rules.yaml"], tests: [test] }));
  for (const promtool of ["promtool", "promtool3"]) {
    const { stdout, stderr } = await runProgram(promtool, ["test", "rules", "test.json"], { cwd: dir });
    const output = stdout + stderr;
    const wrong = Object.keys(graphs).find((name) => output.includes(`abs(${name}`));
    assert.ok(output.includes("SUCCESS"), wrong === undefined ? output : `${wrong} doesn't show ${graphs[wrong]}`);
  }
}

async function scrapeIncident(dir: string): Promise<string> {
  let scrapes = 0;
  const service = createServer((_, response) => {
    response.setHeader("Content-Type", "text/plain; version=0.0.4");
    response.end(incident.map(([name, valueAt]) => `${name} ${valueAt(scrapes)}\n`).join(""));
    scrapes += 1;
  }).listen(0, "127.0.0.1");
  await once(service, "listening");
  const targets = [`127.0.0.1:${(service.address() as AddressInfo).port}`];
  const config = {
    global: { evaluation_interval: "1s", scrape_interval: "1s" },
    scrape_configs: [{ job_name: "config", honor_labels: true, static_configs: [{ targets }] }],
    rule_files: ["first-dashboard.yaml"],
  };
  writeFileSync(join(dir, "prometheus.yml"), JSON.stringify(config));
  const address = `127.0.0.1:${await freePort()}`;
  const supervisor = new Supervisor("dashboard");
  try {
    const args = ["--config.file=prometheus.yml", "--storage.tsdb.path=data", `--web.listen-address=${address}`];
    const query = encodeURIComponent(Object.entries(incidentGraphs).map(buildCheck).join(" and "));
    await supervisor.start("prometheus", args, { cwd: dir }).waitUntil("the graphs show the incident", async () => {
      if (scrapes < 2) return false;
      const response = await fetch(`http://${address}/api/v1/query?query=${query}`);
      return (await response.text()).includes('"value"');
    });
    return "it shows the same errors, latency, and saturation";
  } finally {
    await supervisor.close();
    service.close();
  }
}

export default trial({
  tools: ["prometheus", "promtool", "promtool3"],
  async run({ blocks, dir, testCase, control }) {
    const rules = blocks["first-dashboard.yaml"]!;
    const checkHealthy = (text: string): Promise<void> =>
      checkGraphs(dir, text, [...healthy, ...restarted], {
        "job:http_requests:rate5m": 20,
        "job:http_errors:ratio5m": 0,
      });
    const checkIncident = (text: string): Promise<void> =>
      checkGraphs(dir, text, incident, {
        ...incidentGraphs,
        "job:http_requests:rate5m": 10,
        "job_queue:oldest_message_seconds:max": 480,
      });
    await testCase("one of two healthy servers restarts", async () => {
      await checkHealthy(rules);
      return "traffic stays level, and errors are at 0";
    });
    await testCase(
      "a slow database, a full pool, fast errors, and a stuck queue, beside a healthy service",
      async () => {
        await checkIncident(rules);
        return "all six graphs show the expected values";
      },
    );
    await testCase("a running Prometheus scrapes that incident from a mock service", () => scrapeIncident(dir));
    await control("no default for a service that has never failed", () =>
      checkHealthy(rules.replace(/or 0 \*.*/u, "")),
    );
    await control("timing errors along with successes", () => checkIncident(rules.replaceAll('{code=~"[23].."}', "")));
    await control("averaging the servers' pools", () =>
      checkIncident(rules.replace("max by (job, pool)", "avg by (job, pool)")),
    );
  },
});
