import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { createHash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { freePort, trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";

interface Span {
  readonly traceId: string;
  readonly name: string;
}

interface ExportRequest {
  readonly resourceSpans: readonly { readonly scopeSpans: readonly { readonly spans: readonly Span[] }[] }[];
}

/** Starts a mock tracing backend that rejects requests over 4 MiB, which is gRPC's default limit. */
async function startBackend() {
  const spans: Span[] = [];
  const server = createServer((request, response) => {
    let body = "";
    request.setEncoding("utf8").on("data", (chunk: string) => (body += chunk));
    request.on("end", () => {
      if (body.length > 4 * 2 ** 20) {
        response.writeHead(413).end();
        return;
      }
      const { resourceSpans } = JSON.parse(body) as ExportRequest;
      spans.push(...resourceSpans.flatMap(({ scopeSpans }) => scopeSpans.flatMap((scope) => scope.spans)));
      response.setHeader("content-type", "application/json");
      response.end("{}");
    });
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const stop = (): void => {
    server.closeAllConnections();
    server.close();
  };
  return { spans, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, stop };
}

/** Shortens the decision wait to a fifth. */
const speedUp = (config: string): string =>
  config.replace(/decision_wait: (\d+)s/u, (_, seconds) => `decision_wait: ${Number(seconds) / 5}s`);

/** Starts a collector with the given sampler config. */
async function startCollector(dir: string, sampler: string, backendUrl: string) {
  const tracesPort = await freePort();
  const metricsPort = await freePort();
  const name = `collector-${tracesPort}`;
  const readers = [{ pull: { exporter: { prometheus: { host: "127.0.0.1", port: metricsPort } } } }];
  const pipeline = {
    receivers: { otlp: { protocols: { http: { endpoint: `127.0.0.1:${tracesPort}` } } } },
    exporters: { otlphttp: { endpoint: backendUrl, encoding: "json", compression: "none" } },
    service: {
      pipelines: { traces: { receivers: ["otlp"], processors: ["tail_sampling"], exporters: ["otlphttp"] } },
      telemetry: { metrics: { readers } },
    },
  };
  writeFileSync(join(dir, `${name}.sampler.yaml`), speedUp(sampler));
  writeFileSync(join(dir, `${name}.json`), JSON.stringify(pipeline));
  const args = [`--config=file:${name}.sampler.yaml`, `--config=file:${name}.json`];
  const child = spawn("otelcol-contrib", args, { cwd: dir, stdio: ["ignore", "ignore", "pipe"] });
  let log = "";
  child.stderr.setEncoding("utf8").on("data", (chunk: string) => (log += chunk));
  for (let attempt = 0; !log.includes("Everything is ready"); attempt += 1) {
    if (attempt > 300 || child.exitCode !== null) throw new Error(`The collector didn't start: ${log}`);
    await sleep(100);
  }
  return {
    /** Sends spans that have just ended. */
    send: async (spans: readonly (Span & { readonly milliseconds?: number; readonly failed?: boolean })[]) => {
      const now = Date.now();
      const body = spans.map(({ traceId, name: spanName, milliseconds = 20, failed = false }) => ({
        traceId,
        spanId: randomBytes(8).toString("hex"),
        name: spanName,
        startTimeUnixNano: `${now - milliseconds}000000`,
        endTimeUnixNano: `${now}000000`,
        status: failed ? { code: 2 } : {},
      }));
      await fetch(`http://127.0.0.1:${tracesPort}/v1/traces`, {
        method: "POST",
        headers: { "content-type": "application/json" },
        body: JSON.stringify({ resourceSpans: [{ scopeSpans: [{ spans: body }] }] }),
      });
    },
    metrics: async () => (await fetch(`http://127.0.0.1:${metricsPort}/metrics`)).text(),
    stop: async () => {
      if (child.exitCode === null && child.kill("SIGKILL")) await once(child, "exit");
    },
  };
}

let traceCount = 0;
/** Returns the next ID in a fixed sequence, so the 1% policy picks the same traces on every run. */
const nextTraceId = (): string =>
  createHash("md5")
    .update(String((traceCount += 1)))
    .digest("hex");

const startSpan = (traceId: string) => ({ traceId, name: "page", milliseconds: 30 });
const endSpan = (traceId: string) => ({ traceId, name: "payment", failed: true });

/** Creates one trace ID per scenario. */
const createTraceIds = () => ({
  failed: nextTraceId(),
  slow: nextTraceId(),
  split: nextTraceId(),
  lost: nextTraceId(),
  late: nextTraceId(),
  missed: nextTraceId(),
});

/** @throws AssertionError if the collector loses traces when many requests fail at once */
async function checkOutage(dir: string, sampler: string, count: number, spanBytes = 4): Promise<string> {
  const backend = await startBackend();
  let collector: Awaited<ReturnType<typeof startCollector>> | undefined;
  try {
    collector = await startCollector(dir, sampler.replace("wait: 40s", "wait: 5s"), backend.url);
    const name = "x".repeat(spanBytes);
    await collector.send(Array.from({ length: count }, () => ({ traceId: nextTraceId(), name, failed: true })));
    for (let attempt = 0; attempt < 300 && backend.spans.length < count; attempt += 1) {
      const metrics = await collector.metrics();
      const hasOverflowed = /^otelcol_exporter_enqueue_failed_spans\S* [1-9]/mu.test(metrics);
      assert.ok(!hasOverflowed, "the exporter's queue overflows, and failed traces are lost");
      const wasRejected = /^otelcol_exporter_send_failed_spans.* [1-9]\d*$/mu.test(metrics);
      assert.ok(!wasRejected, "the backend rejects the batch as too large, and failed traces are lost");
      await sleep(100);
    }
    assert.equal(backend.spans.length, count);
    return "all of them are kept";
  } finally {
    await collector?.stop();
    backend.stop();
  }
}

async function testOutages({ blocks, dir, testCase, control }: TrialContext): Promise<void> {
  const sampler = blocks["sampler.yaml"]!;
  const defaultQueue = sampler.replace(/^exporters:.*/msu, "");
  const bySpanCount = sampler.replace("sizer: bytes", "sizer: items").replace("min_size: 500000", "min_size: 1000");
  await testCase("5,000 requests fail at once", () => checkOutage(dir, sampler, 5000));
  await control("the same, with the default queue", () => checkOutage(dir, defaultQueue, 5000));
  await testCase("1,000 requests fail with 10 kB spans", () => checkOutage(dir, sampler, 1000, 10_000));
  await control("the same, in batches of 1,000 spans", () => checkOutage(dir, bySpanCount, 1000, 10_000));
}

export default trial({
  tools: ["otelcol-contrib"],
  async run(context) {
    const { blocks, dir, testCase, control } = context;
    const sampler = blocks["sampler.yaml"]!;
    const backend = await startBackend();
    const withoutErrors = sampler.replace(/^.*name: errors.*\n/mu, "");
    assert.notEqual(withoutErrors, sampler);
    const smallBuffer = sampler.replace(/num_traces: \d+/u, "num_traces: 50");
    const collectors: Awaited<ReturnType<typeof startCollector>>[] = [];
    const spanCount = (traceId: string): number => backend.spans.filter((span) => span.traceId === traceId).length;
    const ids = createTraceIds();
    const normal = Array.from({ length: 1000 }, () => ({ traceId: nextTraceId(), name: "page" }));
    try {
      for (const config of [sampler, sampler, withoutErrors, smallBuffer, sampler.replace("wait: 40s", "wait: 10s")]) {
        collectors.push(await startCollector(dir, config, backend.url));
      }
      const [first, second, noErrorPolicy, full, shortWait] = collectors;
      await first!.send([...normal, startSpan(ids.failed), endSpan(ids.failed)]);
      await first!.send([{ traceId: ids.slow, name: "report", milliseconds: 3000 }]);
      await noErrorPolicy!.send([startSpan(ids.lost), endSpan(ids.lost)]);
      await Promise.all([first!.send([startSpan(ids.split)]), second!.send([endSpan(ids.split)])]);
      await full!.send(normal);
      await Promise.all([first!.send([startSpan(ids.late)]), shortWait!.send([startSpan(ids.missed)])]);
      await sleep(6000);
      await Promise.all([first!.send([endSpan(ids.late)]), shortWait!.send([endSpan(ids.missed)])]);
      for (let attempt = 0; attempt < 150 && (spanCount(ids.failed) < 2 || spanCount(ids.split) === 0); attempt += 1)
        await sleep(100);
      await sleep(2000);
      await testCase("1,000 normal requests", () => {
        const sampled = normal.filter(({ traceId }) => spanCount(traceId) > 0).length;
        assert.ok(sampled > 0 && sampled < 50, String(sampled));
        return "about 1% are kept";
      });
      await testCase("one request fails, and another takes three seconds", () => {
        assert.deepEqual([spanCount(ids.failed), spanCount(ids.slow)], [2, 1]);
        return "both are kept, with all their spans";
      });
      await testCase("a request starts normally and times out after 30 s", () => {
        assert.equal(spanCount(ids.late), 2);
        return "the whole trace is kept";
      });
      await control("the same, with a 10 s wait", () => assert.equal(spanCount(ids.missed), 2, "the trace is lost"));
      await control("without the errors policy", () =>
        assert.equal(spanCount(ids.lost), 2, "the failed request isn't kept"),
      );
      await control("a trace's spans are split between two collectors", () => {
        assert.equal(spanCount(ids.split), 2, "only the failed span is kept");
      });
      await testCase("more requests than the sampler can hold", async () => {
        const name = "otelcol_processor_tail_sampling_sampling_trace_dropped_too_early";
        assert.match(await full!.metrics(), new RegExp(`^${name}(?:_total)?(?:\\{.*\\})? 950$`, "mu"), "not counted");
        return "the alert's metric counts the dropped traces";
      });
    } finally {
      await Promise.all(collectors.map(async (collector) => collector.stop()));
      backend.stop();
    }
    await testOutages(context);
  },
});
