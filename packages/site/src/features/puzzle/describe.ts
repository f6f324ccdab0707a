/** Moves and rows in words. */
import { parseMove } from "@fieldbook/book/puzzles";
import type { Envelope, Move, Position, Row } from "@fieldbook/book/puzzles";
import type { Board } from "./board.ts";

const verbs: Readonly<Record<string, string>> = {
  crash: "Crash",
  restart: "Restart",
  reboot: "Reboot",
  pause: "Freeze",
  resume: "Wake",
  cut: "Cut",
  heal: "Repair",
  deliver: "Deliver",
  drop: "Drop",
  wait: "Wait",
};

export const getVerb = (move: Move): string => verbs[parseMove(move).verb]!;

export const getName = ({ rules }: Position, node: string): string => rules.cast.lanes[node] ?? node;

export const findMessage = ({ offered }: Position, move: Move): Envelope | undefined =>
  offered.find(({ id }) => move.endsWith(`.${id}`));

/** Rounds a duration in µs enough to hide the time that moves take. */
export function formatDuration(duration: number): string {
  if (duration < 300_000) return `${Math.max(10, Math.round(duration / 10_000) * 10)} ms`;
  return `${Number((duration / 1e6).toFixed(duration < 3e6 ? 1 : 0))} s`;
}

export function describeMove(position: Position, move: Move): string {
  const [from, to] = parseMove(move).nodes.map((node) => getName(position, node));
  const message = findMessage(position, move);
  if (message !== undefined) return `${getVerb(move)} “${message.label}” from ${from} to ${to}`;
  if (to !== undefined) return `${getVerb(move)} the link between ${from} and ${to}`;
  return from === undefined ? getVerb(move) : `${getVerb(move)} ${from}`;
}

export function describeSkip({ position, twin }: Board, { move, time }: Row & { kind: "skipped" }): string {
  if (move === "wait") return "Waiting changes nothing";
  const message = findMessage(twin, move);
  const wasSent = (findMessage(position, move)?.sentAt ?? Infinity) < time;
  return message === undefined || wasSent ? "That move isn’t possible here" : `“${message.label}” hasn’t been sent`;
}

export function describeRow(board: Board, row: Row): string {
  const name = (node: string): string => getName(board.position, node);
  switch (row.kind) {
    case "wait":
      return `You wait ${formatDuration(row.length)}.`;
    case "note":
      return `${name(row.node)} ${row.note[0]}.`;
    case "skipped":
      return `${describeSkip(board, row)}.`;
    case "cut":
      return `${name(row.from)} and ${name(row.to)} can’t talk.`;
    case "heal":
      return `${name(row.from)} and ${name(row.to)} can talk again.`;
    case "lost":
      return `“${row.message.label}” never reaches ${name(row.message.to)}.`;
    case "delivered": {
      const { label, from, to } = row.message;
      return `${name(to)} gets “${label}” ${row.note ? `and ${row.note[0]}` : `from ${name(from)}`}.`;
    }
  }
}
