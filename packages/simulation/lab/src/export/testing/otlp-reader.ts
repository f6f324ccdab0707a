import type { Span } from "../otlp-span.ts";

export interface SpanWithService extends Span {
  readonly service: string;
}

interface Traces {
  readonly resourceSpans: readonly {
    readonly resource: { readonly attributes: readonly { readonly value: { readonly stringValue: string } }[] };
    readonly scopeSpans: readonly { readonly spans: readonly Span[] }[];
  }[];
}

/**
 * Returns an export's spans with their services, joined as a trace viewer would join them.
 *
 * @throws Error if they don't form a tree: a duplicate ID, a missing parent or link, a child that starts before its
 * parent, or a span that ends before it starts
 */
export function readSpans(text: string): SpanWithService[] {
  const { resourceSpans } = JSON.parse(text) as Traces;
  const spans = resourceSpans.flatMap(({ resource, scopeSpans }) =>
    scopeSpans.flatMap((scope) =>
      scope.spans.map((span) => ({ ...span, service: resource.attributes[0]?.value.stringValue ?? "" })),
    ),
  );
  const byId = new Map(spans.map((span) => [`${span.traceId} ${span.spanId}`, span]));
  if (byId.size !== spans.length) throw new Error("two spans have the same ID");
  for (const { name, traceId, parentSpanId, links = [], startTimeUnixNano, endTimeUnixNano } of spans) {
    if (BigInt(endTimeUnixNano) < BigInt(startTimeUnixNano)) throw new Error(`"${name}" ends before it begins`);
    for (const link of links) {
      if (!byId.has(`${link.traceId} ${link.spanId}`)) throw new Error(`"${name}" links to a missing span`);
    }
    if (parentSpanId === undefined) continue;
    const parent = byId.get(`${traceId} ${parentSpanId}`);
    if (parent === undefined) throw new Error(`the parent of "${name}" isn't in its trace`);
    if (BigInt(parent.startTimeUnixNano) > BigInt(startTimeUnixNano)) {
      throw new Error(`"${name}" begins before its parent`);
    }
  }
  return spans;
}
