/** Turns the events of a run into the rows of a diagram. */
import type { Microseconds } from "@fieldbook/kernel";
import type { HandledEvent } from "@fieldbook/lab/internal";
import { isBlocked } from "./position.ts";
import type { Envelope, Position, Row, RowContent } from "./position.ts";
import type { Note, Panel, Panels } from "./puzzle.ts";
import { rerun } from "./rerun.ts";
import type { Rerun } from "./rerun.ts";

/** Steps through the events that follow a position. */
class EventReader {
  readonly #position: Position;
  readonly #rerun: Rerun;
  readonly #visible: readonly string[];
  /** Each node's facts after the last event that was read. */
  readonly facts: Map<string, unknown>;
  /** The visible nodes' new events, in order. */
  readonly events: HandledEvent[] = [];

  constructor(position: Position, result: Rerun) {
    const { lanes, aside } = position.rules.cast;
    this.#position = position;
    this.#rerun = result;
    this.facts = new Map(position.facts);
    this.#visible = [...Object.keys(lanes), ...(aside === undefined ? [] : [aside.node])];
    for (const event of result.run.handled) {
      if (event.time <= position.plan.until) this.#recordFacts(event);
      else if (this.#visible.includes(this.#getNode(event))) this.events.push(event);
    }
  }

  getPanels(now: Microseconds): Panels {
    return Object.fromEntries(this.#visible.map((node) => [node, this.#getPanel(node, now)]));
  }

  /** Applies an event, and returns its row if it's worth drawing. */
  read(event: HandledEvent): RowContent | undefined {
    const { rules, isFixed } = this.#position;
    const node = this.#getNode(event);
    const before = this.facts.get(node);
    const after = this.#recordFacts(event);
    const timer = event.kind === "timer" ? event.label : undefined;
    const change = { node, before, after, body: event.body, timer, isFixed };
    const note = after === undefined ? undefined : rules.cast.note(change);
    const message = this.#findMessage(event, note);
    if (message !== undefined) return { kind: "delivered", message, note };
    return note && { kind: "note", node, note };
  }

  /** Besides the reader's messages, the diagram has their replies, responses to clients, and any that cause a note. */
  #findMessage(event: HandledEvent, note: Note | undefined): Envelope | undefined {
    const { rules, offered, rows, plan } = this.#position;
    const { body, deliveryKey: key, cause, inner } = event;
    // A message to a frozen node was drawn when it arrived.
    if (body === undefined || inner || rows.some((row) => "message" in row && row.message.key === key))
      return undefined;
    const own = offered.find((message) => message.key === key);
    if (own !== undefined) return own;
    const origin = this.#rerun.run.handled[cause]!;
    const [from, to] = [this.#getNode(origin), this.#getNode(event)];
    const isReply = offered.some((message) => message.key === origin.deliveryKey && message.from === to);
    if (!isReply && note === undefined && event.kind !== "return") return undefined;
    const label = rules.cast.label(body, plan.mutant);
    if (label === undefined || !(from in rules.cast.lanes && to in rules.cast.lanes)) return undefined;
    return { key, from, to, label, sentAt: origin.time };
  }

  #getNode({ endpoint }: HandledEvent): string {
    return this.#rerun.run.endpoints[endpoint]!;
  }

  #recordFacts(event: HandledEvent): unknown {
    const facts = this.#rerun.facts.get(event);
    if (facts !== undefined) this.facts.set(this.#getNode(event), facts);
    return facts;
  }

  #getPanel(node: string, now: Microseconds): Panel {
    const { rules, faults, panels, plan } = this.#position;
    const getOutputs = (name: string): unknown[] =>
      this.#rerun.run.history
        .filter(({ client }) => name === `c${client + 1}`)
        .map(({ outcome, returnedAt, output }) =>
          outcome === "ok" && returnedAt <= now ? (output ?? null) : undefined,
        );
    if (!this.facts.has(node)) return rules.cast.clientPanel!(getOutputs(node));
    const fault = (["crash", "pause"] as const).find((verb) => faults.has(`${verb}.${node}`));
    if (fault !== undefined) return { ...panels[node]!, timer: undefined, fault };
    return rules.cast.panel(this.facts.get(node), { node, now, mutant: plan.mutant, getOutputs });
  }
}

/**
 * Runs up to a later time.
 *
 * @param moveRows The rows for the move itself, which come before its effects.
 */
export function advance(position: Position, until: Microseconds, moveRows: readonly RowContent[] = []): Position {
  const { plan, faults } = position;
  const result = rerun(position, until);
  const reader = new EventReader(position, result);
  const rows: Row[] = [...position.rows];
  const addRow = (content: RowContent, time: Microseconds): void =>
    void rows.push({ ...content, time, panels: reader.getPanels(time) });
  for (const content of moveRows) addRow(content, plan.until + 1);
  for (const event of reader.events) {
    const content = reader.read(event);
    if (content !== undefined) addRow(content, event.time);
  }
  for (const message of result.stopped) {
    // It goes without saying that a dead node gets nothing.
    if (isBlocked(faults, message) && !faults.has(`crash.${message.to}`)) addRow({ kind: "lost", message }, until);
  }
  return {
    ...position,
    plan: { ...plan, until, deliverySchedule: result.run.deliverySchedule },
    offered: [...position.offered, ...result.stopped],
    held: [...position.held, ...result.stopped.filter((message) => !isBlocked(faults, message))],
    facts: reader.facts,
    rows,
    panels: reader.getPanels(until),
    verdict: result.verdict,
    traceHash: result.run.traceHash,
  };
}

/** Returns when the picture next changes if the reader does nothing, or Infinity if it doesn't within the horizon. */
export function findNextChange(position: Position): Microseconds {
  let now = position.plan.until;
  const until = now + position.rules.cast.horizon;
  const result = rerun(position, until);
  const reader = new EventReader(position, result);
  const firstSend = result.stopped[0]?.sentAt ?? Infinity;
  const findDeadline = (): Microseconds => {
    const ends = Object.values(reader.getPanels(now)).map(({ timer }) => timer?.until ?? Infinity);
    return Math.min(firstSend, ...ends.filter((end) => end > now));
  };
  for (const event of reader.events) {
    if (findDeadline() <= event.time) break;
    if (reader.read(event) !== undefined) return event.time;
    now = event.time;
  }
  const deadline = findDeadline();
  return deadline <= until ? deadline : Infinity;
}
