/** Relays HTTP messages to and from a real dependency. Only hop-by-hop headers are the proxy's own. */
import { isLoopback } from "@fieldbook/processes";
import type { IncomingMessage, OutgoingMessage, ServerResponse } from "node:http";
import { request as sendRequest } from "node:http";
import type { Socket } from "node:net";
import { connect, isIP } from "node:net";
import type { Readable, Writable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { SecureContext } from "node:tls";
import { connect as connectTls } from "node:tls";
import type { Address } from "../config/config.ts";
import { isHttps } from "../config/config.ts";

export type Header = [name: string, value: string];

/** A response from a stub or a real dependency. */
export interface Reply {
  readonly status: number;
  readonly reason?: string | undefined;
  readonly headers: readonly Header[];
  readonly body: Readable & { readonly rawTrailers?: readonly string[] };
}

/** A call from the service, over either version of HTTP. */
export interface InboundCall {
  readonly request: Pick<IncomingMessage, "method" | "url" | "headers">;
  /** The request's body. */
  readonly input: Readable;
  /** The response's body. It closes when the call ends or the service abandons it. */
  readonly output: Writable;
  writeContinue(): void;
  writeHead(reply: Reply): void;
  end(rawTrailers?: readonly string[]): void;
  /** Fails the call the way the dependency did. */
  abort(): void;
  /** Streams the request over `socket`, and resolves when the response headers arrive. */
  forward(socket: Socket, address: Address, body: Readable): Promise<Reply>;
}

export const toHeaders = (raw: readonly string[]): Header[] =>
  raw.flatMap((name, index): Header[] => (index % 2 === 0 ? [[name, raw[index + 1]!]] : []));

export const omitHeaders = (headers: readonly Header[], ...names: string[]): Header[] =>
  headers.filter(([name]) => !names.includes(name.toLowerCase()));

export const encodeHead = (firstLine: string, headers: readonly Header[]): Buffer =>
  Buffer.from([firstLine, ...headers.map((header) => header.join(": ")), "", ""].join("\r\n"), "latin1");

/** Returns the headers as sent, except that a remote host gets its own name, which it may need for routing. */
export function listRequestHeaders(
  { rawHeaders, headers, url }: Pick<IncomingMessage, "rawHeaders" | "headers" | "url">,
  address: Address,
): Header[] {
  const { host, port } = address;
  const sent = toHeaders(rawHeaders);
  const isSigned = "signature" in headers || /signature=/i.test(`${headers.authorization} ${url}`);
  const namesProxy = isLoopback((headers.host ?? "localhost").replace(/:\d+$/, ""));
  if (headers.host !== undefined && (isLoopback(host) || isSigned || !namesProxy)) return sent;
  const origin = new URL(`${isHttps(address) ? "https" : "http"}://${isIP(host) === 6 ? `[${host}]` : host}:${port}`);
  return [["Host", origin.host], ...omitHeaders(sent, "host")];
}

export function connectUpstream(
  address: Address,
  secureContext: SecureContext | undefined,
  protocols?: string[],
): Socket {
  const { host, port } = address;
  const servername = isIP(host) === 0 ? host : undefined;
  const tlsOptions = { host, port, servername, secureContext, ALPNProtocols: protocols };
  return (isHttps(address) ? connectTls(tlsOptions) : connect(port, host)).setNoDelay();
}

function endWithTrailers(message: OutgoingMessage, rawTrailers: readonly string[] = []): void {
  message.addTrailers(toHeaders(rawTrailers));
  message.end();
}

function forward(socket: Socket, address: Address, response: ServerResponse, body: Readable): Promise<Reply> {
  const { req: request } = response;
  const { method, url: path } = request;
  const outgoing = sendRequest({ method, path, setHost: false, createConnection: () => socket });
  const headers = omitHeaders(listRequestHeaders(request, address), "connection", "keep-alive", "upgrade");
  for (const [name, value] of headers) outgoing.appendHeader(name, value);
  // Node adds one of these unless it's removed explicitly.
  for (const name of ["content-length", "transfer-encoding"])
    if (!(name in request.headers)) outgoing.removeHeader(name);
  outgoing.on("information", ({ statusCode, statusMessage, rawHeaders }) => {
    if (statusCode === 100) response.writeContinue();
    else response.socket?.write(encodeHead(`HTTP/1.1 ${statusCode} ${statusMessage}`, toHeaders(rawHeaders)));
  });
  sendHead(outgoing);
  body.on("end", () => endWithTrailers(outgoing, request.rawTrailers)).pipe(outgoing, { end: false });
  return new Promise((resolve, reject) => {
    outgoing.on("error", reject).on("response", (reply) => {
      const endToEnd = omitHeaders(toHeaders(reply.rawHeaders), "connection", "keep-alive", "transfer-encoding");
      resolve({ status: reply.statusCode!, reason: reply.statusMessage, headers: endToEnd, body: reply });
    });
  });
}

/** Sends the headers without waiting for the body. `flushHeaders` would re-encode non-ASCII bytes as UTF-8. */
const sendHead = (message: OutgoingMessage): void => void message.write(Buffer.alloc(0));

export const toHttp1Call = (response: ServerResponse): InboundCall => ({
  request: response.req,
  input: response.req,
  output: response,
  writeContinue: () => response.writeContinue(),
  writeHead({ status, reason, headers, body }) {
    response.sendDate = body.rawTrailers === undefined;
    sendHead(response.writeHead(status, reason, headers.flat()));
  },
  end: (rawTrailers) => endWithTrailers(response, rawTrailers),
  abort: () => void response.destroy(),
  forward: (socket, address, body) => forward(socket, address, response, body),
});

export async function sendReply(reply: Reply, inbound: InboundCall): Promise<void> {
  inbound.writeHead(reply);
  // An HTTP/2 response without a body ends with its headers.
  if (inbound.output.writableEnded) return;
  await pipeline(reply.body, inbound.output, { end: false });
  inbound.end(reply.body.rawTrailers);
}
