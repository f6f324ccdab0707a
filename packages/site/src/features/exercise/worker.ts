/**
 * The second half of the script that grades the reader's code. The first half is that code, wrapped in `userCode` so
 * that its line numbers are preserved. It runs in an isolated worker.
 */
import type { Verdict } from "@fieldbook/exercises/course";
import { exercise as text, judge } from "virtual:exercise";

export type WorkerResponse =
  /** A heartbeat. The page terminates a worker that stops sending them. */
  | { readonly kind: "alive" }
  | { readonly kind: "progress"; readonly done: number; readonly of: number }
  | { readonly kind: "verdict"; readonly verdict: Verdict }
  /** The browser's message for an uncaught error. Firefox gives no message or line for a syntax error. */
  | { readonly kind: "thrown"; readonly message: string | undefined; readonly line: number | undefined };

export interface WorkerRequest {
  /** The number of lines in the reader's code. */
  readonly lines: number;
  /** The names that the reader's code imports. */
  readonly names: readonly string[];
}

type UserCode = (helpers: Readonly<Record<string, unknown>>) => void;

/** A loop with this many iterations in one handler call is assumed to be infinite. */
const maxIterations = 1_000_000;
let iterations = 0;

/** The heartbeat interval, in ms. */
const heartbeatInterval = 300;
// Keep a reference, because the engine blocks clock access while the reader's code runs.
const clock = performance.now.bind(performance);
let reportedAt = -Infinity;

function sendThrottled(response: WorkerResponse): void {
  const now = clock();
  if (now - reportedAt < heartbeatInterval) return;
  reportedAt = now;
  respond(response);
}

/** The progress timeout, in ms. Even correct code takes a few seconds to send its first progress report. */
const progressTimeout = 60_000;
let progressAt = 0;

function sendHeartbeat(): void {
  if (clock() - progressAt > progressTimeout) {
    throw new Error(
      "The runs are taking too long. Something that your code stores or sends may be growing with each message",
    );
  }
  sendThrottled({ kind: "alive" });
}

function sendProgress(done: number, total: number): void {
  progressAt = clock();
  sendThrottled({ kind: "progress", done, of: total });
}

function countIteration(): void {
  iterations += 1;
  if (iterations > maxIterations) throw new Error("This loop never ends");
}

const respond = (response: WorkerResponse): void => postMessage(response);

function createLineFinder(lines: number): (error: Error) => number | undefined {
  return ({ stack = "" }) => {
    const lineNumbers = [...stack.matchAll(/exercise\.ts:(\d+)/g)].map(([, line]) => Number(line));
    return lineNumbers.find((line) => line <= lines);
  };
}

/** Evaluates the reader's code with fresh variables and returns what it passes to `exercise`. */
function evaluate(helpers: Readonly<Record<string, unknown>>): object | undefined {
  let handlers: object | undefined;
  const exercise = (_id: string, code: object): void => {
    handlers = Object.fromEntries(
      Object.entries(code as Record<string, unknown>).map(([name, handler]) => [
        name,
        typeof handler !== "function"
          ? handler
          : (...args: unknown[]): unknown => {
              iterations = 0;
              sendThrottled({ kind: "alive" });
              return Reflect.apply(handler, code, args);
            },
      ]),
    );
  };
  const { userCode } = globalThis as unknown as { readonly userCode: UserCode };
  iterations = 0;
  userCode({ ...helpers, exercise, fieldbookRound: countIteration });
  return handlers;
}

function grade({ lines, names }: WorkerRequest): Verdict {
  progressAt = clock();
  sendThrottled({ kind: "alive" });
  const { helpers, id } = text;
  const findLine = createLineFinder(lines);
  const available = { exercise: undefined, ...helpers };
  const unknown = names.find((name) => !Object.hasOwn(available, name));
  if (unknown !== undefined) {
    const message = `"fieldbook/exercises" doesn't export "${unknown}" for this exercise. Available: ${Object.keys(available).join(", ")}`;
    return { kind: "error", message };
  }
  try {
    const handlers = evaluate(helpers);
    if (handlers === undefined) return { kind: "error", message: `The call exercise("${id}", { … }) is missing` };
    const freshInstance = evaluate(helpers);
    return judge(handlers, {
      freshInstance,
      lineOf: findLine,
      heartbeat: sendHeartbeat,
      progress: sendProgress,
    });
  } catch (error) {
    let inner = error;
    while (inner instanceof Error && inner.cause instanceof Error) inner = inner.cause;
    const line = inner instanceof Error ? findLine(inner) : undefined;
    const message = inner instanceof Error ? inner.message : String(inner);
    return { kind: "error", message, line };
  }
}

addEventListener("message", ({ data }: MessageEvent<WorkerRequest>) =>
  respond({ kind: "verdict", verdict: grade(data) }),
);
