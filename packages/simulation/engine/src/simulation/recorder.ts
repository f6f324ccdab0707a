import type { Microseconds } from "@fieldbook/kernel";
import { hashText } from "@fieldbook/kernel";
import type { Mark, RunOptions, ViewedState } from "./run.ts";
import { TraceKind } from "./trace-kind.ts";
import type { Tracer } from "./tracer.ts";

interface ViewedNode<State> {
  readonly index: number;
  readonly state: State;
  lastView: string | undefined;
}

/** Records node views and coverage marks alongside the trace. */
export class Recorder<State> {
  readonly recording: boolean;
  /** Whether anything is recorded after each event. */
  readonly active: boolean;
  readonly marks = new Map<string, Mark>();
  readonly states: ViewedState[] = [];
  readonly situations = new Set<number>();
  readonly #view: ((state: State, node: number) => string) | undefined;
  readonly #tracksCoverage: boolean;
  readonly #tracer: Tracer;

  constructor(view: ((state: State) => string) | undefined, options: RunOptions, tracer: Tracer) {
    this.recording = options.record ?? false;
    this.#tracksCoverage = options.situations ?? false;
    this.#view = options.look?.state ?? view;
    this.active = this.#view !== undefined && (this.recording || this.#tracksCoverage);
    this.#tracer = tracer;
  }

  mark(node: number, label: string, reached: number, of: number): void {
    const times = reached >= of ? 1 : 0;
    const previous = this.marks.get(label);
    const isCloser = previous === undefined || reached / of > previous.reached / previous.of;
    this.marks.set(label, {
      times: (previous?.times ?? 0) + times,
      reached: isCloser ? reached : previous.reached,
      of: isCloser ? of : previous.of,
    });
    if (times > 0) this.#tracer.add(TraceKind.mark, node, 0, 0, hashText(label), label);
  }

  recordDown(node: number, at: Microseconds): void {
    if (this.recording) this.states.push({ node, at, text: "down", event: -1 });
  }

  /** @param event Its index among the handled events, or −1. */
  recordHandled(node: ViewedNode<State>, at: Microseconds, event: number): void {
    if (this.#view === undefined) return;
    const text = this.#view(node.state, node.index);
    if (this.#tracksCoverage) this.situations.add(hashText(text) ^ Math.imul(node.index + 1, 0x9e37_79b1));
    if (!this.recording || (text === node.lastView && this.states.length > 0)) return;
    node.lastView = text;
    this.states.push({ node: node.index, at, text, event });
  }
}
