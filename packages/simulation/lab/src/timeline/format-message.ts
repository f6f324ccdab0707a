import type { Body, Message } from "@fieldbook/engine";

const maxLength = 60;

/** Formats a message's fields, such as "term 3, granted true". Truncates long text. Returns "" if there are none. */
export function formatBody(body: Body): string {
  const { type: _type, msg_id: _request, in_reply_to: _inReplyTo, ...fields } = body;
  const text = formatEntries(Object.entries(fields), " ");
  return text.length <= maxLength ? text : `${text.slice(0, maxLength - 1)}…`;
}

const formatEntries = (entries: Iterable<readonly [unknown, unknown]>, separator: string): string =>
  [...entries].map(([key, value]) => `${formatValue(key)}${separator}${formatValue(value)}`).join(", ");

/** Formats a value, such as "[n1, {term: 1}]". */
export function formatValue(value: unknown): string {
  if (typeof value !== "object" || value === null) return String(value);
  if (Array.isArray(value)) return `[${value.map((item) => formatValue(item)).join(", ")}]`;
  if (isMessage(value)) {
    const content = formatBody(value.body);
    return `${value.src}'s ${value.body.type}${content === "" ? "" : `: ${content}`}`;
  }
  if (value instanceof Set) return `{${[...value].map((item) => formatValue(item)).join(", ")}}`;
  return `{${formatEntries(value instanceof Map ? value : Object.entries(value), ": ")}}`;
}

/** Detects a forwarded request. */
const isMessage = (value: object): value is Message =>
  "src" in value && "body" in value && typeof value.body === "object" && value.body !== null && "type" in value.body;
