import { UserError } from "@fieldbook/kernel";

/** Thrown when node code uses a source of nondeterminism. The message names the `ctx` replacement. */
export class DeterminismError extends UserError {
  override readonly name = "DeterminismError";
  /** The forbidden global that was used, such as "Math.random". */
  api: string | undefined;
}

/** Forbidden globals and their deterministic replacements. */
const forbidden: Readonly<Record<string, string>> = {
  "Math.random": "ctx.random(bound, label), or `draws` in a workload",
  Date: "ctx.now()",
  "performance.now": "ctx.monotonic()",
  "process.hrtime": "ctx.monotonic()",
  "process.uptime": "ctx.monotonic()",
  "process.memoryUsage": "nothing, because memory usage isn't deterministic",
  "process.cpuUsage": "nothing, because CPU time isn't deterministic",
  "process.pid": "ctx.self",
  setTimeout: "ctx.timer(name, delay)",
  setInterval: "ctx.timer(name, delay), and restart it in its handler",
  setImmediate: "ctx.timer(name, 0)",
  queueMicrotask: "ctx.timer(name, 0)",
  requestAnimationFrame: "ctx.timer(name, delay)",
  Promise: "ctx.call(dest, body, continuation, data) and a handler in `replies`",
  crypto: "ctx.random(bound, label) and ctx.checksum(data)",
  fetch: "ctx.send(dest, body) or ctx.call(dest, body, continuation, data)",
  XMLHttpRequest: "ctx.send(dest, body) or ctx.call(dest, body, continuation, data)",
  WebSocket: "ctx.send(dest, body)",
  WeakRef: "a Map in the state",
  FinalizationRegistry: "nothing, because garbage collection isn't deterministic",
  Intl: "< and > to compare strings",
};

/** Each forbidden global and the replacement to suggest in an error or lint rule. */
export const replacements: readonly (readonly [name: string, replacement: string])[] = Object.entries(forbidden);

interface GuardedGlobal {
  readonly owner: object;
  readonly key: string;
  readonly trap: unknown;
}

function throwBlocked(name: string, replacement: string): never {
  const error = new DeterminismError(`it used ${name}, which isn't deterministic. Replace it with ${replacement}`);
  error.api = name;
  throw error;
}

/** Creates a stub that throws when it's called, constructed, or read. */
function createTrap(name: string, replacement: string): unknown {
  const stop = (): never => throwBlocked(name, replacement);
  return new Proxy(function trap() {}, { apply: stop, construct: stop, get: stop, has: stop });
}

let globals: readonly GuardedGlobal[] | undefined;

function findGlobals(): readonly GuardedGlobal[] {
  return Object.entries(forbidden).flatMap(([name, replacement]) => {
    const path = name.split(".");
    const key = path.pop()!;
    // oxlint-disable-next-line no-restricted-globals -- the guard replaces these globals
    let owner: unknown = globalThis;
    for (const part of path) owner = (owner as Record<string, unknown> | undefined)?.[part];
    if (typeof owner !== "object" || owner === null || !(key in owner)) return [];
    const descriptor = Object.getOwnPropertyDescriptor(owner, key);
    if (descriptor?.configurable === false) return [];
    return [{ owner, key, trap: createTrap(name, replacement) }];
  });
}

/**
 * Runs `body` with the wall clock, randomness, timers, and network replaced by stubs that throw `DeterminismError`.
 * `body` is synchronous, so no other code sees the stubs before the globals are restored.
 */
export function guarded<Result>(body: () => Result): Result {
  globals ??= findGlobals();
  const saved: (readonly [GuardedGlobal, PropertyDescriptor | undefined])[] = [];
  try {
    for (const target of globals) {
      saved.push([target, Object.getOwnPropertyDescriptor(target.owner, target.key)]);
      Object.defineProperty(target.owner, target.key, { value: target.trap, configurable: true, writable: true });
    }
    return body();
  } finally {
    for (const [{ owner, key }, descriptor] of saved) {
      if (descriptor === undefined) delete (owner as Record<string, unknown>)[key];
      else Object.defineProperty(owner, key, descriptor);
    }
  }
}
