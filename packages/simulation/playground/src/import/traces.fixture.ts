/** A span and its children. Times are in ms from the start of the trace. */
export interface Tree {
  readonly service: string;
  readonly from: number;
  readonly to: number;
  readonly name?: string;
  readonly kind?: "internal" | "server" | "client" | "consumer";
  readonly tags?: Readonly<Record<string, string>>;
  readonly children?: readonly Tree[];
}

export type Flat = Tree & { readonly trace: string; readonly id: string; readonly parent?: string };

export function flatten(trees: readonly Tree[]): Flat[] {
  const spans: Flat[] = [];
  const add = (tree: Tree, trace: string, parent?: string): void => {
    const id = (spans.length + 1).toString(16);
    spans.push({ ...tree, trace, id, parent });
    for (const child of tree.children ?? []) add(child, trace, id);
  };
  for (const [index, tree] of trees.entries()) add(tree, (index + 1).toString(16));
  return spans;
}

const epochMs = 1_700_000_000_000;

export function buildResource({
  service,
  trace,
  id,
  parent,
  name = "GET /",
  kind = "server",
  tags = {},
  from,
  to,
}: Flat): object {
  const toAttributes = (pairs: Readonly<Record<string, string>>): object[] =>
    Object.entries(pairs).map(([key, stringValue]) => ({ key, value: { stringValue } }));
  const span = {
    traceId: trace,
    spanId: id,
    parentSpanId: parent,
    name,
    kind: `SPAN_KIND_${kind.toUpperCase()}`,
    startTimeUnixNano: `${epochMs + from}000000`,
    endTimeUnixNano: `${epochMs + to}000000`,
    attributes: toAttributes(tags),
    ...(tags["error"] === "true" && { status: { code: "STATUS_CODE_ERROR" } }),
  };
  return { resource: { attributes: toAttributes({ "service.name": service }) }, scopeSpans: [{ spans: [span] }] };
}

export const toOtlp = (spans: readonly Flat[]): string => JSON.stringify({ resourceSpans: spans.map(buildResource) });

export function toJaeger(spans: readonly Flat[]): string {
  const jaegerSpans = spans.map(({ service, trace, id, parent, name = "GET /", kind = "server", tags, from, to }) => ({
    traceID: trace,
    spanID: id,
    references: parent === undefined ? [] : [{ refType: "CHILD_OF", spanID: parent }],
    operationName: name,
    processID: service,
    startTime: 1_000 * (epochMs + from),
    duration: 1_000 * (to - from),
    tags: Object.entries({ "span.kind": kind, ...tags }).map(([key, value]) => ({ key, value })),
  }));
  const processes = Object.fromEntries(spans.map(({ service }) => [service, { serviceName: service }]));
  return JSON.stringify({ data: [{ spans: jaegerSpans, processes }] });
}

export const span = (service: string, from: number, to: number, ...children: Tree[]): Tree => ({
  service,
  from,
  to,
  children,
});
export const repeat = (count: number, tree: Tree): Tree[] => Array.from({ length: count }, () => tree);
