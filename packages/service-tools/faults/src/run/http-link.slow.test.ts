import { createCertificate, waitFor } from "@fieldbook/processes";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import type { ClientHttp2Session, IncomingHttpHeaders, ServerHttp2Stream } from "node:http2";
import { connect as connectHttp2, constants, createSecureServer } from "node:http2";
import { createServer as createHttpsServer, get } from "node:https";
import type { AddressInfo, Server, Socket } from "node:net";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { connect as connectTls, createSecureContext } from "node:tls";
import { describe, expect, it, onTestFinished } from "vitest";
import { resolveConfig } from "../config/resolve.ts";
import { HttpLink } from "./http-link.ts";
import type { Trust } from "./trust.ts";
import { createTrust } from "./trust.ts";
import { listRequestHeaders } from "./upstream.ts";

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

async function startLink(dependency: string, trust?: Trust): Promise<HttpLink> {
  const file = { path: "faults.yaml", text: `start: x\nrequests: GET /\ndependencies:\n  API: ${dependency}` };
  const link = new HttpLink(resolveConfig(file, {}).dependencies[0]!, trust);
  await link.listen();
  onTestFinished(() => link.close());
  return link;
}

/** Wraps a raw socket. Lines end in \n here, and the hop-by-hop Connection header is left out. */
function wrap(socket: Socket) {
  let received = "";
  socket.setEncoding("latin1").on("data", (chunk: string) => (received += chunk.replaceAll("\r", "")));
  socket.on("error", () => socket.destroy());
  return {
    send: (message: string) => socket.write(message.replaceAll("\n", "\r\n"), "latin1"),
    async readUntil(end: string): Promise<string> {
      await waitFor(`${JSON.stringify(end)} arrives`, () => received.endsWith(end));
      return received.replace(/Connection: (close|keep-alive)\n/, "");
    },
  };
}

async function sendThrough(request: string) {
  const upstream = createServer();
  const link = await startLink(`http://127.0.0.1:${await listen(upstream)}`);
  const client = wrap(connect(link.port, "127.0.0.1"));
  client.send(request);
  const [socket] = (await once(upstream, "connection")) as [Socket];
  return { link, client, server: wrap(socket) };
}

it.each([
  ["HEAD /a%2Fb?c HTTP/1.1\nhOsT: 127.0.0.1:1\nX-A: 1\nX-A: é\n\n", "HTTP/1.1 200 Fine\nContent-Length: 1200\n\n"],
  ["POST / HTTP/1.1\nHost: a\n\n", "HTTP/1.1 204 No Content\nSet-Cookie: a\nSet-Cookie: b\n\n"],
  ["PUT / HTTP/1.1\nHost: a\nContent-Length: 2\n\nhi", "HTTP/1.1 200 OK\nX-A: é\nContent-Length: 2\n\nÿþ"],
])("relays %j and its response unchanged", async (request, response) => {
  const { client, server } = await sendThrough(request);
  expect(await server.readUntil(request.slice(-2))).toBe(request);
  server.send(response);
  expect(await client.readUntil(response.slice(-2))).toBe(response);
});

it("streams both bodies, with their trailers", async () => {
  const [start, end] = ["Transfer-Encoding: chunked\n\n5\nfirst\n", "0\nX-Sum: 7\n\n"];
  const { client, server } = await sendThrough(`POST / HTTP/1.1\nHost: a\n${start}`);
  await server.readUntil("first\n");
  server.send(`HTTP/1.1 200 OK\n${start}`);
  await client.readUntil("first\n");
  client.send(end);
  expect(await server.readUntil(end)).toBe(`POST / HTTP/1.1\nHost: a\n${start}${end}`);
  server.send(end);
  expect(await client.readUntil(end)).toBe(`HTTP/1.1 200 OK\n${start}${end}`);
});

it("leaves 100 Continue to the dependency", async () => {
  const { client, server } = await sendThrough("PUT / HTTP/1.1\nHost: a\nExpect: 100-continue\nContent-Length: 2\n\n");
  await server.readUntil("\n\n");
  server.send("HTTP/1.1 100 Continue\n\n");
  expect(await client.readUntil("\n\n")).toBe("HTTP/1.1 100 Continue\n\n");
  client.send("hi");
  await server.readUntil("hi");
});

it("tunnels an upgrade", async () => {
  const headers = "Connection: Upgrade\nUpgrade: websocket\n\n";
  const { client, server } = await sendThrough(`GET / HTTP/1.1\nHost: a\n${headers}`);
  server.send(`HTTP/1.1 101 Switching Protocols\n${headers}ping`);
  expect(await client.readUntil("ping")).toBe(`HTTP/1.1 101 Switching Protocols\n${headers}ping`);
  client.send("pong");
  expect(await server.readUntil("pong")).toBe(`GET / HTTP/1.1\nHost: a\n${headers}pong`);
});

it("declines h2c, and still finds the key in the body", async () => {
  const rest = "Content-Length: 13\n\nClientToken=7";
  const { link, server } = await sendThrough(`POST / HTTP/1.1\nHost: a\nConnection: Upgrade\nUpgrade: h2c\n${rest}`);
  expect(await server.readUntil("=7")).toBe(`POST / HTTP/1.1\nHost: a\n${rest}`);
  expect([link.calls[0]!.key, link.declinedHttp2]).toEqual([expect.any(String), true]);
});

it.each([
  ["/", "api.example"],
  ["/?X-Amz-Signature=1", "127.0.0.1:9"],
])("a remote host gets %s with Host: %s", (url, expected) => {
  const request = { url, headers: { host: "127.0.0.1:9" }, rawHeaders: ["Host", "127.0.0.1:9"] };
  const address = { prefix: "https://", host: "api.example", port: 443, suffix: "" };
  expect(listRequestHeaders(request, address)).toEqual([["Host", expected]]);
});

it.each([
  ["stub", false, /^2 \{"error":\{/],
  ["{ error: { body: <Error/> } }", true, / GMT <Error\/>$/],
])("injects an error for %s", async (dependency, asDate, expected) => {
  const link = await startLink(dependency);
  link.fault = () => ({ status: 429, retryAfterSeconds: 2, asDate });
  const response = await fetch(`http://127.0.0.1:${link.port}`);
  expect(response.status).toBe(429);
  expect(`${response.headers.get("retry-after")} ${await response.text()}`).toMatch(expected);
});

it("proxies HTTPS, and both sides verify certificates", async () => {
  const { ca, ...identity } = createCertificate();
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-trust-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  writeFileSync(join(dir, "ca.pem"), ca);
  const port = await listen(createHttpsServer(identity, (_, response) => response.end("hello")));
  const call = async (env: Record<string, string>, trustsProxy: boolean): Promise<string> => {
    const trust = createTrust({ dir, env });
    const link = await startLink(`https://127.0.0.1:${port}`, trust);
    const request = get(`https://127.0.0.1:${link.port}`, { ca: trustsProxy ? trust.files["fieldbook-ca.pem"] : ca });
    return text(((await once(request, "response")) as [IncomingMessage])[0]);
  };
  expect(await call({ SSL_CERT_FILE: "ca.pem" }, true)).toBe("hello");
  await expect(call({ SSL_CERT_FILE: "ca.pem" }, false)).rejects.toThrow("certificate");
  await expect(call({}, true)).rejects.toMatchObject({ code: "ECONNRESET" });
  await expect(call({ SSL_CERT_FILE: "missing.pem" }, true)).rejects.toThrow("env.SSL_CERT_FILE: Can't use");
});

describe("HTTP/2", () => {
  const { ca, ...identity } = createCertificate();
  const trust: Trust = { identity, upstream: createSecureContext({ ca }), files: {} };

  function openSession({ port }: { port: number }): ClientHttp2Session {
    const session = connectHttp2(`https://127.0.0.1:${port}`, { ca }).on("error", () => session.destroy());
    onTestFinished(() => session.destroy());
    return session;
  }

  it.each([
    ["{ tls: true }", undefined, "h2"],
    ["{ tls: true, http2: false }", undefined, "http/1.1"],
    ["https://127.0.0.1:PORT", () => createSecureServer({ ...identity, allowHTTP1: true }), "h2"],
    ["https://127.0.0.1:PORT", () => createHttpsServer(identity), "http/1.1"],
  ])("negotiates what %s would (case %#)", async (dependency, createUpstream, expected) => {
    const port = createUpstream && (await listen(createUpstream()));
    const link = await startLink(dependency.replace("PORT", String(port)), trust);
    const socket = connectTls({ host: "127.0.0.1", port: link.port, ca, ALPNProtocols: ["h2", "http/1.1"] });
    await once(socket, "secureConnect");
    expect(socket.alpnProtocol).toBe(expected);
    socket.destroy();
  });

  it.each([
    ["POST", "hi", 200, "POST hi"],
    ["GET", undefined, 200, "GET "],
    ["DELETE", undefined, 204, ""],
  ])("relays a %s with its cookies and trailers", async (method, body, status, expected) => {
    const upstream = createSecureServer(identity, (request, response) => {
      response.addTrailers({ "x-sum": "7" });
      response.writeHead(status, { "set-cookie": ["a", "b"] });
      void text(request).then((received) => response.end(`${request.method} ${received}`));
    });
    const link = await startLink(`https://127.0.0.1:${await listen(upstream)}`, trust);
    const stream = openSession(link).request({ ":method": method, ":path": "/a" });
    let trailers: IncomingHttpHeaders = {};
    stream.on("trailers", (received: IncomingHttpHeaders) => (trailers = received)).end(body);
    expect((await once(stream, "response"))[0]).toMatchObject({ ":status": status, "set-cookie": ["a", "b"] });
    expect([await text(stream), trailers["x-sum"]]).toEqual([expected, status === 200 ? "7" : undefined]);
    expect(link.calls).toMatchObject([{ name: `${method} /a`, outcome: "served", isHttp2: true }]);
  });

  describe.each(["before its response", "during its body"])("if the dependency fails %s", (when) => {
    const codes = ["REFUSED_STREAM", "CANCEL", "INTERNAL_ERROR", "ENHANCE_YOUR_CALM", "HTTP_1_1_REQUIRED"] as const;

    it.each([...codes, "a disconnect"] as const)("%s looks the same as on a direct connection", async (failure) => {
      const sockets: Socket[] = [];
      const upstream = createSecureServer(identity).on("secureConnection", (socket: Socket) => sockets.push(socket));
      const port = await listen(upstream);
      const observe = async (target: { port: number }) => {
        const session = openSession(target);
        const call = session.request();
        let [body, error] = ["", ""];
        call.on("data", (chunk) => (body += String(chunk))).on("error", ({ message }: Error) => (error = message));
        const [stream] = (await once(upstream, "stream")) as [ServerHttp2Stream];
        stream.on("error", () => stream.destroy());
        if (when === "during its body") {
          // Without trailers to wait for, Node would end the body before it resets the stream.
          stream.respond({ ":status": 200 }, { waitForTrailers: true });
          stream.write("half");
          await once(call, "data");
        }
        // Closing a socket with unread frames would send a TCP reset instead.
        for (const side of [session, stream.session!]) await new Promise((resolve) => side.ping(resolve));
        if (failure === "a disconnect") sockets.at(-1)!.destroy();
        else stream.close(constants[`NGHTTP2_${failure}`]);
        await new Promise((resolve) => call.on("close", resolve));
        return { body, error, code: call.rstCode, isConnected: !session.closed && !session.destroyed };
      };
      const direct = await observe({ port });
      expect(direct.code).not.toBe(0);
      const link = await startLink(`https://127.0.0.1:${port}`, trust);
      expect(await observe(link)).toEqual(direct);
      expect([...link.problems]).toEqual([expect.stringContaining("A call to api failed")]);
    });
  });

  it("sees a canceled stream, and a silent connection ignores pings while a new one works", async () => {
    const link = await startLink("{ tls: true }", trust);
    const session = openSession(link);
    link.fault = () => "hang";
    const hung = session.request();
    await waitFor("the call arrives", () => link.calls.length === 1);
    hung.close(8);
    await waitFor("the call ends", () => link.calls[0]!.outcome === "abandoned");
    link.fault = () => "pass";
    expect(link.silence()).toBe(1);
    let gotPong = false;
    session.ping((error) => (gotPong = error === null));
    expect(await text(openSession(link).request())).toBe("{}");
    expect(gotPong).toBe(false);
  });
});
