import type { TrialContext } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { Client } from "./retrying-client.fixture.ts";

/** Checks that a client honors `Retry-After` even if it can't read the rest of the response. */
export async function testTruncatedRejection({ testCase }: TrialContext, client: Client): Promise<void> {
  const server = createServer((request, response) => {
    request.resume().on("end", () => {
      response.writeHead(503, { "retry-after": "437", "content-length": 100 }).write("{", () => request.socket.end());
    });
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  try {
    await testCase("the service sends Retry-After: 437, and then the connection drops", async () => {
      const { attempts } = await client(url, { payments: 1, key: "order", timeout: 30_000, totalTimeout: 50_000 });
      assert.equal(attempts, 1);
      return "the client gives up instead of retrying immediately";
    });
  } finally {
    server.closeAllConnections();
    server.close();
  }
}
