import type { Microseconds } from "@fieldbook/kernel";
import type { Fault, Plan, System, SystemRun } from "@fieldbook/lab";
import type { Move, Note, Panels, Rules } from "./puzzle.ts";

/** A message in the diagram. */
export interface Envelope {
  /** Its key in the delivery schedule. */
  readonly key: number;
  /** Such as "n1.n2.step.2". A message that didn't stop for the reader has none. */
  readonly id?: string;
  readonly from: string;
  readonly to: string;
  readonly label: string;
  readonly sentAt: Microseconds;
}

export type RowContent =
  | { readonly kind: "delivered" | "lost"; readonly message: Envelope; readonly note?: Note }
  | { readonly kind: "note"; readonly node: string; readonly note: Note }
  | { readonly kind: "wait"; readonly length: Microseconds }
  | { readonly kind: "cut" | "heal"; readonly from: string; readonly to: string }
  | { readonly kind: "skipped"; readonly move: Move };

/** A line of the diagram, with the panels as they were just after it. */
export type Row = RowContent & { readonly time: Microseconds; readonly panels: Panels };

/** A game after some moves. */
export interface Position {
  readonly rules: Rules;
  readonly isFixed: boolean;
  readonly system: System;
  readonly plan: Plan;
  readonly previous?: Position;
  readonly moves: readonly Move[];
  /** Every message that has stopped for the reader. */
  readonly offered: readonly Envelope[];
  /** The offered messages that are still waiting. */
  readonly held: readonly Envelope[];
  /** The faults in effect, by the move that started them. */
  readonly faults: ReadonlyMap<Move, Fault>;
  /** What the cast last read from each node. */
  readonly facts: ReadonlyMap<string, unknown>;
  readonly rows: readonly Row[];
  readonly panels: Panels;
  readonly verdict: SystemRun["verdict"];
  readonly traceHash: string;
}

export const isWon = ({ rules, panels, verdict }: Position): boolean =>
  rules.isDone?.(panels) ?? verdict === "violated";

export const getNote = (row: Row): Note | undefined => ("note" in row ? row.note : undefined);

export const isBlocked = (faults: Position["faults"], { from, to }: Pick<Envelope, "from" | "to">): boolean =>
  faults.has(`crash.${to}`) || faults.has(`cut.${from}.${to}`) || faults.has(`cut.${to}.${from}`);

export function parseMove(move: Move): { readonly verb: string; readonly nodes: readonly string[] } {
  const [verb = "", ...nodes] = move.split(".", 3);
  return { verb, nodes };
}
