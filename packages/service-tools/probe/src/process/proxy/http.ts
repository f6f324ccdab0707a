// Takes the service's calls to outside hosts, however it sends them. Nothing is forwarded to a real host.
import { createServer } from "node:http";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { buffer } from "node:stream/consumers";
import { TLSSocket } from "node:tls";
import { isSafeMethod } from "@fieldbook/processes/traffic";
import { isTelemetry } from "../../outside/telemetry.ts";
import { toDisplayText } from "../diagram.ts";
import type { Sandbox } from "../sandbox.ts";
import { Link } from "./link.ts";
import type { HttpReply, Stubs } from "./stubs.ts";
import type { Wire } from "./wire.ts";

const tlsHandshake = 22;
const withoutPort = (authority: string): string => authority.replace(/:\d+$/, "");

async function relay(wire: Wire, stubs: Stubs, link: Link, request: IncomingMessage, response: ServerResponse) {
  const { method = "", headers } = request;
  // A request to a proxy has the whole URL.
  const url = request.url!.replace(/^https?:\/\/[^/?]*\/?/, "/");
  const body = await buffer(request).catch(() => undefined);
  if (body === undefined) return;
  let reply: HttpReply | undefined;
  const send = async (): Promise<void> => {
    link.state = "waiting";
    reply = await stubs.call({ method, path: url, headers, body });
    link.state = "idle";
  };
  const reject = (): Promise<void> => {
    stubs.services.rejected = `${method} ${url}`;
    return send();
  };
  const deliver = (): void => {
    if (reply === undefined) return link.cut();
    const { connection: _connection, "keep-alive": _keepAlive, ...rest } = reply.headers;
    response.writeHead(reply.status, rest).end(reply.body);
  };
  if (isTelemetry(url, headers["user-agent"])) return send().then(deliver);
  const decoded = { kind: "http", method, url, isWrite: !isSafeMethod(method) } as const;
  const text = toDisplayText(`${method} ${url} ${body.toString("utf8", 0, 200)}`);
  await wire.carry(link, { to: link.to, decoded, text, commits: 0 }, { send, reject, deliver });
}

/** Returns the function that accepts one process's connections. */
export function createHttpProxy(
  wire: Wire,
  stubs: Stubs,
  sender: string,
  sandbox: Pick<Sandbox, "issueCertificate">,
): (socket: Socket) => void {
  /** Only a TCP socket can send a reset, so this finds the one under a TLS socket. */
  const transports = new WeakMap<Socket, Socket>();
  const server = createServer({ keepAliveTimeout: 0, requestTimeout: 0 }, (request, response) => {
    const { socket } = request;
    const link = new Link(sender, withoutPort(request.headers.host ?? ""), (isReset) => {
      if (isReset && socket.writable) (transports.get(socket) ?? socket).resetAndDestroy();
      socket.destroy();
    });
    wire.links.add(link);
    response.on("close", () => wire.reportAbandoned(link));
    void relay(wire, stubs, link, request, response)
      .catch((error: unknown) => {
        wire.disturbance = `a call to ${link.to} couldn't be handled: ${String(error)}`;
        link.cut();
      })
      .finally(() => wire.links.delete(link));
  });
  const accept = (socket: Socket, host = "localhost"): void => {
    socket.once("data", (head: Buffer) => {
      socket.pause().unshift(head);
      if (head[0] !== tlsHandshake) {
        server.emit("connection", socket);
        return void socket.resume();
      }
      const secure = new TLSSocket(socket, {
        isServer: true,
        secureContext: sandbox.issueCertificate(host),
        SNICallback: (name, use) => use(null, sandbox.issueCertificate(name)),
      });
      transports.set(secure, socket);
      server.emit("connection", secure);
    });
  };
  server.on("connect", ({ url = "" }, socket: Socket) => {
    socket.write("HTTP/1.1 200 Connection Established\r\n\r\n");
    accept(socket, withoutPort(url));
  });
  return accept;
}
