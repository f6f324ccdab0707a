/** A message body as a program printed it. Between nodes, it doesn't need a `type`. */
export type RawBody = Readonly<Record<string, unknown>>;

/** A message in Maelstrom's protocol. */
export interface Envelope {
  /** A node that forwards a client's request may put the client here, so that the response goes straight to it. */
  readonly src: string;
  readonly dest: string;
  readonly body: RawBody;
}

/** Matches strings, and integers that may be too large for a JavaScript number. */
const tokens = /"(?:[^"\\]|\\.)*"|(?<![\d.eE+-])-?\d{16,}(?![\d.eE])/g;

/** Marks a string that was a large integer. It's a private-use character, which no program has a reason to print. */
const mark = "\u{E000}";
const marked = new RegExp(`"${mark}(-?\\d+)"`, "g");

const isExact = (digits: string): boolean => Number.isSafeInteger(Number(digits));

/** Parses JSON without rounding 64-bit IDs. */
function parseExactly(line: string): unknown {
  const text = /\d{16}/.test(line)
    ? line.replace(tokens, (token) => (token.startsWith('"') || isExact(token) ? token : `"${mark}${token}"`))
    : line;
  return JSON.parse(text);
}

/** The inverse of `parseExactly`. */
export function stringifyExactly(data: unknown): string {
  const text = JSON.stringify(data);
  return text.includes(mark) ? text.replace(marked, "$1") : text;
}

const isInteger = (value: unknown): boolean =>
  Number.isInteger(value) || (typeof value === "string" && value.startsWith(mark));

const isObject = (value: unknown): value is RawBody =>
  typeof value === "object" && value !== null && !Array.isArray(value);

const notAMessage = "which isn't a message. Only messages may go to stdout; use stderr for everything else";

/** Parses a line of output. If it isn't a valid message, returns a phrase that explains why. */
export function parseMessage(line: string): Envelope | string {
  let data: unknown;
  try {
    data = parseExactly(line);
  } catch {
    return notAMessage;
  }
  if (!isObject(data)) return notAMessage;
  const { src, dest, body, id, ...extra } = data;
  if (typeof dest !== "string") return 'which has no "dest". Set it to the name of the recipient';
  if (!isObject(body)) return 'which has no "body" object';
  if (typeof src !== "string" || src === "") return 'which has no "src". Set it to the "node_id" from the init message';
  if (id !== undefined && !isInteger(id)) return 'but the "id" next to "body" must be an integer or omitted';
  const [field] = Object.keys(extra);
  if (field !== undefined) return `but ${JSON.stringify(field)} isn't allowed outside "body"`;
  return { src, dest, body };
}

/** Checks the reserved fields of a response to a client. Returns a phrase that explains what's invalid, if anything. */
export function findResponseError({ type, msg_id: id, in_reply_to: requestId }: RawBody): string | undefined {
  if (typeof type !== "string") return 'but a response needs a "type"';
  if (requestId !== undefined && requestId !== null && !isInteger(requestId)) {
    return 'but "in_reply_to" must be an integer';
  }
  // Maelstrom doesn't validate error responses.
  if (type !== "error" && id !== undefined && !isInteger(id)) return 'but "msg_id" must be an integer or omitted';
  return undefined;
}
