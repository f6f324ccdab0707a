import { runProgram, trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer, get } from "node:http";
import type { IncomingMessage } from "node:http";
import { connect } from "node:net";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";

/** `/slow` outlasts the default delay, `/hang` never responds, and every route needs a pool that `cleanUp` closes. */
const application = `import { serve } from "./serve.mjs";
let poolIsOpen = true;
const cleanUp = async () => { poolIsOpen = false; };
const server = serve((request, response) => {
  console.log(request.url);
  if (request.url === "/hang") return;
  setTimeout(() => response.writeHead(poolIsOpen ? 200 : 500).end(), request.url === "/slow" ? 7000 : 0);
}, { cleanUp, ...JSON.parse(process.argv[2]) }).listen(0, "127.0.0.1", () => console.log(server.address().port));
`;

/** Starts the application, sends SIGTERM during a request for `path`, and returns the results that clients observed. */
async function stopDuring(dir: string, path: string, options: object = {}, signals = 1) {
  const child = spawn(process.execPath, [join(dir, "application.mjs"), JSON.stringify(options)], {
    stdio: ["ignore", "pipe", "ignore"],
    timeout: 60_000,
    killSignal: "SIGKILL",
  });
  try {
    const exited = once(child, "exit");
    const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
    const port = Number((await lines.next()).value);
    const getStatus = (route: string): Promise<number | "failed"> =>
      fetch(`http://127.0.0.1:${port}${route}`).then(
        (response) => response.status,
        () => "failed",
      );
    assert.equal(await getStatus("/readyz"), 200);
    const pending = getStatus(path);
    await lines.next();
    child.kill("SIGTERM");
    let ready = await getStatus("/readyz");
    while (ready === 200) ready = await getStatus("/readyz");
    for (let sent = 1; sent < signals; sent += 1) child.kill("SIGTERM");
    const live = await getStatus("/livez");
    const lateStatuses: (number | "failed")[] = [];
    for (let request = 0; request < 20; request += 1) lateStatuses.push(await getStatus("/"));
    const lateFailures = lateStatuses.filter((code) => code !== 200).length;
    return { ready, live, lateFailures, inFlight: await pending, exitCode: (await exited)[0] as number | null };
  } finally {
    child.kill("SIGKILL");
  }
}

async function testShutdown(context: TrialContext): Promise<void> {
  const { dir } = context;
  writeFileSync(join(dir, "application.mjs"), application);
  const expectDrain = (options: object, signals: number) => async (): Promise<string> => {
    const observed = await stopDuring(dir, "/slow", options, signals);
    assert.ok(observed.lateFailures === 0, "requests that arrive after SIGTERM fail");
    assert.deepEqual(observed, { ready: 503, live: 200, lateFailures: 0, inFlight: 200, exitCode: 0 });
    return "readiness fails, liveness passes, all 21 requests succeed, and the exit code is 0";
  };
  await context.testCase("SIGTERM arrives during a 7 s request, and 20 more requests follow", expectDrain({}, 1));
  await context.testCase("A second SIGTERM arrives during the drain", expectDrain({}, 2));
  await context.testCase("A request never finishes, with the deadline set to 7 s", async () => {
    const { inFlight, exitCode } = await stopDuring(dir, "/hang", { deadlineMs: 7_000 });
    assert.deepEqual({ inFlight, exitCode }, { inFlight: "failed", exitCode: 1 });
    return "the process drops that request and exits with code 1";
  });
  await context.testCase("The delay is raised to 30 s, but the deadline isn’t", async () => {
    const { exitCode, stderr } = await runProgram(process.execPath, [
      join(dir, "application.mjs"),
      '{"delayMs":30000}',
    ]);
    assert.equal(exitCode, 1);
    assert.match(stderr, /deadlineMs must be longer/u);
    return "the service fails at startup instead of dropping requests in every deployment";
  });
  await context.testCase("The delay is a string from an environment variable", async () => {
    const { exitCode, stderr } = await runProgram(process.execPath, [
      join(dir, "application.mjs"),
      '{"delayMs":"5000"}',
    ]);
    assert.equal(exitCode, 1);
    assert.match(stderr, /Pass the times as numbers/u);
    return "the service fails at startup instead of crashing on SIGTERM";
  });
  await context.control("Closing the port without a delay", expectDrain({ delayMs: 0 }, 1));
}

const downloadBytes = 32_000_000;

/** `/order` finishes a second after its client leaves, unless `cleanUp` has closed the pool by then. */
const shop = `import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { serve } from "./serve.mjs";
const server = serve(async (request, response) => {
  if (request.url === "/throws") {
    response.setHeader("Content-Length", 100).setHeader("Cache-Control", "max-age=600");
    throw new Error("A bug");
  }
  if (request.url === "/invalid") return response.writeHead(400, "Two\\nlines").end();
  if (request.url !== "/order") return response.end(Buffer.alloc(request.url === "/download" ? ${downloadBytes} : 0));
  response.flushHeaders();
  await once(response, "close");
  await sleep(1000);
  console.log("ordered");
}, { delayMs: 0, cleanUp: async () => console.log("pool closed") }).listen(0, "127.0.0.1", () => console.log(server.address().port));
`;

const request = async (port: number, path: string): Promise<IncomingMessage> =>
  ((await once(get({ host: "127.0.0.1", port, path, agent: false }), "response")) as [IncomingMessage])[0];

async function acceptsConnections(port: number): Promise<boolean> {
  const socket = connect(port, "127.0.0.1");
  const [{ status }] = await Promise.allSettled([once(socket, "connect")]);
  socket.destroy();
  return status === "fulfilled";
}

/** Runs `client`, which calls `stop` to send SIGTERM and wait for the port to close. Returns the shop's output. */
async function runShop(
  dir: string,
  client: (port: number, stop: () => Promise<void>) => Promise<void>,
): Promise<readonly string[]> {
  const child = spawn(process.execPath, [join(dir, "shop.mjs")], { stdio: ["ignore", "pipe", "ignore"] });
  try {
    const exited = once(child, "close");
    const output: string[] = [];
    await once(
      createInterface(child.stdout).on("line", (line) => output.push(line)),
      "line",
    );
    const port = Number(output.shift());
    await client(port, async () => {
      child.kill("SIGTERM");
      while (await acceptsConnections(port)) await sleep(20);
    });
    assert.equal((await exited)[0], 0, "the process doesn't exit cleanly");
    return output;
  } finally {
    child.kill("SIGKILL");
  }
}

async function testMisbehavingClients(context: TrialContext): Promise<void> {
  const { dir } = context;
  writeFileSync(join(dir, "shop.mjs"), shop);
  await context.testCase("A slow client is still downloading when the port closes", async () => {
    await runShop(dir, async (port, stop) => {
      const response = await request(port, "/download");
      await stop();
      assert.equal(Buffer.concat(await response.toArray()).length, downloadBytes);
    });
    return "it gets the whole file";
  });
  await context.testCase("A client disconnects during the drain, in the middle of an order", async () => {
    const output = await runShop(dir, async (port, stop) => {
      const response = await request(port, "/order");
      await stop();
      response.destroy();
    });
    assert.deepEqual(output, ["ordered", "pool closed"]);
    return "the order finishes before the pool closes";
  });
  await context.testCase("A load balancer opens a connection and never uses it", async () => {
    await runShop(dir, async (port, stop) => {
      await once(connect(port, "127.0.0.1").resume(), "connect");
      (await request(port, "/")).resume();
      await stop();
    });
    return "the process exits with code 0";
  });
  await context.testCase("A client pipelines two requests and disconnects", async () => {
    await runShop(dir, async (port, stop) => {
      const socket = connect(port, "127.0.0.1");
      socket.write("GET /order HTTP/1.1\r\nHost: shop\r\n\r\nGET / HTTP/1.1\r\nHost: shop\r\n\r\n");
      await once(socket, "data");
      socket.destroy();
      await stop();
    });
    return "the process exits with code 0";
  });
  await context.testCase("The handler throws after setting a length and caching headers", async () => {
    await runShop(dir, async (port, stop) => {
      const { statusCode, headers } = (await request(port, "/throws")).resume();
      assert.deepEqual([statusCode, headers["content-length"], headers["cache-control"]], [500, "0", "no-store"]);
      await stop();
    });
    return "the client gets a complete, uncacheable 500, and the server keeps running";
  });
  await context.testCase("The handler uses a multiline error message as the status text", async () => {
    await runShop(dir, async (port, stop) => {
      assert.equal((await request(port, "/invalid")).resume().statusCode, 500);
      await stop();
    });
    return "the client gets a 500, and the server keeps running";
  });
}

/** Like Express, this router discards its handler's promise. */
const routedShop = (wrapper: string): string => `import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { serve } from "./serve.mjs";
import { finishWork, track } from "./track-work.mjs";
const route = ${wrapper}(async (request, response) => {
  if (request.url === "/throws") throw new Error("A bug");
  response.flushHeaders();
  await once(response, "close");
  await sleep(2000);
  console.log("ordered");
});
const app = (request, response) => void route(request, response, () => response.writeHead(500).end());
const cleanUp = () => finishWork().then(() => console.log("pool closed"));
const server = serve(app, { delayMs: 0, cleanUp }).listen(0, "127.0.0.1", () => console.log(server.address().port));
`;

async function testRouter({ dir, testCase, control }: TrialContext): Promise<void> {
  const expectOrder = (wrapper: string) => async (): Promise<string> => {
    writeFileSync(join(dir, "shop.mjs"), routedShop(wrapper));
    const output = await runShop(dir, async (port, stop) => {
      const response = await request(port, "/order");
      await stop();
      response.destroy();
    });
    assert.deepEqual(output, ["ordered", "pool closed"], "the process exits in the middle of the order");
    return "the order finishes before the pool closes";
  };
  await testCase("A client disconnects mid-order, behind a router that returns no promise", expectOrder("track"));
  await testCase("A tracked handler throws", async () => {
    await runShop(dir, async (port, stop) => {
      assert.equal((await request(port, "/throws")).resume().statusCode, 500);
      await stop();
    });
    return "the router gets the error, and the process still exits with code 0";
  });
  await control("The same router without track", expectOrder(""));
}

const logBytes = 4_000_000;

const noisyService = `import { serve } from "./serve.mjs";
const cleanUp = async () => console.log("x".repeat(${logBytes}));
serve(() => {}, { delayMs: 0, cleanUp }).listen(0, "127.0.0.1", () => process.kill(process.pid, "SIGTERM"));
`;

async function testBufferedLogs(context: TrialContext): Promise<void> {
  const file = join(context.dir, "noisy.mjs");
  writeFileSync(file, noisyService);
  await context.testCase("The service logs more during shutdown than its output pipe can hold", async () => {
    const child = spawn(process.execPath, [file], { stdio: ["ignore", "pipe", "ignore"] });
    assert.equal(Buffer.concat(await child.stdout.toArray()).length, logBytes + 1);
    return "all of the output arrives";
  });
}

async function testSlowBody(context: TrialContext): Promise<void> {
  const { dir, blocks } = context;
  const load = async (file: string) =>
    ((await import(pathToFileURL(join(dir, file)).href)) as { getJson: (url: string) => Promise<unknown> }).getJson;
  writeFileSync(
    join(dir, "headers-only.mjs"),
    blocks["get-json.mjs"]!.replace(
      /const response = .*/,
      `const controller = new AbortController();
      const timer = setTimeout(() => controller.abort(), timeoutMs);
      const response = await fetch(url, { signal: controller.signal });
      clearTimeout(timer);`,
    ),
  );
  const server = createServer(({ url }, response) => {
    if (url === "/error") response.writeHead(503).end("<h1>Unavailable</h1>");
    else if (url === "/") response.end("42");
    else {
      let bytes = 0;
      const timer = setInterval(() => (++bytes < 50 ? response.write(" ") : response.end("42")), 100);
      response.on("close", () => clearInterval(timer));
    }
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const expectTimeout = (file: string) => async (): Promise<string> => {
    const outcome = await (await load(file))(`${origin}/trickle`).catch((error: Error) => error.name);
    assert.ok(outcome === "TimeoutError", "the call outlasts its 2 s timeout and waits for the whole body");
    return "the call fails with a TimeoutError";
  };
  try {
    const getJson = await load("get-json.mjs");
    await context.testCase("The server returns JSON, then an HTML error page", async () => {
      assert.equal(await getJson(`${origin}/`), 42);
      await assert.rejects(getJson(`${origin}/error`), /returned 503/);
      return "the first call returns the value, and the second reports the status";
    });
    await context.testCase("The body arrives at one byte every 100 ms", expectTimeout("get-json.mjs"));
    await context.control("Clearing the timer when the headers arrive", expectTimeout("headers-only.mjs"));
  } finally {
    server.closeAllConnections();
    server.close();
  }
}

export default trial({
  tools: ["node"],
  async run(context) {
    await testSlowBody(context);
    await testShutdown(context);
    await testMisbehavingClients(context);
    await testRouter(context);
    await testBufferedLogs(context);
  },
});
