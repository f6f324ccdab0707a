/**
 * A message body in Maelstrom's format: a `type` and that type's fields. The engine adds `msg_id` to requests and
 * `in_reply_to` to replies.
 */
export interface Body {
  readonly type: string;
  readonly msg_id?: number;
  readonly in_reply_to?: number;
}

export interface Message<Content extends Body = Body> {
  /** "n1", "n2" … for nodes, "c1", "c2" … for clients. */
  readonly src: string;
  readonly dest: string;
  readonly body: Content;
}

/** An error reply, with a Maelstrom error code. */
export interface ErrorBody extends Body {
  readonly type: "error";
  readonly code: number;
  readonly text: string;
}

/** Codes that guarantee the operation had no effect (Maelstrom, "Errors"). */
const definiteErrors = new Set([1, 10, 11, 12, 14, 20, 21, 22, 30]);

/** Whether an error means that the operation definitely didn't happen. */
export const isDefiniteError = (body: ErrorBody): boolean => definiteErrors.has(body.code);

export const isError = (body: Body): body is ErrorBody => body.type === "error";
