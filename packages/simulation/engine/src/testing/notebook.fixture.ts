import type { Value } from "@fieldbook/check";
import { milliseconds } from "@fieldbook/kernel";
import type { Fault } from "../faults/fault.ts";
import type { Body } from "../network/message.ts";
import { calmNetwork } from "../network/network.ts";
import { defineNode } from "../nodes/node.ts";
import type { Run, RunOptions } from "../simulation/run.ts";
import type { RunInput } from "../simulation/run-input.ts";
import { simulate } from "../simulation/simulate.ts";
import type { Workload } from "../clients/workload.ts";

type Requests = (Body & { readonly type: "note"; readonly text: string }) | (Body & { readonly type: "beat" });
type Replies = Body & { readonly type: "note_ok" };

interface State {
  /** Durable. */
  notes: string[];
  count: number;
  /** Volatile. */
  readonly heartbeats: (readonly [from: string, at: number])[];
  readonly notices: string[];
  readonly clock: number[];
}

/** Stores notes in two durable fields and sends heartbeats to its peers every 10 ms. */
const notebook = defineNode<State, Requests, Replies>({
  name: "notebook",
  durable: ["notes", "count"],
  init: () => ({ notes: [], count: 0, heartbeats: [], notices: [], clock: [] }),
  start(state, ctx) {
    state.notices.push(...ctx.lost.map((field) => `lost ${field}`));
    ctx.timer("beat", milliseconds(10));
  },
  on: {
    note(state, message, ctx) {
      state.notes.push(message.body.text);
      state.count += 1;
      ctx.reply(message, { type: "note_ok" });
    },
    beat(state, message, ctx) {
      state.heartbeats.push([message.src, ctx.monotonic()]);
    },
  },
  timers: {
    beat(state, _data, ctx) {
      state.clock.push(ctx.now());
      ctx.broadcast({ type: "beat" });
      ctx.timer("beat", milliseconds(10));
    },
  },
  operator: {
    say(state, data: Value) {
      state.notices.push(String(data));
    },
  },
  view: (state) => `${state.count} notes`,
});

/** The next version for a rolling upgrade, which differs only at startup. */
const nextNotebook: typeof notebook = {
  ...notebook,
  start(state, ctx) {
    state.notices.push("version 2");
    notebook.start?.(state, ctx);
  },
};

export const getState = (run: Run, node: number): State => run.nodes[node]!.state as State;

export interface NotebookRun {
  readonly faults?: readonly Fault[];
  /** When notes "1", "2", … are written to n1. */
  readonly notesAt?: readonly number[];
  readonly until?: number;
  readonly nodes?: number;
  readonly seed?: number;
  readonly options?: RunOptions;
  readonly input?: Partial<RunInput<State, Requests, Replies, undefined>>;
}

/** One client that writes notes "1", "2", … to n1 at the given times, in ms. */
export const createNoteWorkload = (notesAt: readonly number[]): Workload<Requests, Replies> => ({
  clients: 1,
  timeout: milliseconds(20),
  next(_client, k) {
    const at = notesAt[k];
    if (at === undefined) return undefined;
    const text = String(k + 1);
    const body = { type: "note", text } as const;
    return { f: "note", input: text, body, node: 0, think: 0, notBefore: milliseconds(at) };
  },
  complete: () => ({ outcome: "ok", output: null }),
});

/** Three notebooks on a fault-free 1 ms network, and one client that writes to the first. Times are in ms. */
export function runNotebook(overrides: NotebookRun = {}): Run {
  const { faults = [], notesAt = [], until = 100, nodes = 3, seed = 1, options = {}, input = {} } = overrides;
  return simulate(
    {
      node: notebook,
      next: nextNotebook,
      config: undefined,
      nodes,
      network: calmNetwork(milliseconds(1)),
      faults,
      workload: createNoteWorkload(notesAt),
      until: milliseconds(until),
      outliveClients: true,
      ...input,
    },
    seed,
    options,
  );
}
