/** Injects bugs into the correct nodes for the duration of a test. */
import type { Body } from "@fieldbook/engine";
import { expect } from "vitest";

const undoStack: (() => void)[] = [];

/** Restores every replaced handler. */
export const restoreHandlers = (): void => {
  for (const undo of undoStack.splice(0).toReversed()) undo();
};
/** Replaces one handler for the duration of the test. */
function override<Handlers extends object, Name extends keyof Handlers>(
  handlers: Handlers,
  name: Name,
  inject: (original: Handlers[Name]) => Handlers[Name],
): void {
  const original = handlers[name];
  undoStack.push(() => Reflect.set(handlers, name, original));
  expect(Reflect.set(handlers, name, inject(original))).toBe(true);
}

type AnyHandler = (...args: unknown[]) => unknown;
interface AnyNode {
  readonly on: object;
  readonly replies?: object;
  readonly timers?: object;
}

/** Overrides members of the context that the node's handlers receive, for the duration of the test. */
function overrideContext(
  node: AnyNode,
  getOverride: (name: PropertyKey, original: AnyHandler) => AnyHandler | undefined,
): void {
  const wrapContext = (ctx: object): object =>
    new Proxy(ctx, {
      get(target, name) {
        const value: unknown = Reflect.get(target, name, target);
        if (typeof value !== "function") return value;
        const callOriginal: AnyHandler = (...args) => value.apply(target, args) as unknown;
        return getOverride(name, callOriginal) ?? callOriginal;
      },
    });
  const { on, replies = {}, timers = {} } = node;
  for (const handlers of [on, replies, timers, node] as Record<string, AnyHandler>[]) {
    for (const name of handlers === (node as object) ? ["start"] : Object.keys(handlers)) {
      if (handlers[name] === undefined) continue;
      override(
        handlers,
        name,
        (original) =>
          (...args) =>
            original(...args.slice(0, -1), wrapContext(args.at(-1) as object)),
      );
    }
  }
}

/** Drops the node's outgoing messages of these types. */
export function dropMessages(node: AnyNode, ...types: readonly string[]): void {
  const isAllowed = (args: readonly unknown[]): boolean =>
    !args.some((arg) => typeof arg === "object" && arg !== null && types.includes((arg as Body).type));
  overrideContext(
    node,
    (_name, original) =>
      (...args) =>
        isAllowed(args) ? original(...args) : undefined,
  );
}
