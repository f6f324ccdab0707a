import type { Microseconds, Trace } from "@fieldbook/kernel";

/** Adds entries to a trace at the current virtual time. */
export class Tracer {
  readonly #trace: Trace;
  readonly #clock: { readonly now: Microseconds };

  constructor(trace: Trace, clock: { readonly now: Microseconds }) {
    this.#trace = trace;
    this.#clock = clock;
  }

  /** See `TraceKind` for the meanings of `a`, `b`, and `c`. */
  add(kind: number, a: number, b: number, c: number, content: number, label: string): void {
    this.#trace.add(this.#clock.now, kind, a, b, c, content, label);
  }
}
