import type { AnyBody } from "../workload.ts";
import type { Envelope, RawBody } from "./protocol.ts";

/** Serializes a body for the trace hash, ignoring message IDs and array order (arrays often come from unordered sets). */
export const serializeContent = (body: RawBody): string =>
  JSON.stringify({ ...body, msg_id: undefined, in_reply_to: undefined }, (_name, value: unknown) =>
    Array.isArray(value)
      ? value.map((item) => JSON.stringify(item)).toSorted((a, b) => (a < b ? -1 : Number(a > b)))
      : value,
  );

/**
 * Threads and unordered maps can shuffle messages that a program sends to different nodes at the same instant. Nothing
 * can depend on that order, so sorting them makes more runs reproducible.
 */
export const sortByDest = (messages: readonly Envelope[]): readonly Envelope[] =>
  messages.toSorted((a, b) => (a.dest < b.dest ? -1 : Number(a.dest > b.dest)));

/** The engine needs a `type`, so a body without one is wrapped. The private-use character isn't printed. */
const untyped = "message\u{E000}";

/** Holds the `src` of a forwarded message. The name appears in timelines and saved runs, and no program would use it. */
const originalSender = "passed on for";

/**
 * Converts a program's message body for the engine.
 *
 * @param forwardedFor The message's `src`, if that isn't the node that sent it.
 */
export function toEngineBody(body: RawBody, forwardedFor?: string): AnyBody {
  const typed = typeof body["type"] === "string" ? (body as AnyBody) : { type: untyped, body };
  return forwardedFor === undefined ? typed : { ...typed, [originalSender]: forwardedFor };
}

/** The inverse of `toEngineBody`. */
export function fromEngineBody(engineBody: AnyBody): { readonly forwardedFor?: string; readonly body: RawBody } {
  const { [originalSender]: forwardedFor, ...fields } = engineBody;
  const body = engineBody.type === untyped ? (engineBody["body"] as RawBody) : fields;
  return typeof forwardedFor === "string" ? { forwardedFor, body } : { body };
}
