import type { Microseconds } from "@fieldbook/kernel";

/** An OTLP attribute. 64-bit integers are encoded as strings. */
export interface Attribute {
  readonly key: string;
  readonly value: { readonly stringValue: string } | { readonly intValue: string };
}

export interface SpanEvent {
  readonly timeUnixNano: string;
  readonly name: string;
  readonly attributes?: readonly Attribute[];
}

/** The span fields from trace.proto that we use. Empty lists are omitted, as in Protobuf. */
export interface Span {
  readonly traceId: string;
  readonly spanId: string;
  readonly parentSpanId?: string;
  readonly name: string;
  readonly kind: number;
  readonly startTimeUnixNano: string;
  readonly endTimeUnixNano: string;
  readonly attributes?: readonly Attribute[];
  readonly events?: readonly SpanEvent[];
  readonly links?: readonly { readonly traceId: string; readonly spanId: string }[];
  readonly status?: { readonly code: number; readonly message?: string };
}

/** Enums from trace.proto. OTLP JSON requires their numeric values. */
export const spanKinds = { internal: 1, server: 2, client: 3, producer: 4, consumer: 5 } as const;
export const statusCodes = { ok: 1, error: 2 } as const;

/** Virtual time 0 in µs of Unix time: 2000-01-01T00:00:00Z, far from any real run. */
export const otlpEpoch: Microseconds = 946_684_800_000_000;

/** Returns Unix time in nanoseconds, as a string because it doesn't fit in a double. */
export const toNanoseconds = (time: Microseconds, epoch = otlpEpoch): string => `${epoch + time}000`;

export const toStringAttribute = (key: string, value: string): Attribute => ({ key, value: { stringValue: value } });

export const toIntegerAttribute = (key: string, value: number): Attribute => ({
  key,
  value: { intValue: String(value) },
});

export const toSpanTimes = (
  from: Microseconds,
  to: Microseconds,
  epoch = otlpEpoch,
): Pick<Span, "startTimeUnixNano" | "endTimeUnixNano"> => ({
  startTimeUnixNano: toNanoseconds(from, epoch),
  endTimeUnixNano: toNanoseconds(to, epoch),
});
