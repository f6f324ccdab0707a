import type { Value } from "../history.ts";
import { toRecordFields } from "./record-fields.ts";
import type { RecordFields } from "./record-fields.ts";

/** The operation numbers in Porcupine's examples, by model. */
const operationsByNumber: Readonly<Record<string, readonly string[]>> = {
  kv: ["get", "put", "append"],
  "cas-register": ["read", "write", "cas"],
  register: ["read", "write"],
};

/** The accepted names for each field of an input and an output. */
const aliases = {
  input: {
    op: ["op", "f", "type", "operation", "kind", "method"],
    key: ["key", "k"],
    value: ["value", "val", "v", "arg", "item", "element", "amount"],
    expected: ["expected", "expect", "old", "from", "arg1"],
    next: ["new", "next", "to", "arg2"],
  },
  output: {
    error: ["err", "error", "unknown", "timeout"],
    ok: ["ok", "success", "swapped"],
    exists: ["exists", "found"],
    value: ["value", "val", "v", "result"],
  },
};

const knownFields = {
  input: new Set(Object.values(aliases.input).flat()),
  output: new Set(Object.values(aliases.output).flat()),
};

/** Lists the fields of an input or output that aren't read, with names such as "input.version". */
export const listUnknownFields = (
  record: Value | undefined,
  part: "input" | "output",
): readonly (readonly [string, Value])[] =>
  [...(toRecordFields(record) ?? [])]
    .filter(([name]) => !knownFields[part].has(name))
    .map(([name, value]) => [`${part}.${name}`, value]);

/** An operation's name and arguments. */
export interface Invocation {
  readonly f: Value | undefined;
  readonly key: Value | undefined;
  readonly value: Value | undefined;
}

/** An operation's result. `outcome` is undefined if it succeeded. */
export interface Completion {
  readonly value: Value | undefined;
  readonly outcome: "fail" | "open" | undefined;
}

/**
 * Parses a Porcupine operation's `Input`, whose shape is up to the tester. It accepts records such as `{"op": "put",
 * "key": "a", "value": "1"}`, with field names in any case, and returns undefined for anything else.
 */
export function parseInvocation(input: Value | undefined, model: string | undefined): Invocation | undefined {
  const fields = toRecordFields(input);
  if (fields === undefined) return undefined;
  const op = getFirstField(fields, aliases.input.op);
  const f = typeof op === "number" ? operationsByNumber[model ?? ""]?.[op] : op;
  const key = getFirstField(fields, aliases.input.key);
  const value = getFirstField(fields, aliases.input.value);
  const expected = getFirstField(fields, aliases.input.expected);
  const next = getFirstField(fields, aliases.input.next) ?? value;
  const isCas = typeof f === "string" && /^:?(?:cas|compareandset|compareandswap)$/i.test(f);
  if (isCas) return { f: "cas", key, value: expected === undefined ? value : [expected, next ?? null] };
  return { f: f ?? op, key, value: value ?? getFirstField(fields, ["arg1"]) };
}

/** Checks for a "no such key" error, which means that a read found nothing or a write had no effect. */
const isMissing = (error: string): boolean => /nokey|notfound|nosuch|notexist|missingkey/.test(error);

/** Checks for a failed precondition, which means that nothing was written. */
const isRejection = (error: string): boolean => /version|conflict|precondition|mismatch|rejected/.test(error);

/**
 * Parses `Output`, which is either the result or a record with a `value` field. After an unrecognized error, the
 * operation may have taken effect.
 *
 * @param f The operation's name.
 */
export function parseCompletion(output: Value | undefined, f: Value | undefined): Completion {
  const fields = toRecordFields(output);
  if (fields === undefined) return { value: output, outcome: undefined };
  const error = getFirstField(fields, aliases.output.error);
  if (error !== undefined && error !== null && error !== "" && error !== false && error !== "OK") {
    const normalizedError = typeof error === "string" ? error.toLowerCase().replaceAll(/[^a-z]/g, "") : "";
    const isRead = f === "get" || f === "read";
    if (isMissing(normalizedError))
      return isRead ? { value: null, outcome: undefined } : { value: undefined, outcome: "fail" };
    return { value: undefined, outcome: isRejection(normalizedError) ? "fail" : "open" };
  }
  if (getFirstField(fields, aliases.output.ok) === false) return { value: undefined, outcome: "fail" };
  if (getFirstField(fields, aliases.output.exists) === false) return { value: null, outcome: undefined };
  return { value: getFirstField(fields, aliases.output.value), outcome: undefined };
}

function getFirstField(fields: RecordFields, names: readonly string[]): Value | undefined {
  const name = names.find((candidate) => fields.has(candidate));
  return name === undefined ? undefined : fields.get(name);
}
