import type { SystemRun } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";
import { capitalize } from "@fieldbook/kernel/internal";
import type { CallContext, Clue } from "./clues.ts";
import type { Handlers, Task } from "./exercise.ts";
import type { MessageBody } from "./exercise-context.ts";
import { expandNames } from "./headlines.ts";
import { instrument } from "./instrument.ts";
import { withCode } from "./with-code.ts";
import { blameEffect } from "./blame.ts";
import type { Access } from "./blame.ts";
import type { Landmark } from "./verdict.ts";

/** The explanation of a failing run. */
export interface Cause {
  readonly message: string;
  /** The clue's kind, or `undefined` if there was no clue and `message` only describes the last handler call. */
  readonly kind: Clue["kind"] | undefined;
  readonly time: Microseconds;
  /** An error whose stack points at the line to blame. */
  readonly location: Error | undefined;
  readonly landmarks: readonly Landmark[];
}

interface PendingCall {
  readonly handler: string;
  readonly before: readonly unknown[];
  after: readonly unknown[];
  result: unknown;
  readonly sent: MessageBody[];
  readonly timers: string[];
  readonly changes: string[];
}

/** Copies plain data. Anything else, such as the context, is passed through. */
function snapshot(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => snapshot(item));
  if (value instanceof Map) return new Map([...value].map(([key, item]) => [key, snapshot(item)]));
  if (value instanceof Set) return new Set(value);
  if (Object.getPrototypeOf(value) !== Object.prototype || "reply" in value) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, snapshot(item)]));
}

/** Wraps the reader's handlers so that each call is appended to `calls`. */
function recordCalls({ exercise }: Task, code: object, calls: PendingCall[]): Handlers {
  const handlers = instrument(exercise, code, {
    // Changes to nested data are only reported if `onMisuse` is set.
    onMisuse() {},
    onMutate: (_captureLocation, path) => void calls.at(-1)!.changes.push(path),
    onTimer: (timer) => void calls.at(-1)!.timers.push(timer),
    onSend(_dest, _captureLocation, _type, body) {
      calls.at(-1)!.sent.push(snapshot(Object(body)) as MessageBody);
    },
  });
  return Object.fromEntries(
    Object.entries(handlers).map(([handler, run]) => [
      handler,
      (...args) => {
        const before = snapshot(args) as unknown[];
        const call: PendingCall = {
          handler,
          before,
          after: before,
          result: undefined,
          sent: [],
          timers: [],
          changes: [],
        };
        calls.push(call);
        call.result = run(...args);
        call.after = snapshot(args) as unknown[];
        return call.result as void;
      },
    ]),
  );
}

/** Wraps the reader's handlers to record one call's accesses. Capturing a stack for every call would be too slow. */
function recordAccesses({ exercise }: Task, code: object, callIndex: number, accesses: Access[]): Handlers {
  const record =
    (kind: Access["kind"]) =>
    (captureLocation: () => Error, path: string): void =>
      void accesses.push({ kind, path: path.split("."), location: captureLocation() });
  const instrumented = instrument(exercise, code, {
    onMisuse() {},
    onRead: record("read"),
    onMutate: record("change"),
    onSend: (_dest, captureLocation) => record("send")(captureLocation, ""),
  });
  let index = -1;
  return Object.fromEntries(
    exercise.handlers.map((name) => [
      name,
      (...args) => {
        index += 1;
        return (index === callIndex ? instrumented : (code as Handlers))[name]!(...args);
      },
    ]),
  );
}

const toProse = (text: string): string => expandNames(text).replaceAll(/(?<=^|\. )(?:server|client)/g, capitalize);

function describeLastCall({ handler, server, sent }: CallContext & { readonly handler: string }): string {
  const types = [...new Set(sent.map(({ type }) => `"${type}"`))].join(" and ");
  return `The last call to your code before the failure was "${handler}" on ${server}, which sent ${types || "nothing"}.`;
}

/**
 * Replays a failing run and returns the decision by the reader's code that best explains it.
 *
 * @param prefer The kind of clue that fits the failure. The other kind is the fallback.
 */
export function findCause(
  task: Task,
  code: object,
  { plan, seed, run: { faults, alarm } }: SystemRun,
  { prefer, maxEvents }: { readonly prefer: Clue["kind"]; readonly maxEvents: number },
): Cause {
  const inspect = task.exercise.diagnose() as (call: CallContext) => Clue | undefined;
  const pending: PendingCall[] = [];
  const indexes = new WeakMap<CallContext, number>();
  let callCount = 0;
  const causes: Partial<Record<Clue["kind"] | "weak", Clue & { readonly call: CallContext }>> = {};
  let lastCall: (CallContext & PendingCall) | undefined;
  // Some handlers aren't given a context, so the server is only known once the event is over.
  const flush = (server: string, time: Microseconds): void => {
    const hasCrashedSince = (since: Microseconds): boolean =>
      faults.some((fault) => fault.kind === "crash" && fault.node === server && fault.at >= since && fault.at <= time);
    for (const call of pending.splice(0)) {
      lastCall = { ...call, server, time, serverCount: plan.nodes, crashedSince: hasCrashedSince };
      indexes.set(lastCall, callCount);
      callCount += 1;
      const clue = inspect(lastCall);
      if (clue === undefined) continue;
      const { kind } = clue;
      // An invariant stops the run as soon as it's violated, so the latest unsafe decision is the likeliest cause.
      const rank = clue.isWeak === true ? "weak" : kind;
      if (causes[rank] !== undefined && (kind !== "safety" || alarm === undefined)) continue;
      causes[rank] = { ...clue, call: lastCall };
    }
  };
  const { run } = withCode(task.exercise, task.system, recordCalls(task, code, pending)).run(plan, seed, {
    maxEvents,
    observe: ({ name }, _nodes, time) => flush(name, time),
  });
  // The event that ends a run isn't observed.
  if (run.alarm !== undefined) flush(run.endpoints[run.alarm.node]!, run.endedAt);
  const best = causes[prefer] ?? causes.safety ?? causes.weak ?? causes.liveness;
  if (best === undefined) {
    const message =
      lastCall === undefined ? "Your code wasn't called before the failure." : expandNames(describeLastCall(lastCall));
    return { kind: undefined, message, time: 0, location: undefined, landmarks: [] };
  }
  const { kind, message, call, culprit = call, blame, origin } = best;
  const accesses: Access[] = [];
  withCode(task.exercise, task.system, recordAccesses(task, code, indexes.get(culprit)!, accesses)).run(plan, seed, {
    maxEvents,
  });
  const steps = [...(origin ? [origin] : []), { call, title: "Where it goes wrong", message }];
  return {
    kind,
    message: toProse(message),
    time: call.time,
    location: (blame?.(accesses) ?? blameEffect(accesses))?.location,
    landmarks: steps.map((step) => ({
      at: Math.round(step.call.time / 100) / 10,
      title: step.title,
      description: toProse(step.message),
    })),
  };
}
