// Recognizes error responses, including those that GraphQL, JSON-RPC, and gRPC send inside a 200.
import zlib from "node:zlib";
import { isErrorBody } from "@fieldbook/processes/traffic";
import type { ExchangeResponse } from "../model.ts";

const decoders = new Map<string | undefined, (bytes: Buffer) => Buffer>([
  ["gzip", zlib.unzipSync],
  ["deflate", zlib.unzipSync],
  ["br", zlib.brotliDecompressSync],
  ["zstd", zlib.zstdDecompressSync],
]);

function parseJson({ headers, chunks }: ExchangeResponse): unknown {
  const bytes = Buffer.concat(chunks);
  try {
    return JSON.parse(String(decoders.get(headers["content-encoding"])?.(bytes) ?? bytes));
  } catch {
    // The body is in another format, or it's a stream that never ended.
    return undefined;
  }
}

const isGrpc = ({ headers }: ExchangeResponse): boolean =>
  (headers["content-type"] ?? "").startsWith("application/grpc");

/** gRPC-Web puts its trailers in the body. */
const readGrpcStatus = ({ headers, chunks }: ExchangeResponse): string | undefined =>
  headers["grpc-status"] ?? /grpc-status: *(\d+)/.exec(Buffer.concat(chunks).toString("latin1"))?.[1];

/** The gRPC statuses that map to a 4xx, such as NOT_FOUND and ALREADY_EXISTS. */
const grpcClientErrors = new Set([1, 3, 5, 6, 7, 8, 9, 10, 11, 16]);

/** Whether a response is a 4xx, or gRPC's equivalent. */
export function isClientError(response: ExchangeResponse | undefined): boolean {
  if (response === undefined) return false;
  const { status = 0 } = response;
  return status >= 400 ? status < 500 : isGrpc(response) && grpcClientErrors.has(Number(readGrpcStatus(response)));
}

function findGrpcError(response: ExchangeResponse): string | undefined {
  const status = readGrpcStatus(response);
  // A stream that's still open, or that the client canceled, has no status.
  if (status === undefined) return response.chunks.length === 0 ? "no gRPC response" : undefined;
  return status === "0" ? undefined : `gRPC status ${status}`;
}

/** Describes the error in a response, if it has one. The result completes "The request got …". */
export function findResponseError(response: ExchangeResponse | undefined): string | undefined {
  if (response === undefined) return "no response";
  const { status = 0 } = response;
  if (status >= 400) return `a ${status}`;
  if (isGrpc(response)) return findGrpcError(response);
  const body = parseJson(response);
  return isErrorBody(body) ? JSON.stringify(body).slice(0, 200) : undefined;
}
