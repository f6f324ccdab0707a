import type { Span } from "../graph-run.ts";
import { failures } from "../graph-run.ts";

/** Collects the spans of every n-th request. */
export class Tracing {
  readonly spans: Span[] = [];
  readonly #every: number;
  #requests = 0;
  #traces = 0;
  #lastSpanId = 0;

  /** @param every 0 disables tracing. */
  constructor(every: number) {
    this.#every = every;
  }

  /** Returns the next request's trace ID, or 0 if it isn't traced. */
  nextTrace(): number {
    if (this.#every === 0) return 0;
    this.#requests += 1;
    if ((this.#requests - 1) % this.#every !== 0) return 0;
    this.#traces += 1;
    return this.#traces;
  }

  /** Returns the ID for a new span. */
  nextSpan(): number {
    this.#lastSpanId += 1;
    return this.#lastSpanId;
  }

  end(span: Omit<Span, "failure">, failure: number): void {
    this.spans.push({ ...span, failure: failure < 0 ? undefined : failures[failure] });
  }
}
