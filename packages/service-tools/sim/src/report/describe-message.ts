import { frameType, splitFrames } from "@fieldbook/processes/traffic";
import type { Message } from "../model.ts";

export const toPlainText = (text: string): string => text.replaceAll(/[^\x21-\x7e]+/g, " ").trim();

function describeRow(frame: Buffer): string {
  const values: string[] = [];
  for (let offset = 7; offset + 4 <= frame.length; offset += 4 + Math.max(0, frame.readInt32BE(offset))) {
    const length = frame.readInt32BE(offset);
    values.push(length < 0 ? "null" : frame.toString("latin1", offset + 4, offset + 4 + Math.min(length, 100)));
  }
  return `[${values.join(", ")}]`;
}

function describePostgres(bytes: Buffer, isRequest: boolean): string | undefined {
  const [parts, rows]: [string[], string[]] = [[], []];
  for (const frame of splitFrames(bytes).frames) {
    const [type, body] = [frameType(frame), frame.toString("latin1", 5, 500)];
    if (type === (isRequest ? "Q" : "C")) parts.push(body);
    else if (isRequest && type === "P") parts.push(body.split("\0")[1] ?? "");
    else if (isRequest && type === "B" && parts.length === 0) parts.push("(prepared statement)");
    else if (!isRequest && type === "D" && rows.length < 5) rows.push(describeRow(frame));
    else if (!isRequest && type === "E") parts.push(`ERROR ${/\0M([^\0]*)/.exec(body)?.[1]}`);
    else if (!isRequest && type === "A") parts.push(`NOTIFY ${body.slice(4)}`);
  }
  return toPlainText([...parts, ...rows].join(" ")) || undefined;
}

function describeRedis(text: string): string | undefined {
  if (/^\*\d+\r\n\$\d+\r\n(hello|info|client)\r|redis_version|^%\d+\r\n\$6\r\nserver|unknown subcommand/i.test(text))
    return undefined;
  return toPlainText(text.replaceAll(/^([$*]-1|_)\r$/gm, "nil").replaceAll(/^[*$]\d+\r$|^[+:]/gm, ""));
}

const httpStart = /^(?:([A-Z]+ \S+) HTTP\/1\.[01]|HTTP\/1\.[01] (\d+))/;

/** Summarizes a message in one line. It returns `undefined` for handshakes and orderly closes. */
export function describeMessage({ segment, protocol, isRequest }: Message): string | undefined {
  if (segment === "rst") return "(connection reset)";
  if (typeof segment === "string") return segment === "refused" ? "(connection refused)" : undefined;
  if (protocol === "postgres") return describePostgres(segment, isRequest);
  const text = segment.toString("latin1", 0, 4000);
  if (protocol === "redis") return describeRedis(text);
  const start = httpStart.exec(text);
  const [head = "", body = ""] = text.split("\r\n\r\n");
  const content = /^transfer-encoding: chunked/im.test(head) ? body.replaceAll(/^[\da-f]+$/gm, "") : body;
  if (start)
    return toPlainText(`${start[1] ?? start[2]} ${/^content-encoding:/im.test(head) ? "(compressed)" : content}`);
  return /^[\s\x20-\x7e]*$/.test(text) ? toPlainText(text) : `${segment.length} bytes`;
}

/** Returns a message's method, status, or command. It ignores payloads, which may hold unseeded IDs. */
export function firstWord(message: Message): string {
  const { segment, protocol, isRequest } = message;
  if (typeof segment === "string") return segment;
  const hasVerb =
    protocol === "redis" ? isRequest : protocol === "postgres" || httpStart.test(segment.toString("latin1", 0, 4000));
  return (hasVerb ? /^\w{1,16}/.exec(describeMessage(message) ?? "")?.[0] : undefined) ?? "data";
}
