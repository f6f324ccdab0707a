import { showValue } from "@fieldbook/check";
import type { Value } from "@fieldbook/check";
import type { Completion, Property } from "@fieldbook/engine";
import { UserError } from "@fieldbook/kernel";
import { findRenamedField } from "@fieldbook/kernel/internal";
import { nodeOf } from "../workload.ts";
import type { AnyBody, TestSettings } from "../workload.ts";

/** Validates one field of a response. */
export interface FieldSchema {
  /** Describes the expected value, such as "a list". */
  readonly description: string;
  /** Returns the value, or `undefined` if it's invalid. */
  read(field: unknown): Value | undefined;
}

/** Converts JSON for the checkers. An object becomes a list of entries tagged "#map", as in recorded histories. */
export function toValue(field: unknown): Value {
  if (field === null || typeof field !== "object") return (field ?? null) as Value;
  if (Array.isArray(field)) return field.map(toValue);
  const entries = Object.entries(field).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return ["#map", ...entries.map(([name, value]): Value => [name, toValue(value)])];
}

const anything: FieldSchema = { description: "a value", read: toValue };

export const integer: FieldSchema = {
  description: "an integer",
  read: (field) => (Number.isInteger(field) ? (field as number) : undefined),
};

/** Go encodes a nil slice as null, and Maelstrom accepts that as an empty list. */
export const list: FieldSchema = {
  description: "a list",
  read: (field) => (Array.isArray(field) ? toValue(field) : field === null ? [] : undefined),
};

/** The maximum number of characters to show from a response. */
const maxQuoteLength = 200;

const truncate = (text: string): string => (text.length > maxQuoteLength ? `${text.slice(0, maxQuoteLength)}…` : text);

/**
 * Parses a response that has the given type and at most one other field. If the response is malformed, the request may
 * still have taken effect, so the operation stays open and its output describes the problem.
 *
 * @example
 * readAnswer({ type: "read_ok", value: 3 }, "read_ok", "value"); // { outcome: "ok", output: 3 }
 */
export function readAnswer(reply: AnyBody, type: string, field?: string, schema: FieldSchema = anything): Completion {
  const problem = findRenamedField(schema, { is: "description" });
  if (problem !== undefined) throw new UserError(`The schema for "${type}" ${problem}.`);
  const { msg_id: _id, in_reply_to: _request, ...fields } = reply;
  const reportMalformed = (reason: string): Completion => ({
    outcome: "open",
    output: `“${truncate(JSON.stringify(fields))}”, ${reason}`,
  });
  if (reply.type !== type) return reportMalformed(`but the type must be "${type}"`);
  const extraField = Object.keys(fields).find((name) => name !== "type" && name !== field);
  if (extraField !== undefined) return reportMalformed(`but "${extraField}" isn't allowed`);
  if (field === undefined) return { outcome: "ok", output: null };
  if (!Object.hasOwn(fields, field)) return reportMalformed(`but "${field}" is missing`);
  const output = schema.read(fields[field]);
  return output === undefined
    ? reportMalformed(`but "${field}" must be ${schema.description}`)
    : { outcome: "ok", output };
}

const responsesMatchSchema = (settings: TestSettings): Property<unknown> => ({
  id: "answers-have-their-form",
  description: "Every response has the expected type and fields.",
  judge({ history }) {
    const index = history.findIndex(({ outcome, output }) => outcome === "open" && typeof output === "string");
    if (index === -1) return { verdict: "holds", message: "Every response is well formed." };
    const { f, output, client } = history[index]!;
    const message = `${nodeOf(settings, client)} responded to ${f} with ${String(output)}.`;
    return { verdict: "violated", message, operations: [index] };
  },
});

/** Formats a value from a program. Quoting it protects any node names in it from being renamed. */
export const quoteValue = (value: Value | undefined): string =>
  typeof value === "number"
    ? String(value)
    : `“${truncate(typeof value === "string" ? value : showValue(value ?? null))}”`;

/** Puts the response format check before a workload's own properties. */
export const withSchemaCheck = (
  settings: TestSettings,
  properties: readonly Property<unknown>[],
): readonly Property<unknown>[] => [responsesMatchSchema(settings), ...properties];
