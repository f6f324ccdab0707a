/** The HTTP/2 side of the proxy. Calls share one connection here, so clients recover differently than on HTTP/1.1. */
import { once } from "node:events";
import type { ClientHttp2Stream, IncomingHttpHeaders, OutgoingHttpHeaders, ServerHttp2Stream } from "node:http2";
import { connect, constants, createServer } from "node:http2";
import type { Socket } from "node:net";
import { Duplex } from "node:stream";
import type { Readable } from "node:stream";
import type { SecureContext, TLSSocket } from "node:tls";
import type { Address } from "../config/config.ts";
import type { Header, InboundCall, Reply } from "./upstream.ts";
import { connectUpstream, listRequestHeaders, omitHeaders, toHeaders } from "./upstream.ts";

const probeTimeout = 10_000;

/** Returns whether a real HTTPS dependency negotiates HTTP/2. @throws if it can't be reached. */
export async function negotiatesHttp2(address: Address, secureContext: SecureContext | undefined): Promise<boolean> {
  const socket = connectUpstream(address, secureContext, ["h2", "http/1.1"]) as TLSSocket;
  try {
    await once(socket, "secureConnect", { signal: AbortSignal.timeout(probeTimeout) });
    return socket.alpnProtocol === "h2";
  } finally {
    socket.destroy();
  }
}

const listHeaders = (headers: IncomingHttpHeaders): Header[] =>
  Object.entries(headers).flatMap(([name, value = []]) => [value].flat().map((item): Header => [name, item]));

function groupHeaders(headers: readonly Header[]): OutgoingHttpHeaders {
  const groups = new Map<string, string[]>();
  for (const [name, value] of headers) groups.set(name, [...(groups.get(name) ?? []), value]);
  return Object.fromEntries([...groups].map(([name, values]) => [name, values.length === 1 ? values[0] : values]));
}

/** A call to the real dependency. */
interface OutboundCall {
  readonly socket: Socket;
  readonly stream: ClientHttp2Stream;
  readonly reply: Promise<Reply>;
}

function forward(socket: Socket, address: Address, headers: IncomingHttpHeaders, body: Readable): OutboundCall {
  const { ":authority": host = headers.host, ":path": url } = headers;
  const request = { url, headers: { ...headers, host }, rawHeaders: ["Host", host ?? ""] };
  const authority = listRequestHeaders(request, address)[0]![1];
  // The URL is only a label, because the socket is already connected to the dependency.
  const session = connect("https://localhost", { createConnection: () => socket });
  // Without a body, the request has to end with its headers, or the dependency would see a body of unknown length.
  const endStream = body.readableEnded;
  const stream = session.request({ ...headers, ":authority": authority }, { endStream });
  const rawTrailers: string[] = [];
  if (!endStream) body.pipe(stream);
  const reply = new Promise<Reply>((resolve, reject) => {
    session.on("error", reject);
    stream.on("error", reject).on("close", () => reject(new Error("it closed the stream without a response")));
    stream.on("trailers", (trailers: IncomingHttpHeaders) => rawTrailers.push(...listHeaders(trailers).flat()));
    stream.on("response", (head) => {
      const endToEnd = omitHeaders(listHeaders(head), ":status");
      resolve({ status: head[":status"]!, headers: endToEnd, body: Object.assign(stream, { rawTrailers }) });
    });
  });
  return { socket, stream, reply };
}

function toInboundCall(stream: ServerHttp2Stream, headers: IncomingHttpHeaders, client: Socket): InboundCall {
  let outbound: OutboundCall | undefined;
  return {
    request: { method: headers[":method"], url: headers[":path"], headers },
    input: stream,
    output: stream,
    writeContinue: () => stream.additionalHeaders({ ":status": 100 }),
    writeHead({ status, headers: list, body }) {
      // gRPC sends some errors as headers that end the stream.
      const endStream = "endAfterHeaders" in body && body.endAfterHeaders === true;
      stream.respond({ ...groupHeaders(list), ":status": status }, { endStream, waitForTrailers: !endStream });
    },
    abort() {
      if (stream.destroyed) return;
      if (outbound?.socket.readable === false) client.destroy();
      // The code tells a client whether a retry is safe (RFC 9113, section 8.7).
      else stream.close(outbound?.stream.closed === true ? outbound.stream.rstCode : constants.NGHTTP2_INTERNAL_ERROR);
    },
    end(rawTrailers = []) {
      // Node ends a canceled or disconnected stream as if its body were complete.
      if ((outbound?.stream.rstCode ?? 0) !== 0) throw new Error("its response was cut off");
      stream.once("wantTrailers", () => stream.sendTrailers(groupHeaders(toHeaders(rawTrailers)))).end();
    },
    async forward(socket, address, body) {
      if (stream.endAfterHeaders) await once(body.resume(), "end");
      outbound = forward(socket, address, headers, body);
      return outbound.reply;
    },
  };
}

/** Serves HTTP/2 on a socket. Once `isSilent` is true, nothing gets through, not even the reply to a ping. */
export function serveHttp2(socket: Socket, isSilent: () => boolean, onCall: (call: InboundCall) => void): void {
  const gate = new Duplex({
    read: () => void socket.resume(),
    write: (chunk: Buffer, _encoding, done) => (isSilent() ? done() : void socket.write(chunk, () => done())),
  });
  socket.on("data", (chunk: Buffer) => {
    if (!isSilent() && !gate.push(chunk)) socket.pause();
  });
  socket.on("error", () => socket.destroy()).on("close", () => gate.destroy());
  gate.on("finish", () => socket.end());
  const server = createServer({ maxSessionMemory: 100 }).on("stream", (stream: ServerHttp2Stream, headers) => {
    // A client that cancels a call resets its stream. The link sees that as the stream's close.
    stream.on("error", () => stream.destroy());
    onCall(toInboundCall(stream, headers, socket));
  });
  server.on("sessionError", () => socket.destroy()).emit("connection", gate);
}
