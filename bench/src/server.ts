import type { ChildProcess } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { repoPath } from "../../tools/shared/paths.mjs";
import { startPostgres } from "../../packages/base/test-servers/src/index.ts";
import { drive, measureThroughput, replies, seedWorkloads } from "./server-load.ts";
import type { Workload } from "./server-load.ts";
import { measurePooler } from "./server-pooler.ts";
import { startServer } from "./start-server.ts";
import type { Bench, BenchOptions, Listener, Row, Summary } from "./measure.ts";

/** The highest rate the JavaScript load generator can sustain for 50 kB pages, in responses per second. */
const maxGeneratorRate = 2_000;
const chapter = "/operate/queues/";

const readRssMb = ({ pid }: ChildProcess): number => {
  const status = readFileSync(`/proc/${pid}/status`, "utf8");
  return Number(/VmRSS:\s+(\d+) kB/.exec(status)?.[1] ?? Number.NaN) / 1_000;
};

const toSummary = (value: number): Summary => ({ median: value, min: value, max: value });

/** Runs one kind of request at maximum throughput, and then at half that rate. */
async function measureLoad(
  store: string,
  { description, load, target }: Workload,
  options: BenchOptions,
): Promise<readonly Row[]> {
  const seconds = Math.max(2, Math.round(10 / options.divisor));
  await drive(load, Math.max(1, Math.round(seconds / 3)));
  const full = await measureThroughput(load, seconds);
  const half = await drive(load, seconds, Math.round(Math.min(full, maxGeneratorRate) / 2));
  return [
    {
      bench: "server",
      description: `${description}, ${store}`,
      unit: "/s",
      ours: toSummary(full),
      bar: { kind: "min", value: target },
    },
    {
      bench: "server",
      description: `p99 at half that rate, ${store}`,
      unit: "ms",
      ours: toSummary(half.p99),
      bar: { kind: "max", value: 100 },
    },
  ];
}

async function measureStore(
  store: string,
  environment: Record<string, string>,
  options: BenchOptions,
  listener: Listener,
): Promise<readonly Row[]> {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-bench-server-"));
  const server = await startServer({ FIELDBOOK_DATA: dir, FIELDBOOK_LOG: "off", ...environment });
  try {
    listener.progress(`a thread with ${replies} replies on ${store}`);
    const pages = { url: server.url + chapter, headers: { "Accept-Encoding": "br" } };
    const rows: Row[] = [];
    for (const workload of [
      { description: "chapter pages", load: pages, target: 3_000 },
      ...(await seedWorkloads(server.url)),
    ]) {
      listener.progress(`${workload.description} on ${store}`);
      rows.push(...(await measureLoad(store, workload, options)));
    }
    const rss = toSummary(readRssMb(server.process));
    rows.push({
      bench: "server",
      description: `RSS afterward, ${store}`,
      unit: "MB",
      ours: rss,
      bar: { kind: "max", value: 200 },
    });
    return rows;
  } finally {
    await server.stop();
    rmSync(dir, { recursive: true, force: true });
  }
}

/** Measures one server process's capacity on one core with each store. The load generator runs on the same machine. */
export const benchmarkServer: Bench = async (options, listener) => {
  if (!existsSync(repoPath("packages/site/dist/index.html"))) {
    listener.missing("The site isn't built. Run: npm run build -w packages/site.");
    return [];
  }
  const rows = [...(await measureStore("SQLite", {}, options, listener))];
  const postgres = await startPostgres();
  try {
    rows.push(
      ...(await measureStore(
        "PostgreSQL",
        { FIELDBOOK_DATABASE_URL: await postgres.newDatabase() },
        options,
        listener,
      )),
    );
    rows.push(...(await measurePooler(postgres, options, listener)));
  } finally {
    await postgres.stop();
  }
  return rows;
};
