import { once } from "node:events";
import type { ServerResponse } from "node:http";
import { createServer, IncomingMessage, STATUS_CODES } from "node:http";
import type { AddressInfo, Server, Socket } from "node:net";
import type { Writable } from "node:stream";
import { PassThrough, Readable } from "node:stream";
import { finished } from "node:stream/promises";
import { createServer as createTlsServer } from "node:tls";
import type { Dependency, Stub } from "../config/config.ts";
import { matchesRoute } from "../config/config.ts";
import type { CallRecord } from "../records.ts";
import { byteInterval } from "../verdicts/timeouts.ts";
import { describeKey, formatCallName, maxKeyOffset, stripQuery } from "./describe-call.ts";
import { negotiatesHttp2, serveHttp2 } from "./http2.ts";
import type { Action, InjectedError, Link } from "./link.ts";
import { endCall, passThrough } from "./link.ts";
import type { Trust } from "./trust.ts";
import type { InboundCall, Reply } from "./upstream.ts";
import { connectUpstream, encodeHead, listRequestHeaders, omitHeaders, sendReply, toHttp1Call } from "./upstream.ts";

const json = { "content-type": "application/json" };
/** Some SDKs, such as Stripe's, treat a response without an `error` field as a success, whatever its status. */
const defaultError = { headers: json, body: '{"error":{"type":"api_error","message":"Injected by Fieldbook"}}' };
/** More than a slow body can deliver in the longest `wait`. */
const maxTrickledBytes = 10_000;

function toReply({ status, headers, body }: Stub): Reply {
  const list = omitHeaders(Object.entries(headers), "connection", "keep-alive", "transfer-encoding", "content-length");
  if (status !== 204 && status !== 304) list.push(["content-length", String(Buffer.byteLength(body))]);
  return { status, headers: list, body: Readable.from([Buffer.from(body)]) };
}

/** Returns the request's body as a stream, and records its idempotency key on the way. */
function tapBody({ request, input }: InboundCall, call: CallRecord, keyName: string | undefined): Readable {
  const chunks: Buffer[] = [];
  let size = 0;
  input.on("data", (chunk: Buffer) => {
    if (size < maxKeyOffset) chunks.push(chunk);
    size += chunk.length;
  });
  input.on("end", () =>
    Object.assign(call, describeKey(request.headers, request.url!, Buffer.concat(chunks), keyName)),
  );
  return input.pipe(new PassThrough());
}

/** Reads a request that no real dependency will. */
async function discardBody(body: Readable, inbound: InboundCall): Promise<void> {
  if (inbound.request.headers.expect !== undefined) inbound.writeContinue();
  await finished(body.resume());
}

/** Returns a request class that treats other upgrades as ordinary calls. Node 20 has no `shouldUpgradeCallback`. */
function filterUpgrades(accepts: (request: IncomingMessage) => boolean): typeof IncomingMessage {
  const offers = new WeakMap<IncomingMessage, boolean>();
  return class extends IncomingMessage {
    get upgrade(): boolean {
      return offers.get(this) === true && accepts(this);
    }

    set upgrade(isOffered: boolean) {
      offers.set(this, isOffered);
    }
  };
}

interface Connection {
  readonly id: number;
  readonly socket: Socket;
  readonly isHttp2: boolean;
  isSilent: boolean;
  /** The connection to the dependency, after an upgrade. */
  tunnel?: Socket;
}

/** A link to a stub or a real HTTP dependency. */
export class HttpLink implements Link {
  readonly calls: CallRecord[] = [];
  readonly problems = new Set<string>();
  fault: Link["fault"] = passThrough;
  port = 0;
  bodyTime: number | undefined;
  declinedHttp2 = false;
  readonly #dependency: Dependency;
  readonly #trust: Trust | undefined;
  readonly #server: Server;
  readonly #connections = new Map<Socket, Connection>();
  /** Every socket on either side, including those still in a TLS handshake. */
  readonly #sockets = new Set<Socket>();
  #lastId = 0;
  /** Whether the proxy offers HTTP/2 in a TLS handshake. Undefined until it first listens. */
  #offersHttp2: boolean | undefined;

  /** @param trust Required if the dependency uses TLS. */
  constructor(dependency: Dependency, trust?: Trust) {
    this.#dependency = dependency;
    this.#trust = trust;
    const { name, address, tls = false } = dependency;
    const http1 = createServer({
      // The server's own timeouts would look like the service's.
      requestTimeout: 0,
      headersTimeout: 0,
      keepAliveTimeout: 0,
      // Java clients offer h2c or TLS on ordinary calls. Accepting would hide every later call from the proxy.
      IncomingMessage: filterUpgrades(
        (request) =>
          address !== undefined && !/^(h2c|tls\/|$)/i.test(request.headers.upgrade ?? "") && !this.#findStub(request),
      ),
    });
    const accept = (socket: Socket, isHttp2: boolean): void => {
      const connection: Connection = { id: (this.#lastId += 1), socket, isHttp2, isSilent: false };
      this.#connections.set(socket, connection);
      socket.on("close", () => this.#connections.delete(socket));
      if (isHttp2)
        serveHttp2(
          socket,
          () => connection.isSilent,
          (inbound) => serve(inbound, socket),
        );
      else if (tls) http1.emit("connection", socket);
    };
    const serve = (inbound: InboundCall, socket: Socket): void => {
      this.#serve(inbound, socket).catch((error: unknown) => {
        this.#recordFailure(inbound.output, error);
        inbound.abort();
      });
    };
    const ALPNCallback = ({ protocols }: { protocols: string[] }): string | undefined =>
      [...(this.#offersHttp2 === true ? ["h2"] : []), "http/1.1"].find((protocol) => protocols.includes(protocol));
    this.#server = tls
      ? createTlsServer({ ...trust!.identity, noDelay: true, ALPNCallback }, (socket) =>
          accept(socket, socket.alpnProtocol === "h2"),
        )
      : http1.on("connection", (socket: Socket) => accept(socket, false));
    this.#server.on("connection", (socket: Socket) => void this.#track(socket));
    const serveHttp1 = (request: IncomingMessage, response: ServerResponse): void =>
      serve(toHttp1Call(response), request.socket);
    http1.on("request", serveHttp1).on("checkContinue", serveHttp1);
    http1.on("upgrade", (request: IncomingMessage, socket: Socket, head: Buffer) => {
      socket.on("error", () => socket.destroy());
      this.#upgrade(request, socket, head).catch((error: unknown) => this.#abort(socket, error));
    });
    this.#server.on("tlsClientError", () => {
      this.problems.add(`A TLS handshake with ${name}'s proxy failed. Have the client trust $SSL_CERT_FILE.`);
    });
    http1.on("clientError", (error: NodeJS.ErrnoException, socket: Socket) => {
      if (error.code?.startsWith("HPE_") === true) {
        this.problems.add(
          `${name} got something other than HTTP/1.1. For HTTPS, set tls: true. Otherwise, give it a real tcp://HOST:PORT.`,
        );
      }
      socket.destroy();
    });
  }

  async listen(): Promise<void> {
    const { address, tls, http2 } = this.#dependency;
    // A stub, like most hosted APIs, offers HTTP/2. So does an unreachable dependency, whose calls then report the error.
    this.#offersHttp2 ??=
      tls === true &&
      http2 !== false &&
      (address === undefined || (await negotiatesHttp2(address, this.#trust!.upstream).catch(() => true)));
    await once(this.#server.listen(this.port, "127.0.0.1"), "listening");
    this.port = (this.#server.address() as AddressInfo).port;
  }

  async close(): Promise<void> {
    const closed = this.#server.listening && once(this.#server.close(), "close");
    for (const socket of [...this.#connections.keys(), ...this.#sockets]) socket.destroy();
    await closed;
  }

  silence(): number {
    for (const [socket, connection] of this.#connections) {
      connection.isSilent = true;
      if (connection.tunnel !== undefined) for (const side of [socket, connection.tunnel]) side.unpipe();
    }
    return this.#connections.size;
  }

  #track(socket: Socket): Socket {
    this.#sockets.add(socket);
    return socket.on("close", () => this.#sockets.delete(socket));
  }

  #connect(protocols?: string[]): Socket {
    return this.#track(connectUpstream(this.#dependency.address!, this.#trust?.upstream, protocols));
  }

  #recordFailure(stream: Writable, error: unknown): void {
    const { message } = error as Error;
    const hint = message.includes("certificate") ? " For a private CA, set SSL_CERT_FILE under env." : "";
    if (!stream.destroyed) this.problems.add(`A call to ${this.#dependency.name} failed: ${message}.${hint}`);
  }

  #abort(socket: Socket, error: unknown): void {
    this.#recordFailure(socket, error);
    socket.destroy();
  }

  #findStub({ method, url }: InboundCall["request"]): Stub | undefined {
    return this.#dependency.stubs.find(({ route }) => matchesRoute(route, method!, stripQuery(url!)));
  }

  #startCall({ method, url, headers }: InboundCall["request"], connection: Connection): [CallRecord, Action] {
    const { id, socket, isHttp2, isSilent } = connection;
    const { address, http2, idempotencyKey } = this.#dependency;
    if (address !== undefined && http2 !== false && /^h2c/i.test(headers.upgrade ?? "")) this.declinedHttp2 = true;
    const call: CallRecord = {
      name: formatCallName(method!, url!),
      connection: id,
      clientPort: socket.remotePort,
      isHttp2,
      start: performance.now(),
      outcome: "open",
      ...describeKey(headers, url!, Buffer.alloc(0), idempotencyKey),
      agent: headers["user-agent"],
    };
    this.calls.push(call);
    return [call, isSilent ? "hang" : this.fault(call)];
  }

  #buildError({ status, retryAfterSeconds: seconds, asDate }: InjectedError): Reply {
    const { headers, body } = this.#dependency.error ?? defaultError;
    if (seconds === undefined) return toReply({ status, headers, body });
    const date = new Date(1000 * Math.ceil(Date.now() / 1000 + seconds)).toUTCString();
    return toReply({ status, headers: { ...headers, "retry-after": asDate ? date : String(seconds) }, body });
  }

  async #serve(inbound: InboundCall, socket: Socket): Promise<void> {
    const connection = this.#connections.get(socket);
    if (connection === undefined) return;
    const [call, action] = this.#startCall(inbound.request, connection);
    const body = tapBody(inbound, call, this.#dependency.idempotencyKey);
    inbound.output.on("close", () => endCall(call, "abandoned"));
    if (action === "hang") return discardBody(body, inbound);
    if (typeof action === "object" && "status" in action) {
      await discardBody(body, inbound);
      endCall(call, "injected");
      return sendReply(this.#buildError(action), inbound);
    }
    if (typeof action === "object") await action.after;
    if (inbound.output.destroyed) return;
    const reply = await this.#fetchReply(inbound, body, call);
    if (action === "trickle") return this.#trickle(reply, inbound);
    endCall(call, action === "lose-reply" ? "injected" : "served");
    if (action === "lose-reply") socket.destroy();
    else await sendReply(reply, inbound);
  }

  async #fetchReply(inbound: InboundCall, body: Readable, { name: callName, isHttp2 }: CallRecord): Promise<Reply> {
    const { name, address } = this.#dependency;
    const stub = this.#findStub(inbound.request);
    if (stub === undefined && address !== undefined) {
      const upstream = this.#connect(isHttp2 === true ? ["h2"] : undefined);
      inbound.output.on("close", () => {
        upstream.destroy();
        // The dependency may have responded without reading the whole request.
        body.unpipe().resume();
      });
      return inbound.forward(upstream, address, body);
    }
    await discardBody(body, inbound);
    if (stub === undefined) this.problems.add(`${name} has no stub for ${callName}, so it returned 404.`);
    return toReply(stub ?? { status: 404, headers: json, body: "{}" });
  }

  /** Treats the handshake as a call, then relays bytes in both directions. */
  async #upgrade(request: IncomingMessage, socket: Socket, head: Buffer): Promise<void> {
    const connection = this.#connections.get(socket);
    if (connection === undefined) return;
    const [call, action] = this.#startCall(request, connection);
    for (const event of ["end", "close"]) socket.on(event, () => endCall(call, "abandoned"));
    if (action === "hang" || action === "trickle") return void socket.resume();
    if (typeof action === "object" && "status" in action) {
      const { status, headers, body } = this.#buildError(action);
      endCall(call, "injected");
      socket.write(encodeHead(`HTTP/1.1 ${status} ${STATUS_CODES[status]}`, [...headers, ["connection", "close"]]));
      return void body.pipe(socket);
    }
    if (typeof action === "object") await action.after;
    if (socket.destroyed) return;
    const tunnel = (connection.tunnel = this.#connect());
    tunnel.on("error", (error) => this.#abort(socket, error));
    tunnel.once("data", () => {
      endCall(call, action === "lose-reply" ? "injected" : "served");
      if (action === "lose-reply") socket.destroy();
    });
    socket.on("close", () => tunnel.destroy());
    const headers = listRequestHeaders(request, this.#dependency.address!);
    tunnel.write(Buffer.concat([encodeHead(`${request.method} ${request.url} HTTP/1.1`, headers), head]));
    socket.pipe(tunnel).pipe(socket);
  }

  /** Sends bytes that keep a streaming parser waiting: whitespace for JSON, or the real body otherwise. */
  async #trickle({ status, headers, body }: Reply, inbound: InboundCall): Promise<void> {
    const { output } = inbound;
    const isJson = headers.some(([name, value]) => /^content-type$/i.test(name) && value.includes("json"));
    const endless = omitHeaders(headers, "content-length", ...(isJson ? ["content-encoding"] : []));
    inbound.writeHead({
      status: status === 204 || status === 304 ? 200 : status,
      headers: endless,
      body: Readable.from([]),
    });
    let bytes = Buffer.alloc(0);
    let sent = 0;
    const timer = setInterval(() => {
      if (output.destroyed || output.writableEnded) clearInterval(timer);
      else output.write(Buffer.of(sent < bytes.length ? bytes[sent++]! : 0x20));
    }, byteInterval);
    this.bodyTime = undefined;
    if (isJson) return;
    for await (const chunk of body) {
      bytes = Buffer.concat([bytes, chunk as Buffer]);
      if (bytes.length > maxTrickledBytes) return;
    }
    this.bodyTime = bytes.length * byteInterval;
  }
}
