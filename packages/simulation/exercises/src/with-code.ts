import type { System } from "@fieldbook/engine";
import { UserError } from "@fieldbook/kernel";
import type { Exercise, ExerciseText, Handlers } from "./exercise.ts";

/** The reader's code has the wrong shape. The message says how to fix it. */
export class CodeError extends UserError {
  override readonly name = "CodeError";
}

const codeByTarget = new WeakMap<object, object>();

/** Returns the reader's code that a system or experiment was built from. */
export const findCode = (target: object): object | undefined => codeByTarget.get(target);

/** Associates a system or experiment with its code, for `findCode`. */
export function registerCode<Target extends object>(code: object, target: Target): Target {
  codeByTarget.set(target, code);
  return target;
}

/** @throws CodeError if a handler is missing or doesn't belong to the exercise. */
export function validateHandlers({ handlers }: ExerciseText, code: object): Handlers {
  const readerHandlers = code as Handlers;
  const missing = handlers.find((name) => typeof readerHandlers[name] !== "function");
  if (missing !== undefined) throw new CodeError(`The "${missing}" handler is missing. Add ${missing}(…) { … }.`);
  const unexpected = Object.keys(readerHandlers).find((name) => !handlers.includes(name));
  if (unexpected !== undefined) {
    throw new CodeError(
      `"${unexpected}" isn't a handler in this exercise. The handlers are ${handlers.join(" and ")}.`,
    );
  }
  return readerHandlers;
}

/**
 * Validates the return value of one of the reader's functions.
 *
 * @param expected A description, such as "true or false".
 * @throws CodeError if it's invalid.
 */
export function validateResult<Value>(name: string, value: Value, isValid: boolean, expected: string): Value {
  if (isValid) return value;
  const json = JSON.stringify(value, (_field, item: unknown) => (Number.isNaN(item) ? "NaN" : item));
  throw new CodeError(`"${name}" returned ${(json as string | undefined) ?? "nothing"}. Return ${expected}.`);
}

/**
 * Installs the reader's code in a protocol. Only observable violations count, so any correct solution passes.
 *
 * @throws CodeError if a handler is missing.
 */
export function withCode(exercise: Exercise, system: System, code: object): System {
  const readerHandlers = validateHandlers(exercise, code);
  return registerCode(code, system.with({ node: (base) => exercise.install(base, readerHandlers) }));
}
