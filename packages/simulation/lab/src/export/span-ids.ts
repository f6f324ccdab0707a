import { RunningHash } from "@fieldbook/kernel";

/** Hexadecimal span IDs (16 digits) and trace IDs (32 digits). */
export interface SpanIds {
  /** Returns the ID of the trace that starts at this handler run. */
  trace(root: number): string;
  readonly runTrace: string;
  readonly run: string;
  handlerRun(index: number): string;
  message(number: number): string;
  fault(index: number): string;
  outage(index: number): string;
}

/**
 * Derives IDs from a run's hash and a counter. Both halves of a trace ID vary, because viewers show the first digits
 * while samplers and 64-bit IDs use the last.
 */
export function createSpanIds(traceHash: string): SpanIds {
  const hashToHex = (kind: number, index: number): string => {
    const hash = new RunningHash();
    hash.add(Number.parseInt(traceHash.slice(0, 8), 16) | 0);
    hash.add(Number.parseInt(traceHash.slice(8), 16) | 0);
    hash.add(kind);
    hash.add(index);
    return hash.digest();
  };
  const toTraceId = (root: number): string => hashToHex(1, root) + hashToHex(7, root);
  return {
    trace: toTraceId,
    runTrace: toTraceId(-1),
    run: hashToHex(2, 0),
    handlerRun: (index) => hashToHex(3, index),
    message: (number) => hashToHex(4, number),
    fault: (index) => hashToHex(5, index),
    outage: (index) => hashToHex(6, index),
  };
}
