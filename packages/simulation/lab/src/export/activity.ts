import type { HandledEvent, Run } from "@fieldbook/engine";
import { TraceKind } from "@fieldbook/engine";
import type { Microseconds, TraceEntry } from "@fieldbook/kernel";
import { ExportError } from "./export-error.ts";

/** One event that an endpoint handled. Handling takes no virtual time. */
export interface HandlerRun {
  /** Index of the node or client. */
  readonly endpoint: number;
  readonly time: Microseconds;
  readonly kind: "start" | "restart" | "deliver" | "timer" | "disk" | "operator" | "call" | "timeout";
  /** The message, timer, or command. */
  readonly label: string;
  /** The delivered message's number, or −1 for other events. */
  readonly message: number;
  /** The invoked operation's number, or −1 for other events. */
  readonly operation: number;
  /**
   * The index of the handler run that sent the message, set the timer, or started the disk operation, or −1. For timers
   * and disks, this requires a run with causes.
   */
  readonly cause: number;
  /**
   * The index of the first handler run in this chain of messages and disk operations. A client call starts a new chain.
   */
  readonly root: number;
}

/** A message or a duplicate. */
export interface MessageTransit {
  readonly number: number;
  readonly from: number;
  readonly to: number;
  readonly label: string;
  /** The index of the handler run that sent it, or −1 if unknown. */
  readonly sentBy: number;
  readonly duplicate: boolean;
  readonly sentAt: Microseconds;
  /** When it was delivered or lost, or the end of the run if it's still in flight. */
  readonly endedAt: Microseconds;
  readonly delivery: "delivered" | "lost" | "in flight";
  /** Why it was lost. */
  readonly reason: string;
}

/** Any other trace entry, such as a log line, mark, or violation. */
export interface Note {
  readonly time: Microseconds;
  /** −1 if it has no endpoint. */
  readonly endpoint: number;
  /** The index of the handler run that wrote it, or −1. */
  readonly handlerRun: number;
  readonly text: string;
  readonly alarm: boolean;
}

/** A fault or period of downtime, clipped to the run. */
export interface Episode {
  readonly kind: string;
  /** −1 if it doesn't affect a single node. */
  readonly node: number;
  readonly from: Microseconds;
  readonly to: Microseconds;
  /** The fault as JSON; empty for time spent down. */
  readonly detail: string;
}

/** The causal structure of a recorded run, which all exports are built from. */
export interface Activity {
  readonly handlerRuns: readonly HandlerRun[];
  readonly transits: ReadonlyMap<number, MessageTransit>;
  readonly notes: readonly Note[];
  readonly faults: readonly Episode[];
  readonly outages: readonly Episode[];
  /** When each operation completed or timed out, by operation number. Missing ones were still pending at the end. */
  readonly completedAt: ReadonlyMap<number, Microseconds>;
}

/**
 * Parses a recorded run's trace. Handlers run one at a time, so each send is attributed to the node's most recent
 * event.
 * @throws ExportError if the run wasn't recorded.
 */
export function readActivity(run: Run): Activity {
  assertRecorded(run);
  const reader = new ActivityReader(run);
  for (const entry of run.trace) reader.read(entry);
  return reader.finish();
}

/** @throws ExportError if the run wasn't recorded. */
export function assertRecorded(run: Run): void {
  if (run.trace.length > 0) return;
  throw new ExportError("this run has no trace. Run the same seed again with { record: true } and export that run");
}

/** Returns the endpoint for a generic trace entry, or −1. */
export function getEndpoint({ kind, a, b }: TraceEntry, endpoints: readonly string[]): number {
  const endpoint = kind === TraceKind.cut || kind === TraceKind.heal ? b : a;
  return endpoint < endpoints.length ? Math.max(-1, endpoint) : -1;
}

const names: ReadonlyMap<number, string> = new Map(Object.entries(TraceKind).map(([name, kind]) => [kind, name]));

/** Names a generic trace entry by its kind and label. */
export function formatNote({ kind, label }: TraceEntry): string {
  const name = names.get(kind) ?? `event ${kind}`;
  return label === "" ? name : `${name}: ${label}`;
}

const handlerKinds: ReadonlyMap<number, HandlerRun["kind"]> = new Map([
  [TraceKind.start, "start"],
  [TraceKind.restart, "restart"],
  [TraceKind.deliver, "deliver"],
  [TraceKind.timer, "timer"],
  [TraceKind.disk, "disk"],
  [TraceKind.operator, "operator"],
  [TraceKind.call, "call"],
  [TraceKind.timeout, "timeout"],
]);

type Draft<Shape> = { -readonly [Field in keyof Shape]: Shape[Field] };

class ActivityReader {
  readonly #run: Run;
  readonly #handlerRuns: HandlerRun[] = [];
  readonly #transits = new Map<number, Draft<MessageTransit>>();
  readonly #notes: Note[] = [];
  readonly #outages: Draft<Episode>[] = [];
  readonly #completedAt = new Map<number, Microseconds>();
  /** Each endpoint's most recent handler run. */
  readonly #latest: number[];
  readonly #causes: CauseIndex;

  constructor(run: Run) {
    this.#run = run;
    this.#latest = run.endpoints.map(() => -1);
    this.#causes = new CauseIndex(run.handled);
  }

  read(entry: TraceEntry): void {
    const { kind, a, time, c, label } = entry;
    const handlerKind = handlerKinds.get(kind);
    if (handlerKind !== undefined) this.#handle(handlerKind, entry);
    switch (kind) {
      case TraceKind.send:
      case TraceKind.duplicate:
        return this.#send(entry);
      case TraceKind.deliver:
        return this.#arrive(c, time, "delivered", "");
      case TraceKind.drop:
        return this.#arrive(c, time, "lost", label);
      case TraceKind.return:
      case TraceKind.timeout:
        this.#completedAt.set(c, time);
        return;
      case TraceKind.crash:
        this.#outages.push({ kind: "down", node: a, from: time, to: this.#run.endedAt, detail: "" });
        return;
      case TraceKind.restart: {
        const down = this.#outages.findLast(({ node }) => node === a);
        if (down !== undefined) down.to = time;
        return;
      }
      case TraceKind.cut:
      case TraceKind.heal:
      case TraceKind.end:
        return;
      default:
        if (handlerKind === undefined) this.#addNote(entry);
    }
  }

  #handle(kind: HandlerRun["kind"], { a, b, c, time, label }: TraceEntry): void {
    const endpoint = kind === "deliver" ? b : a;
    const transit = kind === "deliver" ? this.#transits.get(c) : undefined;
    const recordedCause = this.#causes.findCause({ endpoint, time, kind }, this.#handlerRuns.length);
    const cause = transit?.sentBy ?? recordedCause;
    const continues = cause >= 0 && (kind === "deliver" || kind === "disk");
    this.#latest[endpoint] = this.#handlerRuns.length;
    this.#handlerRuns.push({
      endpoint,
      time,
      kind,
      label: transit?.label ?? label,
      message: kind === "deliver" ? c : -1,
      operation: kind === "call" ? c : -1,
      cause,
      root: continues ? this.#handlerRuns[cause]!.root : this.#handlerRuns.length,
    });
  }

  #send({ kind, a, b, c, time, label }: TraceEntry): void {
    this.#transits.set(c, {
      number: c,
      from: a,
      to: b,
      label,
      sentBy: this.#latest[a] ?? -1,
      duplicate: kind === TraceKind.duplicate,
      sentAt: time,
      endedAt: this.#run.endedAt,
      delivery: "in flight",
      reason: "",
    });
  }

  #arrive(number: number, time: Microseconds, delivery: "delivered" | "lost", reason: string): void {
    const transit = this.#transits.get(number);
    if (transit !== undefined) Object.assign(transit, { endedAt: time, delivery, reason });
  }

  #addNote(entry: TraceEntry): void {
    const endpoint = getEndpoint(entry, this.#run.endpoints);
    const latest = this.#latest[endpoint] ?? -1;
    const handlerRun = this.#handlerRuns[latest]?.time === entry.time ? latest : -1;
    const alarm = entry.kind === TraceKind.alarm;
    this.#notes.push({ time: entry.time, endpoint, handlerRun, text: formatNote(entry), alarm });
  }

  finish(): Activity {
    const { faults, endpoints, endedAt } = this.#run;
    return {
      handlerRuns: this.#handlerRuns,
      transits: this.#transits,
      notes: this.#notes,
      outages: this.#outages,
      completedAt: this.#completedAt,
      faults: faults
        .filter(({ at }) => at < endedAt)
        .map((fault) => ({
          kind: fault.kind,
          node: "node" in fault ? endpoints.indexOf(fault.node) : -1,
          from: fault.at,
          to: Math.min(fault.until, endedAt),
          detail: JSON.stringify(fault),
        })),
    };
  }
}

const recordedKinds: Readonly<Record<HandlerRun["kind"], readonly HandledEvent["kind"][]>> = {
  start: ["start"],
  restart: ["start"],
  deliver: ["message", "answer", "return"],
  timer: ["timer"],
  disk: ["disk"],
  operator: ["operator"],
  call: ["call"],
  timeout: ["timeout"],
};

/** Matches handler runs to the run's causal events. Both lists are in time order. */
class CauseIndex {
  readonly #handled: readonly HandledEvent[];
  /** The handler run for each causal event. */
  readonly #handlerByEvent = new Map<number, number>();
  #next = 0;

  constructor(handled: readonly HandledEvent[]) {
    this.#handled = handled;
  }

  /** Returns the handler run that caused this one, or −1 if there's none or it's unknown. */
  findCause({ endpoint, time, kind }: Pick<HandlerRun, "endpoint" | "time" | "kind">, handlerRun: number): number {
    for (let index = this.#next; index < this.#handled.length; index += 1) {
      const event = this.#handled[index]!;
      if (event.time > time) return -1;
      if (event.endpoint !== endpoint || event.time !== time || !recordedKinds[kind].includes(event.kind)) continue;
      this.#next = index + 1;
      this.#handlerByEvent.set(index, handlerRun);
      return this.#handlerByEvent.get(event.cause) ?? -1;
    }
    return -1;
  }
}
