import { pickVariant } from "./attempts.ts";
import type { Drill } from "./drill.ts";

/** The predicted result of an action: no change, an improvement, or a recovery. */
const predictions = ["none", "some", "all"] as const;
export type Prediction = (typeof predictions)[number];

/** The status page state: healthy, degraded, or down. */
export type Status = 0 | 1 | 2;

/** One player input. A list of moves determines the whole drill, so it can be stored in a link. */
export type Move =
  /** Acknowledges the page. The attempt, from 0 to 999, selects the variant. */
  | { readonly kind: "acknowledge"; readonly attempt?: number; readonly hard?: boolean }
  | { readonly kind: "open"; readonly id: string }
  | { readonly kind: "act"; readonly id: string; readonly prediction?: Prediction | undefined }
  /** Updates the status page, which doesn't advance the clock. */
  | { readonly kind: "status"; readonly status: Status }
  /** Waits one minute. */
  | { readonly kind: "wait" }
  /** Skips to the end. */
  | { readonly kind: "hand-over" }
  /** Answers the closing question with a zero-based index. */
  | { readonly kind: "explain"; readonly answer: number };

/** Returns the attempt number, which selects the variant. It's 0 until the page is acknowledged. */
export const getAttempt = (moves: readonly Move[]): number =>
  moves.find((move) => move.kind === "acknowledge")?.attempt ?? 0;

export const isHardMode = (moves: readonly Move[]): boolean =>
  moves.find((move) => move.kind === "acknowledge")?.hard === true;

/** The maximum number of moves in a link. */
const maxMoves = 100;

/** Encodes moves for a link, such as "phone.7,wait,act.scale:orders:3.all". Shared links depend on these words. */
export const serializeMoves = (moves: readonly Move[]): string => moves.map(serializeMove).join(",");

function serializeMove(move: Move): string {
  switch (move.kind) {
    case "acknowledge":
      if (move.hard === true) return `phone.${move.attempt ?? 0}.hard`;
      return (move.attempt ?? 0) === 0 ? "phone" : `phone.${move.attempt}`;
    case "open":
      return `look.${move.id}`;
    case "act":
      return move.prediction === undefined ? `act.${move.id}` : `act.${move.id}.${move.prediction}`;
    case "status":
      return `tell.${move.status}`;
    case "explain":
      return `explain.${move.answer}`;
    default:
      return move.kind;
  }
}

/** Decodes the moves in a link, skipping any that aren't valid for this drill. */
export function readMoves(text: string, drill: Drill): readonly Move[] {
  const tokens = text.split(",");
  const [, attempt = "0"] = tokens.find((token) => token.split(".")[0] === "phone")?.split(".") ?? [];
  const variant = pickVariant(drill, parseAttempt(attempt));
  return tokens.flatMap((token) => readMove(token, variant) ?? []).slice(0, maxMoves);
}

const parseAttempt = (text: string): number => (/^\d{1,3}$/.test(text) ? Number(text) : 0);

function readMove(
  token: string,
  { panels, actions, formerly, question, hard }: Drill,
): Move | readonly Move[] | undefined {
  const [verb, id = "", suffix = ""] = token.split(".");
  if (verb === "phone" && suffix === "hard" && hard !== undefined)
    return { kind: "acknowledge", attempt: parseAttempt(id), hard: true };
  if (verb === "phone")
    return parseAttempt(id) === 0 ? { kind: "acknowledge" } : { kind: "acknowledge", attempt: Number(id) };
  if (verb === "wait" || verb === "hand-over") return { kind: verb };
  if (verb === "look" && panels.some((panel) => panel.id === id)) return { kind: "open", id };
  const prediction = predictions.find((name) => name === suffix);
  if (verb === "act" && (suffix === "" || prediction !== undefined)) {
    const ids = actions.some((action) => action.id === id) ? [id] : Object.hasOwn(formerly, id) ? formerly[id]! : [];
    return ids.map((actionId) => ({ kind: "act", id: actionId, ...(prediction && { prediction }) }));
  }
  if (verb === "tell" && /^[012]$/.test(id)) return { kind: "status", status: Number(id) as Status };
  if (verb === "explain" && /^\d+$/.test(id) && Number(id) < question.answers.length) {
    return { kind: "explain", answer: Number(id) };
  }
  return undefined;
}
