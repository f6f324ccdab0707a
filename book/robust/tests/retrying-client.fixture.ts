import type { TrialContext } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { createServer } from "node:http";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";

/** A client's output after sending some payments. */
export interface ClientResult {
  /** One per payment, or 0 if the client gave up. */
  readonly statuses: readonly number[];
  readonly requests: number;
  readonly attempts: number;
  readonly failures: number;
}

/** Passed to the client as JSON. Without `timeout` and `totalTimeout`, it uses the chapter's defaults. */
export interface Options {
  readonly payments: number;
  /** The prefix of each payment's key. If it's empty, so is the key. */
  readonly key: string;
  /** The timeout for one attempt, in milliseconds. */
  readonly timeout?: number;
  /** The timeout for a whole call, in milliseconds. */
  readonly totalTimeout?: number;
}

/** Sends payments to a URL, each with its own key. */
export type Client = (url: string, options: Options) => Promise<ClientResult>;

/** On a busy machine, the default timeouts can expire before the test's service responds, which adds a retry. */
const longTimeouts: Options = { payments: 1, key: "order", timeout: 30_000, totalTimeout: 50_000 };

interface Attempt {
  readonly key: string;
  readonly at: number;
}

/** A payment service whose failure mode depends on the request path. */
async function startService(): Promise<{
  readonly url: string;
  attempts(path: string): readonly Attempt[];
  stop(): void;
}> {
  const received = new Map<string, Attempt[]>();
  const respond = (request: IncomingMessage, response: ServerResponse): void => {
    const path = request.url ?? "";
    const key = String(request.headers["idempotency-key"]);
    const attempts = received.get(path) ?? [];
    received.set(path, [...attempts, { key, at: performance.now() }]);
    request.resume();
    if (path === "/hangs") return;
    if (path === "/drops" && attempts.length > 0) {
      response.destroy();
      return;
    }
    if (path.startsWith("/cut") && attempts.length === 0) {
      response.writeHead(path === "/cut" ? 200 : 400, { "content-length": "100" }).write("{", () => response.destroy());
      return;
    }
    if (path === "/latin1" || path === "/drops") {
      response.end(Buffer.from("Re\u00E7u", "latin1"));
      return;
    }
    if (path === "/closed") response.writeHead(503, { "retry-after": "437" });
    else if (path === "/forever") response.writeHead(503, { "retry-after": "9".repeat(30) });
    else if (path === "/moved") response.writeHead(302, { location: "/once" });
    else if (path === "/invalid") response.writeHead(400);
    else if (path === "/down" || attempts.length === 0) {
      response.writeHead(503, path === "/busy" ? { "retry-after": "1" } : {});
    }
    response.end("{}");
  };
  const server = createServer(respond);
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    attempts: (path) => received.get(path) ?? [],
    stop: () => {
      server.closeAllConnections();
      server.close();
    },
  };
}

const payments = 15;

async function checkRetryBudget(client: Client, url: string): Promise<string> {
  const { attempts, failures } = await client(`${url}/down`, { ...longTimeouts, payments });
  // The budget starts at ten retries and earns one more for every ten requests.
  assert.ok(attempts <= 1.1 * payments + 10, `${payments} payments cause ${attempts} attempts`);
  assert.equal(failures, payments, "some failed payments aren't counted");
  return `${payments} payments cause ${attempts} attempts, because the retry budget runs out`;
}

async function testEdgeCases(testCase: TrialContext["testCase"], client: Client, url: string): Promise<void> {
  await testCase("the service sends Retry-After: 437", async () => {
    const { statuses, failures } = await client(`${url}/closed`, { payments: 1, key: "order", timeout: 30_000 });
    assert.deepEqual([statuses, failures], [[0], 1]);
    return "the client gives up instead of missing its deadline, and counts a failure for the alert";
  });
  await testCase("the service sends a 30-digit Retry-After", async () => {
    assert.equal((await client(`${url}/forever`, longTimeouts)).attempts, 1);
    return "the client gives up instead of retrying immediately";
  });
  await testCase("the connection drops in the middle of an error response", async () => {
    const { statuses, attempts } = await client(`${url}/cut-error`, longTimeouts);
    assert.deepEqual([statuses, attempts], [[200], 2]);
    return "the client retries";
  });
  await testCase("the caller forgets the key", async () => {
    const { statuses, attempts = 0 } = (await client(`${url}/keyless`, {
      ...longTimeouts,
      key: "",
    })) as Partial<ClientResult>;
    assert.deepEqual([statuses, attempts], [[0], 0]);
    return "the call fails before anything is sent";
  });
  await testCase("the receipt isn't valid UTF-8", async () => {
    assert.deepEqual((await client(`${url}/latin1`, longTimeouts)).statuses, [200]);
    return "the payment still counts as successful";
  });
}

/** Checks the chapter's retry policy against a client in any language. */
export async function testClient(
  { testCase, control }: TrialContext,
  { client, withoutBudget }: { readonly client: Client; readonly withoutBudget: Client },
): Promise<void> {
  const { url, attempts, stop } = await startService();
  try {
    await testCase("the service fails once", async () => {
      const { statuses } = await client(`${url}/once`, longTimeouts);
      assert.deepEqual(statuses, [200]);
      assert.equal(new Set(attempts("/once").map(({ key }) => key)).size, 1, "the second attempt has a different key");
      return "the retry has the same key and succeeds";
    });
    await testCase("the service returns 400", async () => {
      const { statuses } = await client(`${url}/invalid`, longTimeouts);
      assert.deepEqual([statuses, attempts("/invalid").length], [[400], 1]);
      return "the client doesn't retry";
    });
    await testCase("the service sends Retry-After: 1", async () => {
      const { statuses } = await client(`${url}/busy`, longTimeouts);
      const [first, second] = attempts("/busy");
      assert.deepEqual(statuses, [200]);
      assert.ok(second!.at - first!.at >= 990, "the second attempt comes too early");
      return "the client waits a second before retrying";
    });
    await testCase("the service hangs", async () => {
      const result = await client(`${url}/hangs`, { payments: 1, key: "order", totalTimeout: 50_000 });
      assert.deepEqual([result.statuses, result.attempts], [[0], 3]);
      return "the client gives up after three attempts";
    });
    await testCase("the connection drops in the middle of the response", async () => {
      const { statuses } = await client(`${url}/cut`, longTimeouts);
      assert.deepEqual([statuses, attempts("/cut").length], [[200], 2]);
      return "the client retries";
    });
    await testCase("the service redirects the payment", async () => {
      const { statuses } = await client(`${url}/moved`, longTimeouts);
      assert.deepEqual(statuses, [302], "a GET of another page looks like a successful payment");
      return "the client returns the 302 instead of following it";
    });
    await testCase("the service drops a reused connection without responding", async () => {
      const result = await client(`${url}/drops`, { ...longTimeouts, payments: 2 });
      assert.equal(attempts("/drops").length, result.attempts, "the HTTP library sends attempts that aren't counted");
      return "the client counts every attempt that the service receives";
    });
    await testEdgeCases(testCase, client, url);
    await testCase("everything fails", () => checkRetryBudget(client, url));
    await control("without the budget", () => checkRetryBudget(withoutBudget, url));
  } finally {
    stop();
  }
}
