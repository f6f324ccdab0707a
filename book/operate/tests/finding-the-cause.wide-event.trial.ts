import assert from "node:assert/strict";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { runProgram, trial } from "@fieldbook/test-servers";

interface Span {
  readonly name: string;
  readonly status: { readonly code: number };
  readonly attributes: readonly { readonly key: string; readonly value: Readonly<Record<string, unknown>> }[];
}

interface ExportRequest {
  readonly resourceSpans: readonly { readonly scopeSpans: readonly { readonly spans: readonly Span[] }[] }[];
}

/** A service that uses the recipe and the real SDK. It sends itself the requests in its arguments, all at once. */
const service = `
import { once } from "node:events";
import { createServer, request as send } from "node:http";
import { trace } from "@opentelemetry/api";
import { OTLPTraceExporter } from "@opentelemetry/exporter-trace-otlp-http";
import { BasicTracerProvider, BatchSpanProcessor } from "@opentelemetry/sdk-trace-base";
import { addFields, withWideEvent } from "./recipe.mjs";

const [url, ...paths] = process.argv.slice(2);
const provider = new BasicTracerProvider({ spanProcessors: [new BatchSpanProcessor(new OTLPTraceExporter({ url }))] });
trace.setGlobalTracerProvider(provider);
const hangUp = new AbortController();
const everyone = Promise.withResolvers();
const closed = [];
const server = createServer(withWideEvent(async (request, response) => {
  const [, action, customer] = request.url.split("/");
  addFields({ customer });
  if (closed.push(once(response, "close")) === paths.length) everyone.resolve();
  if (action === "listen") {
    request.resume().on("end", () => { addFields({ late: customer }); response.end(); });
    return response.flushHeaders();
  }
  await everyone.promise;
  addFields({ late: customer });
  response.setHeader("Cache-Control", "public");
  if (action === "throw") throw new Error("broken");
  if (action === "hang") return hangUp.abort();
  response.end();
}, { version: "240" }));
await once(server.listen(0, "127.0.0.1"), "listening");
const base = "http://127.0.0.1:" + server.address().port;
await Promise.allSettled(paths.map(async (path) => {
  const call = send(base + path, { method: "POST", signal: hangUp.signal });
  call.flushHeaders();
  const [{ statusCode, headers }] = await once(call, "response");
  // The body arrives after the handler has returned.
  call.end("{}");
  if (statusCode === 500 && headers["cache-control"]) console.log("the 500 is cacheable");
}));
await Promise.all(closed);
await provider.shutdown();
server.closeAllConnections();
server.close();
`;

/** The temporary directory has no node_modules. */
const resolveImports = (source: string): string =>
  source.replaceAll(/"(@opentelemetry\/[\w-]+)"/g, (_, name: string) => JSON.stringify(import.meta.resolve(name)));

/** Runs the service, and returns each span that reaches an OTLP endpoint as a flat record. */
async function collectEvents(dir: string, recipe: string, paths: readonly string[]) {
  const spans: Span[] = [];
  const backend = createServer((request, response) => {
    let body = "";
    request.setEncoding("utf8").on("data", (chunk: string) => (body += chunk));
    request.on("end", () => {
      const { resourceSpans } = JSON.parse(body) as ExportRequest;
      spans.push(...resourceSpans.flatMap(({ scopeSpans }) => scopeSpans.flatMap((scope) => scope.spans)));
      response.end("{}");
    });
  });
  await once(backend.listen(0, "127.0.0.1"), "listening");
  try {
    writeFileSync(join(dir, "recipe.mjs"), resolveImports(recipe));
    writeFileSync(join(dir, "service.mjs"), resolveImports(service));
    const url = `http://127.0.0.1:${(backend.address() as AddressInfo).port}/v1/traces`;
    const { exitCode, stdout, stderr } = await runProgram(process.execPath, ["service.mjs", url, ...paths], {
      cwd: dir,
    });
    if (exitCode !== 0) throw new Error(stderr);
    assert.equal(stdout, "", stdout.trim());
  } finally {
    backend.closeAllConnections();
    backend.close();
  }
  return spans.map(({ attributes, status }): Readonly<Record<string, unknown>> => ({
    ...Object.fromEntries(attributes.map(({ key, value }) => [key, Object.values(value)[0]])),
    isError: status.code === 2,
  }));
}

export default trial({
  tools: ["node"],
  async run({ blocks, dir, testCase, control }) {
    const recipe = blocks["wide-event.mjs"]!;
    await testCase("20 concurrent requests, one of which throws", async () => {
      const paths = Array.from({ length: 20 }, (_, index) => `/${index === 7 ? "throw" : "ok"}/c-${index}`);
      const events = await collectEvents(dir, recipe, paths);
      assert.equal(events.length, 20);
      assert.equal(new Set(events.map(({ customer }) => customer)).size, 20);
      assert.ok(events.every(({ customer, late, version }) => late === customer && version === "240"));
      const failures = events.filter(({ isError }) => isError === true);
      assert.deepEqual(
        failures.map((event) => [event["customer"], event["http.response.status_code"]]),
        [["c-7", 500]],
      );
      return "the SDK exports 20 events, each with its own fields, and one is an error";
    });
    await control("keeping the handler's headers on a 500", async () => {
      await collectEvents(dir, recipe.replace("removeHeader", "getHeader"), ["/throw/c-1"]);
    });
    const checkListener = async (source: string): Promise<string> => {
      const [event] = await collectEvents(dir, source, ["/listen/c-1"]);
      assert.equal(event?.["late"], "c-1", "the field is dropped");
      return "the event has the field";
    };
    await testCase("a field is added when the request's body ends", () => checkListener(recipe));
    await control("leaving the request's listeners unbound", () =>
      checkListener(recipe.replace("current.run(span, emit, ...args)", "emit(...args)")),
    );
    const checkHangUp = async (source: string): Promise<string> => {
      const events = await collectEvents(dir, source, ["/hang/c-1"]);
      assert.equal(events.length, 1, "the request leaves no event");
      assert.deepEqual(events, [{ version: "240", customer: "c-1", late: "c-1", isError: true }]);
      return "the event is still exported, as an error";
    };
    await testCase("the client hangs up", () => checkHangUp(recipe));
    await control("writing the event only when the response is sent", () =>
      checkHangUp(recipe.replace('"close"', '"finish"')),
    );
  },
});
