import type { Fields } from "./draft.ts";
import { asFields, asList, asText } from "./draft.ts";

/** A span in either trace format. Times are in µs, and are NaN if they're missing. */
export interface Span {
  readonly trace: string;
  readonly id: string;
  /** Empty for a root span. */
  readonly parent: string;
  readonly service: string;
  readonly operation: string;
  /** "client", "server", "producer", "consumer", or anything else for an internal span. */
  readonly kind: string;
  readonly start: number;
  readonly end: number;
  /** The database or host that it calls, if its attributes name one. */
  readonly peer: string;
  /** The RPC service that it calls or implements, such as "shop.CartService". */
  readonly rpcService: string;
  readonly isError: boolean;
}

/** Reads a list of key-value pairs. OTLP wraps each value in an object that names its type. */
function parseAttributes(list: unknown): ReadonlyMap<string, unknown> {
  const pairs = asList(list).map(asFields);
  return new Map(pairs.map(({ key, value }) => [asText(key), asFields(value)["stringValue"] ?? value]));
}

/** Reads a span's kind and target, following OpenTelemetry's semantic conventions and their older names. */
function readRole(
  declaredKind: string,
  attributes: ReadonlyMap<string, unknown>,
): Pick<Span, "kind" | "peer" | "rpcService"> {
  const findAttribute = (...keys: string[]): string =>
    keys.map((key) => asText(attributes.get(key))).find(Boolean) ?? "";
  const inUrl = /^\w+:\/\/(?:[^/]*@)?([^/?#]+)/.exec(findAttribute("url.full", "http.url"))?.[1] ?? "";
  const host = [findAttribute("server.address", "net.peer.name", "peer.hostname"), inUrl]
    .map((address) => address.replace(/:\d+$/, "").replace(/\.[\w-]+\.svc(?:\.cluster\.local)?\.?$/, ""))
    // An IP address names one instance, not a service.
    .find((name) => !/^(?:localhost$|[\d.]*$|.*:)/.test(name));
  const service = findAttribute("peer.service");
  const database = findAttribute("db.system.name", "db.system", "db.type");
  // Some database libraries don't set a kind. A host alone doesn't make a call, since `tcp.connect` has one too.
  const isCall = ["", "unspecified", "internal"].includes(declaredKind) && (service !== "" || database !== "");
  return {
    kind: isCall ? "client" : declaredKind,
    peer: service || (host ?? database),
    rpcService: findAttribute("rpc.service") || (/^\/?([\w.]+)\//.exec(findAttribute("rpc.method"))?.[1] ?? ""),
  };
}

/** IDs are hexadecimal in either case, and a missing parent is sometimes written as zeros. */
function normalizeId(value: unknown): string {
  const text = asText(value);
  return /^[\da-f]*$/i.test(text) ? text.toLowerCase().replace(/^0+/, "") : text;
}

const toNumber = (value: unknown): number => (asText(value) === "" ? Number.NaN : Number(value));

const otlpKinds = ["", "internal", "server", "client", "producer", "consumer"];

/** Finds the resources in an OTLP export, a Tempo download, or a response from Jaeger's v3 API. */
export function listOtlpResources(data: Fields): readonly unknown[] {
  const { resourceSpans, batches } = asFields(data["result"] ?? data["trace"] ?? data);
  return asList(resourceSpans ?? batches);
}

export function readOtlpSpans(resourceSpans: unknown): Span[] {
  const { resource, scopeSpans, instrumentationLibrarySpans } = asFields(resourceSpans);
  const service = asText(parseAttributes(asFields(resource)["attributes"]).get("service.name"));
  const spans = asList(scopeSpans ?? instrumentationLibrarySpans).flatMap((scope) => asList(asFields(scope)["spans"]));
  return spans.map(asFields).map((span) => ({
    trace: normalizeId(span["traceId"]),
    id: normalizeId(span["spanId"]),
    parent: normalizeId(span["parentSpanId"]),
    service,
    operation: asText(span["name"]),
    ...readRole(
      otlpKinds[Number(asText(span["kind"]))] ?? asText(span["kind"]).replace("SPAN_KIND_", "").toLowerCase(),
      parseAttributes(span["attributes"]),
    ),
    // Epoch nanoseconds exceed a double's precision, so a fraction of a microsecond would be noise.
    start: Math.round(toNumber(span["startTimeUnixNano"]) / 1_000),
    end: Math.round(toNumber(span["endTimeUnixNano"]) / 1_000),
    isError: ["2", "STATUS_CODE_ERROR"].includes(asText(asFields(span["status"])["code"])),
  }));
}

/** Finds the traces in a Jaeger UI download or API response. */
export const listJaegerTraces = (data: Fields): readonly unknown[] =>
  [data["data"] ?? data].flat().filter((trace) => Array.isArray(asFields(trace)["spans"]));

export function readJaegerSpans(trace: unknown): Span[] {
  const { spans, processes, traceID } = asFields(trace);
  return asList(spans)
    .map(asFields)
    .map((span) => {
      const tags = parseAttributes(span["tags"]);
      const references = asList(span["references"]).map(asFields);
      const reference = references.find(({ refType }) => refType === "CHILD_OF") ?? references[0];
      const start = toNumber(span["startTime"]);
      return {
        trace: normalizeId(span["traceID"] ?? traceID),
        id: normalizeId(span["spanID"]),
        parent: normalizeId(reference?.["spanID"] ?? span["parentSpanID"]),
        service: asText(asFields(span["process"] ?? asFields(processes)[asText(span["processID"])])["serviceName"]),
        operation: asText(span["operationName"]),
        // The parent of a FOLLOWS_FROM span doesn't wait for it, just as a producer doesn't wait for a consumer.
        ...readRole(reference?.["refType"] === "FOLLOWS_FROM" ? "consumer" : asText(tags.get("span.kind")), tags),
        start,
        end: start + toNumber(span["duration"]),
        isError: tags.get("error") === true || tags.get("error") === "true",
      };
    });
}
