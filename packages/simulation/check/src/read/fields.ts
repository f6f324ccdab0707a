import { HistoryError } from "../history-error.ts";
import type { TextLocation } from "../history-error.ts";
import type { Operation, Value } from "../history.ts";
import type { Call } from "../model.ts";
import { models } from "../models/models.ts";
import { sameValue, showValue } from "../value.ts";
import type { HistoryEvent } from "./event.ts";
import { isTransactional } from "./recorded-model.ts";
import type { RecordedModel } from "./recorded-model.ts";
import { isTransaction, validateSteps } from "./steps.ts";

/** Returns a keyword or string without its leading colon. */
export function parseName(value: Value): string | undefined {
  if (typeof value !== "string") return undefined;
  return value.startsWith(":") ? value.slice(1) : value;
}

export function isInvocation({ type = null }: HistoryEvent): boolean {
  // This runs for every event, so the usual spellings skip the string operations.
  if (type === ":invoke" || type === "invoke") return true;
  return type !== ":ok" && type !== "ok" && parseName(type)?.toLowerCase() === "invoke";
}

/** "a read", "an append". */
export const withArticle = (f: string): string => `${/^[aeiou]/i.test(f) ? "an" : "a"} ${f}`;

/** Thrown if a process invokes an operation while its previous one is open. */
export class OverlapError extends HistoryError {
  override readonly name = "HistoryError";
}

/** Thrown if a history turns out to use [key value] pairs but is being read as a single object. */
export class ManyKeysError extends HistoryError {
  constructor(f: string, value: Value, location: TextLocation) {
    super(
      `this ${f} was invoked with ${showValue(value)}, a pair [key null], so the history has multiple keys`,
      location,
    );
  }
}

/** An operation's key and input. */
export interface KeyedInput {
  readonly key: Value | undefined;
  readonly value: Value | undefined;
}

/**
 * Separates an event's key from its value. For a keyed model, the key is either a field or the first item of a pair
 * [key value].
 */
export function splitKey(
  model: RecordedModel,
  f: string,
  key: Value | undefined,
  value: Value | undefined,
  location: TextLocation,
): KeyedInput {
  if (key === undefined && model.keyed !== true && isReadKey(model, f, value))
    throw new ManyKeysError(f, value!, location);
  if (key !== undefined || model.keyed !== true) return { key, value };
  if (value !== undefined && value !== null && typeof value === "object" && value.length === 2) {
    return { key: value[0]!, value: value[1]! };
  }
  const actual = value === undefined ? "no value" : `the value ${showValue(value)}`;
  throw new HistoryError(
    `the ${getModelName(model)} model needs a key: a "key" field or a [key value] pair; this operation has ${actual}`,
    location,
  );
}

/**
 * Checks a completion's key, if it has one, against its invocation's. The invocation has to name the key, because a
 * write that never completes can still take effect.
 *
 * @throws HistoryError if they differ.
 */
export function assertSameKey(
  model: RecordedModel,
  f: string,
  { invoked, completed }: { readonly invoked: Value | undefined; readonly completed: Value | undefined },
  location: TextLocation,
): void {
  if (completed === undefined || sameValue(completed, invoked ?? null)) return;
  if (invoked !== undefined) {
    throw new HistoryError(
      `this ${f} was invoked on key ${showValue(invoked)} but completes on key ${showValue(completed)}. Use the same key in both events`,
      location,
    );
  }
  if (model.partition === undefined) return;
  throw new HistoryError(
    `this ${f} completes on key ${showValue(completed)}, but its invocation has no key. ` +
      'Add the key to every invocation, or rename the "key" field if it\'s only a label',
    location,
  );
}

/** A read has no input, so if it's invoked with [key null], the pair must name its key. */
function isReadKey(model: RecordedModel, f: string, value: Value | undefined): boolean {
  if (model.operations?.[f] !== "nothing" || !Array.isArray(value)) return false;
  const [key, invoked] = value as readonly Value[];
  return value.length === 2 && key !== null && invoked === null;
}

const getModelName = ({ name }: RecordedModel): string => name ?? "custom";

/** Caches name lookups, because a history repeats a few names millions of times. */
const operationCache = new WeakMap<object, Map<Value, string>>();

/** Returns the model's name for an operation, ignoring case, or undefined if the model doesn't support it. */
export function findOperation({ operations }: RecordedModel, f: Value | undefined): string | undefined {
  if (operations === undefined || typeof f !== "string") return lookUp(operations, f);
  const cache = operationCache.get(operations) ?? new Map<Value, string>();
  if (cache.size === 0) operationCache.set(operations, cache);
  const cached = cache.get(f);
  if (cached !== undefined) return cached;
  const name = lookUp(operations, f);
  if (name !== undefined) cache.set(f, name);
  return name;
}

function lookUp(operations: RecordedModel["operations"], f: Value | undefined): string | undefined {
  const name = f === undefined ? undefined : parseName(f);
  if (name === undefined || operations === undefined || Object.hasOwn(operations, name)) return name;
  return Object.hasOwn(operations, name.toLowerCase()) ? name.toLowerCase() : undefined;
}

/** @throws HistoryError if the model doesn't support the operation. */
export function requireOperation(
  model: RecordedModel,
  f: Value | undefined,
  value: Value | undefined,
  location: TextLocation,
): string {
  const name = f === undefined ? undefined : parseName(f);
  // In a transactional history, a "read" is a read-only transaction.
  if (isTransactional(model)) return parseTransactionName(name, value, location);
  const operation = findOperation(model, f);
  const isList = model.operations !== undefined && isTransaction(value);
  if (operation !== undefined && !(isList && model.operations[operation] === "nothing")) return operation;
  if (name === "txn" || isList) {
    throw new HistoryError(
      `this is a transaction, which the ${getModelName(model)} model doesn't support. ` +
        "Use the list-append model if its steps append to lists, or rw-register if they write registers",
      location,
    );
  }
  const unknown = f === undefined ? "an operation without a name (f)" : `the operation "${name ?? showValue(f)}"`;
  const supported = Object.keys(model.operations ?? {}).join(", ");
  throw new HistoryError(
    `the ${getModelName(model)} model doesn't support ${unknown}. It supports ${supported}. ${suggestModel(name)}`,
    location,
  );
}

function suggestModel(f: string | undefined): string {
  const others = Object.values(models).filter(({ operations }) => f !== undefined && Object.hasOwn(operations, f));
  if (others.length === 0) return "Write your own model";
  return `Choose another model (${others.map(({ name }) => name).join(", ")}), or write your own model`;
}

function parseTransactionName(name: string | undefined, value: Value | undefined, location: TextLocation): string {
  if (name === "txn" || isTransaction(value) || (Array.isArray(value) && value.length === 0)) return "txn";
  const actual = name === undefined ? `the value ${showValue(value ?? null)}` : `the operation "${name}"`;
  const expected = "expected a transaction, which is a list of steps such as [[:append 5 1] [:r 6 nil]]";
  throw new HistoryError(`${expected}; got ${actual}`, location);
}

/** Picks the extra fields that the model needs. Returns undefined if the record has none of them. */
export function pickExtraFields({ extraFields }: RecordedModel, extra: HistoryEvent["extra"]): Operation["extra"] {
  if (extra === undefined || extraFields === undefined) return undefined;
  const needed = [...extra].filter(([name]) => extraFields.includes(name));
  return needed.length === 0 ? undefined : Object.fromEntries(needed);
}

/** Checks whether an update's result says more than "done." */
export const isInformative = (result: Value | undefined, input: Value): result is Value =>
  result !== undefined && result !== null && result !== true && !sameValue(result, input);

const lockOperations = new Set(["acquire", "release", "lock", "unlock"]);

/** Checks for an operation whose result the model never looks at. */
export const ignoresResult = ({ operations }: RecordedModel, f: string): boolean =>
  operations?.[f] === "value" || operations?.[f] === "text" || (operations !== undefined && lockOperations.has(f));

export const describeUnusedResults = (f: string): string => `results of ${f}, which the model doesn't check`;

/** Validates an operation's input against the model and returns it. */
export function parseInput(
  model: RecordedModel,
  f: Call["f"],
  value: Value | undefined,
  location: TextLocation,
): Value {
  const problem = model.inputProblem?.(f, value ?? null);
  if (problem !== undefined) throw new HistoryError(problem, location);
  switch (model.operations?.[f]) {
    case "nothing":
      return null;
    case "pair":
      if (value !== null && typeof value === "object" && value.length === 2) return value;
      throw new HistoryError(`a ${f} takes a pair [expected new]; its value is ${showValue(value ?? null)}`, location);
    case "steps": {
      const stepsError = validateSteps(value ?? null);
      if (stepsError === undefined) return value!;
      throw new HistoryError(stepsError, location);
    }
    case "text":
      if (typeof value === "string") return value;
      throw new HistoryError(
        `an ${f} takes a string in double quotes; its value is ${showValue(value ?? null)}`,
        location,
      );
    default:
      return value ?? null;
  }
}
