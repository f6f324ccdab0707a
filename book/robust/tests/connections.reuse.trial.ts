import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { connect } from "node:net";
import type { Socket } from "node:net";
import { runInNewContext } from "node:vm";
import { trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";
import { withProxy, withServer } from "./proxy.fixture.ts";

const createBackend = () => createServer((_, response) => response.end("plain"));

function expectReuse(config: string): Promise<string> {
  let connections = 0;
  const backend = createBackend().on("connection", () => (connections += 1));
  return withProxy(config, backend, async (nginx) => {
    for (let sent = 0; sent < 50; sent += 1) assert.equal((await nginx.read("/")).status, 200);
    assert.ok(connections <= 2, "nginx keeps opening backend connections");
    return "each worker opens at most one backend connection";
  });
}

function expectUpgrade(location: string): Promise<string> {
  const backend = createBackend().on("upgrade", ({ headers, httpVersion }, socket) => {
    socket.end(`HTTP/1.1 200 OK\r\n\r\n${headers.upgrade} ${httpVersion}`);
  });
  const config = `upstream app { server 127.0.0.1:8080; } server { listen 80; ${location}\n}`;
  return withProxy(config, backend, async (nginx) => {
    const { body } = await nginx.read("/socket/", { headers: { Connection: "Upgrade", Upgrade: "websocket" } });
    assert.equal(body, "websocket 1.1", "the backend gets an ordinary request");
    return "the backend gets the upgrade request over HTTP/1.1";
  });
}

async function expectResponse(socket: Socket): Promise<string> {
  assert.ok(socket.writable, "the server has closed the idle connection");
  socket.write("GET / HTTP/1.1\r\nHost: app\r\n\r\n");
  return String(await once(socket, "data", { signal: AbortSignal.timeout(30_000) }));
}

async function testIdleTimeout({ blocks, testCase, control }: TrialContext): Promise<void> {
  const server = createBackend();
  runInNewContext(blocks["keep-alive.js"]!, { server });
  await withServer(server, (port) =>
    withServer(createBackend(), async (defaultPort) => {
      const configured = connect(port, "127.0.0.1");
      const unconfigured = connect(defaultPort, "127.0.0.1");
      await expectResponse(configured);
      await expectResponse(unconfigured);
      await once(unconfigured, "close", { signal: AbortSignal.timeout(30_000) });
      await testCase("A connection to Node is idle for longer than the default timeout", async () => {
        assert.match(await expectResponse(configured), /200 OK.*timeout=75\b/su);
        return "it serves another request, and advertises a 75-second timeout";
      });
      await control("Without keepAliveTimeout", () => expectResponse(unconfigured));
    }),
  );
}

export default trial({
  tools: ["node", "nginx"],
  async run(context) {
    const { blocks, testCase, control } = context;
    const reuse = blocks["reuse.conf"]!;
    const websocket = blocks["websocket.conf"]!;
    await testCase("Fifty requests go through nginx, one at a time", () => expectReuse(reuse));
    await control("Without the upstream's keepalive", () => expectReuse(reuse.replace("keepalive 32;", "")));
    await testCase("A client requests a WebSocket through nginx", () => expectUpgrade(websocket));
    await control("Without the Upgrade header", () => expectUpgrade(websocket.replace(/.*\$http_upgrade;/u, "")));
    await testIdleTimeout(context);
  },
});
