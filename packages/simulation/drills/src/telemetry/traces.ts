import type { Microseconds } from "@fieldbook/kernel";
import { groupBy } from "@fieldbook/kernel";
import type { Span } from "@fieldbook/load";
import { parseCallee, failureText } from "./logs.ts";

/** One row of a waterfall. */
export interface TraceRow {
  /** An instance such as "shop-2", or a call such as "call orders". */
  readonly name: string;
  readonly depth: number;
  /** Since the trace started. */
  readonly start: Microseconds;
  readonly duration: Microseconds;
  /** The time at its start that it spent in a queue. */
  readonly queued: Microseconds;
  /** The spans that it waited for. */
  readonly waits: readonly { readonly start: Microseconds; readonly duration: Microseconds }[];
  readonly failure: string | undefined;
  /** Whether the instance responded after its caller had given up. */
  readonly isLate: boolean;
}

export interface Trace {
  readonly id: number;
  readonly at: Microseconds;
  readonly outcome: "ok" | "failed" | "in progress";
  /** In depth-first order. Spans that haven't ended are missing. */
  readonly rows: readonly TraceRow[];
  /** The number of rows past the limit. */
  readonly omitted: number;
}

/** Enough to show the pattern. One request can cause hundreds of attempts. */
const maxRows = 24;

function getSpanName(span: Span): string {
  if (span.kind === "serve" || span.kind === "request") return span.place;
  const { callee, attempt } = parseCallee(span);
  return attempt === undefined ? `call ${callee}` : `${callee}, attempt ${attempt}`;
}

/** Builds a waterfall from the spans of one trace. */
export function buildTrace(spans: readonly Span[]): Trace {
  const inOrder = spans.toSorted((a, b) => a.start - b.start);
  const ids = new Set(spans.map(({ span }) => span));
  const attempts = new Map(spans.flatMap(({ span, served }) => (served === undefined ? [] : [[served, span]])));
  const findParent = ({ span, parent }: Span): number | undefined =>
    attempts.get(span) ?? (ids.has(parent!) ? parent : undefined);
  const children = groupBy(inOrder, findParent);
  const at = inOrder[0]!.start;
  const buildChildRows = (parent: Span | undefined, depth: number): readonly TraceRow[] =>
    (children.get(parent?.span) ?? []).flatMap((span) => [
      {
        name: getSpanName(span),
        depth,
        start: span.start - at,
        duration: span.end - span.start,
        queued: span.queued ?? 0,
        waits: (children.get(span.span) ?? []).map(({ start, end }) => ({ start: start - at, duration: end - start })),
        failure: span.failure === undefined ? undefined : failureText[span.failure],
        isLate: span.kind === "serve" && parent !== undefined && span.end > parent.end,
      },
      ...buildChildRows(span, depth + 1),
    ]);
  const rows = buildChildRows(undefined, 0);
  const root = spans.find(({ kind }) => kind === "request");
  return {
    id: spans[0]!.trace,
    at,
    outcome: root === undefined ? "in progress" : root.failure === undefined ? "ok" : "failed",
    rows: rows.slice(0, maxRows),
    omitted: Math.max(0, rows.length - maxRows),
  };
}
