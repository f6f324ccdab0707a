// HTTP/2 compresses its headers, so its requests are recorded at the client instead of being read from the trace.
import http2 from "node:http2";
import type { Exchange } from "../model.ts";
import { patch, wrap } from "./patch.ts";

function recordResponse(stream: http2.ClientHttp2Stream, exchange: Exchange): void {
  const headers: Record<string, string> = {};
  const chunks: Buffer[] = [];
  const addHeaders = (received: object): void => {
    for (const [name, value] of Object.entries(received)) headers[name] = String(value);
    exchange.response = { status: Number(headers[":status"]), headers, chunks };
  };
  stream.on("response", addHeaders).on("trailers", addHeaders);
  // A "data" listener would start the stream before the application reads it.
  wrap<[Buffer | null]>(stream, "push", (args, push) => {
    if (args[0] !== null) chunks.push(args[0]);
    return push(...args);
  });
}

export function installHttp2Exchanges(): void {
  patch(http2, "connect", (_proc, connectArgs, connect) => {
    const session = connect(...connectArgs) as http2.ClientHttp2Session;
    patch(session, "request", ({ world, host }, args, request) => {
      const stream = request(...args) as http2.ClientHttp2Stream;
      const { ":method": method, ":path": path, ":authority": authority, host: hostHeader } = stream.sentHeaders;
      const exchange: Exchange = {
        client: host.name,
        server: String(authority ?? hostHeader).replace(/:\d+$/, ""),
        phase: world.phase,
        timeMicros: world.scheduler.nowMicros,
        request: { method: String(method), path: String(path), body: "" },
      };
      world.http2Exchanges.push(exchange);
      recordResponse(stream, exchange);
      return stream;
    });
    return session;
  });
}
