/** Records pods that restart with a real Prometheus. Usage: node bench/src/counter-resets/record.ts DIRECTORY [SEED] */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { createPods, servePods, steps } from "./exporters.ts";

const [directory, seed = "424242"] = process.argv.slice(2);
if (directory === undefined) throw new Error("Pass a directory for the recording.");
const seconds = 600;
const [exporterPort, prometheusAddress] = [19_481, "127.0.0.1:19482"];

const pods = createPods(seconds, Number(seed));
const targets = pods.map(({ service, name }, index) => ({
  targets: [`127.0.0.1:${exporterPort}`],
  labels: { service, pod: name, __metrics_path__: `/${index}` },
}));
const config = { global: { scrape_interval: "1s" }, scrape_configs: [{ job_name: "pods", static_configs: targets }] };
mkdirSync(directory, { recursive: true });
writeFileSync(join(directory, "prometheus.yaml"), JSON.stringify(config));

const prometheus = spawn(
  "prometheus",
  ["--config.file=prometheus.yaml", "--storage.tsdb.path=data", `--web.listen-address=${prometheusAddress}`],
  { cwd: directory, stdio: "inherit" },
);
try {
  // Prometheus waits five seconds before it discovers its targets.
  await setTimeout(10_000);
  const server = servePods(pods).listen(exporterPort, "127.0.0.1");
  await once(server, "listening");
  const start = Math.ceil(Date.now() / 1_000) + 2;
  await setTimeout((seconds + 3) * 1_000);
  const queries = { "per-pod": "http_requests_total", summed: "sum by (service, shape, code) (http_requests_total)" };
  for (const [name, query] of Object.entries(queries)) {
    for (const step of steps) {
      const search = new URLSearchParams({ query, start: `${start}`, end: `${start + seconds}`, step: `${step}` });
      const response = await fetch(`http://${prometheusAddress}/api/v1/query_range?${search.toString()}`);
      if (!response.ok) throw new Error(`Prometheus rejected ${query}: ${await response.text()}`);
      writeFileSync(join(directory, `${name}-${step}.json`), await response.text());
    }
  }
  server.close().closeAllConnections();
} finally {
  prometheus.kill();
}
