import root from "@opentelemetry/otlp-transformer/build/src/generated/root.js";

type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/** The generated codec for one message type. The library's declarations don't name the types. */
interface GeneratedMessage {
  fromObject(fields: Json): object;
  verify(message: object): string | null;
  encode(message: object): { finish(): Uint8Array };
  decode(bytes: Uint8Array): object;
  toObject(message: object, options: { readonly longs: StringConstructor; readonly bytes: ArrayConstructor }): Json;
}

interface GeneratedSchema {
  readonly opentelemetry: {
    readonly proto: {
      readonly collector: {
        readonly trace: { readonly v1: { readonly ExportTraceServiceRequest: GeneratedMessage } };
      };
    };
  };
}

const { opentelemetry } = root as unknown as GeneratedSchema;
const request = opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;

/**
 * Parses OTLP JSON with the OpenTelemetry schema, then round-trips it through Protobuf as a collector request.
 * Unknown or mistyped fields don't survive the round trip.
 *
 * @throws Error describing the schema violation
 */
export function assertValidOtlp(text: string): void {
  const json = JSON.parse(text) as Json;
  const message = request.fromObject(mapIds(json, hexToBytes));
  const problem = request.verify(message);
  if (problem !== null) throw new Error(problem);
  const decoded = request.decode(request.encode(message).finish());
  const roundTripped = mapIds(request.toObject(decoded, { longs: String, bytes: Array }), bytesToHex);
  if (JSON.stringify(sortKeys(roundTripped)) !== JSON.stringify(sortKeys(json))) {
    throw new Error("the data changed in a round trip through the schema");
  }
}

const idFields = new Map([
  ["traceId", 16],
  ["spanId", 8],
  ["parentSpanId", 8],
]);

/** OTLP encodes IDs in hexadecimal, while standard Protobuf JSON uses base64. */
function mapIds(json: Json, convert: (id: Json, bytes: number) => Json): Json {
  if (Array.isArray(json)) return (json as readonly Json[]).map((item) => mapIds(item, convert));
  if (json === null || typeof json !== "object") return json;
  return Object.fromEntries(
    Object.entries(json).map(([key, value]) => {
      const bytes = idFields.get(key);
      return [key, bytes === undefined ? mapIds(value, convert) : convert(value, bytes)];
    }),
  );
}

function hexToBytes(id: Json, bytes: number): number[] {
  if (typeof id !== "string" || !/^[0-9a-f]+$/.test(id) || id.length !== bytes * 2 || /^0*$/.test(id)) {
    throw new Error(`${JSON.stringify(id)} isn't a valid ${bytes}-byte ID`);
  }
  return Array.from({ length: bytes }, (_, index) => Number.parseInt(id.slice(2 * index, 2 * index + 2), 16));
}

const bytesToHex = (id: Json): string =>
  (id as readonly number[]).map((byte) => byte.toString(16).padStart(2, "0")).join("");

function sortKeys(json: Json): Json {
  if (Array.isArray(json)) return (json as readonly Json[]).map(sortKeys);
  if (json === null || typeof json !== "object") return json;
  return Object.fromEntries(
    Object.entries(json)
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, value]) => [key, sortKeys(value)]),
  );
}
