import type { Exercise, Handlers } from "./exercise.ts";
import { explainCollectionAccess, explainFieldIteration, explainMisusedCall, explainNaN } from "./pitfalls.ts";

/** Creates an error whose stack points at the reader's code. This is slower than most handlers. */
type CaptureLocation = () => Error;

/** Hooks that observe the reader's code as it runs. */
export interface Hooks {
  /** Called when the code sends a message. `dest` is `undefined` for a broadcast. */
  onSend?(dest: string | undefined, captureLocation: CaptureLocation, type: string | undefined, body: unknown): void;
  /** Called when the code sets a timer. */
  onTimer?(timer: string, captureLocation: CaptureLocation): void;
  /** Called when the code mutates an argument. */
  onMutate?(captureLocation: CaptureLocation, path: string): void;
  /** Called when the code reads a field or method of an argument. */
  onRead?(captureLocation: CaptureLocation, path: string): void;
  /** Called when the code reads a missing field, which may be intentional. */
  onMissingField?(field: string, diagnostic: Error): void;
  /** Called when the code creates a field. */
  onCreate?(field: string): void;
  /** Called for an error that JavaScript accepts silently. */
  onMisuse?(diagnostic: Error): void;
}

const sendMethods: ReadonlySet<string | symbol> = new Set(["send", "broadcast", "reply", "call"]);

/** The methods that mutate a Map, Set, or array. */
const mutatingMethods: ReadonlySet<string> = new Set([
  "set",
  "delete",
  "add",
  "clear",
  "push",
  "pop",
  "shift",
  "splice",
]);

/** The label for a parameter, since the reader's name for it is unknown. */
const unnamedParameter = "This object";

/** Maps each proxy to its target. */
const targets = new WeakMap<object, object>();

/** Wraps a handler's argument in a proxy that reports reads, writes, and calls. */
export function instrumentObject(label: string, target: object, hooks: Hooks): object {
  const report = (message: string | undefined): void => {
    if (message !== undefined) hooks.onMisuse?.(new Error(message));
  };
  const proxy = new Proxy(target, {
    get(data, name) {
      const value: unknown = Reflect.get(data, name, data);
      if (typeof name !== "string") return typeof value === "function" ? (value.bind(data) as unknown) : value;
      hooks.onRead?.(() => new Error("read here"), `${label}.${name}`);
      // `JSON.stringify` checks every object for toJSON.
      if (name !== "toJSON" && !(name in data)) {
        const accessError = explainCollectionAccess(label, data, name);
        report(accessError);
        if (accessError === undefined && !Array.isArray(data)) {
          hooks.onMissingField?.(name, new Error(`${label} has no "${name}"; it has ${listFields(data).join(", ")}`));
        }
      }
      if (typeof value !== "function")
        return isWrappable(data, name)
          ? instrumentNested(label.includes(" ") ? name : `${label}.${name}`, value, hooks)
          : value;
      return (...args: unknown[]): unknown => {
        const unwrapped = args.map((item) => unwrap(item));
        const body = unwrapped[1] ?? unwrapped[0];
        if (sendMethods.has(name))
          hooks.onSend?.(getDestination(unwrapped[0]), () => new Error("sent here"), getBodyType(body), body);
        if (name === "timer") hooks.onTimer?.(String(unwrapped[0]), () => new Error("set here"));
        if (mutatingMethods.has(name)) hooks.onMutate?.(() => new Error("changed here"), label);
        report(explainMisusedCall(data, name, unwrapped));
        return Reflect.apply(value, data, unwrapped);
      };
    },
    set(data, name, value) {
      if (typeof name === "string" && !(name in data)) {
        report(explainCollectionAccess(label, data, name));
        hooks.onCreate?.(name);
      }
      hooks.onMutate?.(() => new Error("changed here"), `${label}.${String(name)}`);
      report(explainNaN(`${label}.${String(name)}`, value));
      return Reflect.set(data, name, unwrap(value), data);
    },
    has(data, name) {
      if (typeof name === "string" && !(name in data)) report(explainCollectionAccess(label, data, name));
      return Reflect.has(data, name);
    },
    ownKeys(data) {
      report(explainFieldIteration(label, data));
      return Reflect.ownKeys(data);
    },
  });
  targets.set(proxy, target);
  return proxy;
}

/** A proxy must return a frozen property's exact value. */
function isWrappable(data: object, name: string): boolean {
  const field = Object.getOwnPropertyDescriptor(data, name);
  return field === undefined || field.configurable === true || field.writable === true;
}

/** Instruments a nested value. Readers can add their own fields here, so a missing one isn't reported. */
const instrumentNested = (label: string, value: unknown, { onMisuse, onMutate, onRead }: Hooks): unknown =>
  onMisuse !== undefined && typeof value === "object" && value !== null
    ? instrumentObject(label, value, { onMisuse, ...(onMutate && { onMutate }), ...(onRead && { onRead }) })
    : value;

/** Removes all proxies from a value before the protocol stores it. */
function unwrap(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  const target = targets.get(value);
  if (target !== undefined) return target;
  if (value instanceof Map) for (const [key, item] of value) value.set(key, unwrap(item));
  else if (Object.isFrozen(value)) return value;
  else if (Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype) {
    for (const [name, item] of Object.entries(value)) {
      const unwrapped = unwrap(item);
      if (unwrapped !== item) Reflect.set(value, name, unwrapped);
    }
  }
  return value;
}

/** Returns the destination, which is either a node's name or a request's sender. */
function getDestination(arg: unknown): string | undefined {
  if (typeof arg === "string") return arg;
  return typeof arg === "object" && arg !== null && "src" in arg ? String(arg.src) : undefined;
}

const getBodyType = (body: unknown): string | undefined =>
  typeof body === "object" && body !== null && "type" in body ? String(body.type) : undefined;

/** Lists an object's fields, including a context's methods. */
function listFields(data: object): readonly string[] {
  const prototype = Object.getPrototypeOf(data) as object | null;
  const inherited = prototype === Object.prototype || prototype === null ? [] : Object.getOwnPropertyNames(prototype);
  return [...Object.keys(data), ...inherited].filter((name) => name !== "constructor");
}

function instrumentArgument(argument: unknown, hooks: Hooks): unknown {
  if (typeof argument !== "object" || argument === null) return argument;
  if (Array.isArray(argument)) return instrumentNested(unnamedParameter, argument, hooks);
  if ("body" in argument)
    return { ...argument, body: instrumentObject("message.body", argument.body as object, hooks) };
  return instrumentObject(
    "reply" in argument ? "ctx" : "config" in argument ? "state" : unnamedParameter,
    argument,
    hooks,
  );
}

/** Instruments the reader's handlers without changing their behavior. */
export const instrument = ({ handlers }: Exercise, code: object, hooks: Hooks): Handlers =>
  Object.fromEntries(
    handlers.map((name) => [
      name,
      (...args: unknown[]) => unwrap((code as Handlers)[name]!(...args.map((item) => instrumentArgument(item, hooks)))),
    ]),
  );
