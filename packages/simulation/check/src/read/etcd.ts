import type { Value } from "../history.ts";
import type { Completion, Invocation } from "./porcupine.ts";
import { toRecordFields } from "./record-fields.ts";
import type { RecordFields } from "./record-fields.ts";

/** A request from etcd's robustness tests, converted to an operation on one key. */
export interface EtcdOperation {
  readonly invoked: Invocation;
  readonly completed: Completion;
}

const requests = new Set<Value>(["range", "txn", "leaseGrant", "leaseRevoke", "defragment", "compact"]);

/** Checks whether an input is a request from etcd's robustness tests. */
export const isEtcdRequest = (input: RecordFields): boolean =>
  requests.has(input.get("type") ?? null) && [...requests].some((name) => input.has(String(name).toLowerCase()));

/**
 * Converts a request and its response. Returns the reason as a string if the request can be skipped, or undefined if it
 * isn't a single-key operation.
 */
export function readEtcd(input: RecordFields, output: Value | undefined): EtcdOperation | string | undefined {
  const response = toRecordFields(output) ?? new Map<string, Value>();
  const isOpen = isTrue(response.get("persisted")) || isNonEmptyString(response.get("error"));
  const isRejected = isNonEmptyString(response.get("clienterror"));
  switch (input.get("type")) {
    case "defragment":
    case "compact":
    case "leaseGrant":
      return "requests that change no key";
    case "range":
      return readRange(toRecordFields(input.get("range")), toRecordFields(response.get("range")), isOpen, isRejected);
    case "txn":
      return readTransaction(
        toRecordFields(input.get("txn")),
        toRecordFields(response.get("txn")),
        isOpen || isRejected,
      );
    default:
      return undefined;
  }
}

const isNonEmptyString = (value: Value | undefined): boolean => typeof value === "string" && value !== "";
const isTrue = (value: Value | undefined): boolean => value === true;

function readRange(
  range: RecordFields | undefined,
  response: RecordFields | undefined,
  isOpen: boolean,
  isRejected: boolean,
): EtcdOperation | string {
  const key = range?.get("start") ?? null;
  if (isNonEmptyString(range?.get("end"))) return "reads of several keys at once";
  if (Number(range?.get("revision") ?? 0) !== 0) return "reads of a past revision";
  const invoked = { f: "get", key, value: undefined };
  if (isRejected) return { invoked, completed: { value: undefined, outcome: "fail" } };
  if (isOpen || response === undefined) return { invoked, completed: { value: undefined, outcome: "open" } };
  return { invoked, completed: { value: readFirstValue(response), outcome: undefined } };
}

/** Returns the value of the only key in a range, or null if there's none. */
function readFirstValue(range: RecordFields): Value {
  const pairs = range.get("kvs");
  const first = Array.isArray(pairs) ? (pairs as readonly Value[])[0] : undefined;
  return first === undefined ? null : toText(toRecordFields(first)?.get("value"));
}

/** etcd's tests record long values as hashes. */
function toText(value: Value | undefined): Value {
  const fields = toRecordFields(value);
  if (fields === undefined) return value ?? "";
  const hash = fields.get("hash") ?? 0;
  return hash === 0 ? (fields.get("value") ?? "") : `value with the hash ${String(hash)}`;
}

/** Converts an etcd transaction. If its condition failed, it ran its failure branch. */
function readTransaction(
  txn: RecordFields | undefined,
  response: RecordFields | undefined,
  isOpen: boolean,
): EtcdOperation | undefined {
  const getList = (name: string): readonly Value[] => (txn?.get(name) ?? []) as readonly Value[];
  const onSuccess = getList("operationsonsuccess");
  const onFailure = getList("operationsonfailure");
  const hasFailed = isTrue(response?.get("failure"));
  // With no response, either branch may have run. That's only unambiguous if the failure branch changes nothing.
  if (isOpen || response === undefined) {
    const invoked = onSuccess.length === 1 && onFailure.every(isRange) ? parseInvocation(onSuccess[0]!) : undefined;
    return invoked && { invoked, completed: { value: undefined, outcome: "open" } };
  }
  const operations = hasFailed ? onFailure : onSuccess;
  if (hasFailed && operations.length === 0) {
    const invoked = onSuccess.length === 0 ? undefined : parseInvocation(onSuccess[0]!);
    return invoked && { invoked, completed: { value: undefined, outcome: "fail" } };
  }
  const invoked = operations.length === 1 ? parseInvocation(operations[0]!) : undefined;
  if (invoked === undefined) return undefined;
  const result = toRecordFields((response.get("results") as readonly Value[] | null | undefined)?.[0]);
  const value = invoked.f === "get" && result !== undefined ? readFirstValue(result) : null;
  return { invoked, completed: { value, outcome: undefined } };
}

const isRange = (operation: Value): boolean => toRecordFields(operation)?.get("type") === "range-operation";

function parseInvocation(operation: Value): Invocation | undefined {
  const fields = toRecordFields(operation);
  const readPart = (name: string): RecordFields | undefined => toRecordFields(fields?.get(name));
  switch (fields?.get("type")) {
    case "put-operation":
      return { f: "put", key: readPart("put")?.get("key"), value: toText(readPart("put")?.get("value")) };
    case "delete-operation":
      return { f: "delete", key: readPart("delete")?.get("key"), value: undefined };
    case "range-operation":
      return isNonEmptyString(readPart("range")?.get("end"))
        ? undefined
        : { f: "get", key: readPart("range")?.get("start"), value: undefined };
    default:
      return undefined;
  }
}
