import { UserError } from "@fieldbook/kernel";
import { illegal } from "../model.ts";
import type { Call, Evidence, NamedModel } from "../model.ts";
import type { Value } from "../history.ts";
import { sameValue, valueKey } from "../value.ts";

/** Thrown if a history has an operation that the model doesn't support, or an invalid input. */
export class ModelError extends UserError {
  override readonly name = "ModelError";
}

/** The two values of a compare-and-set. */
export function parseCasPair(call: Call): readonly [expected: Value, next: Value] {
  const { input } = call;
  if (input !== null && typeof input === "object" && input.length === 2) {
    const [expected, next] = input;
    if (expected !== undefined && next !== undefined) return [expected, next];
  }
  throw new ModelError(`A ${call.f} takes a pair [expected, new]; its input is ${JSON.stringify(input)}.`);
}

/** Checks for a compare-and-set that returned false. It observed a different value and changed nothing. */
export const isRejectedCas = (call: Call): boolean => call.f === "cas" && call.output === false;

export const createUnknownOperationError = (model: string, call: Call, supported: object): ModelError =>
  new ModelError(`The ${model} model supports ${Object.keys(supported).join(", ")}; the history has "${call.f}".`);

function stepRegister(state: Value, call: Call): Value | typeof illegal {
  switch (call.f) {
    case "read":
      return call.output === undefined || sameValue(call.output, state) ? state : illegal;
    case "write":
      return call.input;
    case "cas": {
      const [expected, next] = parseCasPair(call);
      if (call.output === false) return sameValue(state, expected) ? illegal : state;
      return sameValue(state, expected) ? next : illegal;
    }
    default:
      throw createUnknownOperationError("cas-register", call, casOperations);
  }
}

const leaves = (call: Call): Value | undefined => {
  if (call.f === "write") return call.input;
  return call.f === "cas" && !isRejectedCas(call) ? parseCasPair(call)[1] : undefined;
};

const evidence: Evidence = {
  initially: null,
  restsOn(observer, cause) {
    const valueAfter = leaves(cause);
    if (valueAfter === undefined) return false;
    if (observer.f === "read") return observer.output !== undefined && sameValue(observer.output, valueAfter);
    return observer.f === "cas" && sameValue(parseCasPair(observer)[0], valueAfter) !== isRejectedCas(observer);
  },
  overwrites: (call) => leaves(call) !== undefined,
  observes(call) {
    if (call.f === "read") return call.output;
    return call.f === "cas" && !isRejectedCas(call) ? parseCasPair(call)[0] : undefined;
  },
  leaves,
};

const registerBase = {
  keyed: false,
  initial: null,
  stateKey: valueKey,
  readOnly: (call: Call) => call.f === "read" || isRejectedCas(call),
  partition: (call: Call) => call.key ?? null,
  evidence,
};

const registerOperations = { read: "nothing", write: "value" } as const;
const casOperations = { ...registerOperations, cas: "pair" } as const;

/** A read-write register. Each key is a separate register. */
export const register: NamedModel<Value> = {
  ...registerBase,
  name: "register",
  title: "Register",
  describe: "One value, initially null: read, write.",
  operations: registerOperations,
  step(state, call) {
    if (call.f === "cas") throw createUnknownOperationError("register", call, registerOperations);
    return stepRegister(state, call);
  },
};

/**
 * A register with compare-and-set: `cas [expected, new]` writes `new` if the value is `expected`.
 *
 * A failed compare-and-set has no effect and says nothing about the value, because recorders also use `:fail` for
 * requests that were rejected outright. (Knossos does the same. Porcupine treats it as observing a different value.) To
 * record that observation, complete it as `ok` with the output false, or add `:differed true` to the failure.
 */
export const casRegister: NamedModel<Value> = {
  ...registerBase,
  name: "cas-register",
  title: "Compare-and-set register",
  describe:
    "One value, initially null: read, write, cas [expected new]. " +
    "A failed cas has no effect and says nothing about the value.",
  operations: casOperations,
  step: stepRegister,
};
