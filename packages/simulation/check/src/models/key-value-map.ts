import { illegal } from "../model.ts";
import type { Call, Evidence, NamedModel } from "../model.ts";
import type { Value } from "../history.ts";
import { sameValue, valueKey } from "../value.ts";
import { isRejectedCas, parseCasPair, createUnknownOperationError } from "./register.ts";

const operations = {
  get: "nothing",
  put: "value",
  append: "text",
  read: "nothing",
  write: "value",
  cas: "pair",
  delete: "value",
} as const;

// Some systems return null for a missing key and others return "", so this model treats them as equal.
const normalizeEmpty = (value: Value): Value => (value === "" ? null : value);

const isEquivalent = (a: Value, b: Value): boolean => sameValue(normalizeEmpty(a), normalizeEmpty(b));

/** Converts a value to the string that an append builds on. */
const toText = (value: Value): string => {
  if (typeof value === "string") return value;
  return value === null ? "" : String(valueKey(value));
};

function step(state: Value, call: Call): Value | typeof illegal {
  switch (call.f) {
    case "get":
    case "read":
      return call.output === undefined || isEquivalent(call.output, state) ? state : illegal;
    case "put":
    case "write":
      return call.input;
    // A delete's input and result, such as the previous value, are ignored.
    case "delete":
      return null;
    case "append":
      return toText(state) + toText(call.input);
    case "cas": {
      const [expected, next] = parseCasPair(call);
      if (call.output === false) return isEquivalent(state, expected) ? illegal : state;
      return isEquivalent(state, expected) ? next : illegal;
    }
    default:
      throw createUnknownOperationError("kv", call, operations);
  }
}

const isRead = (call: Call): boolean => call.f === "get" || call.f === "read";

const leaves = (call: Call): Value | undefined => {
  if (call.f === "put" || call.f === "write") return normalizeEmpty(call.input);
  if (call.f === "delete") return null;
  return call.f === "cas" && !isRejectedCas(call) ? normalizeEmpty(parseCasPair(call)[1]) : undefined;
};

/** Checks whether a value may equal, or build on, the one that `cause` wrote. */
function mayContain(value: Value, cause: Call): boolean {
  if (cause.f === "append") return toText(value).includes(toText(cause.input));
  const valueAfter = leaves(cause);
  return valueAfter !== undefined && (isEquivalent(value, valueAfter) || toText(value).startsWith(toText(valueAfter)));
}

const evidence: Evidence = {
  initially: null,
  restsOn(observer, cause) {
    if (isRead(cause) || isRejectedCas(cause)) return false;
    if (isRead(observer)) return observer.output !== undefined && mayContain(observer.output, cause);
    if (isRejectedCas(observer)) return true;
    return observer.f === "cas" && mayContain(parseCasPair(observer)[0], cause);
  },
  overwrites: (call) => leaves(call) !== undefined,
  observes(call) {
    if (isRead(call)) return call.output === undefined ? undefined : normalizeEmpty(call.output);
    return call.f === "cas" && !isRejectedCas(call) ? normalizeEmpty(parseCasPair(call)[0]) : undefined;
  },
  leaves,
  lacks(observer, cause) {
    if (cause.f !== "append" || !isRead(observer) || observer.output === undefined) return false;
    return !mayContain(observer.output, cause);
  },
};

/** A key-value store. Each key is checked separately. */
export const keyValueMap: NamedModel<Value> = {
  name: "kv",
  title: "Key-value map",
  describe:
    "A value for each key, initially null: get, put, append (strings), read, write, cas [expected new], delete. " +
    'Null and "" are equal, because systems differ in what they return for a missing key.',
  operations,
  keyed: true,
  initial: null,
  step,
  stateKey: (state) => valueKey(normalizeEmpty(state)),
  readOnly: (call) => isRead(call) || isRejectedCas(call),
  partition: (call) => call.key ?? null,
  evidence,
  mayGrowInto(state, call) {
    const observed = evidence.observes(call);
    return observed !== undefined && toText(observed).startsWith(toText(state));
  },
};
