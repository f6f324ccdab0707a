import { types } from "node:util";

/** The test failed, and failed again when it was rerun. */
export class SimulationFailure extends Error {
  override readonly name = "SimulationFailure";
  /** The value for the `replay` option. */
  readonly replay: string;

  constructor(message: string, replay: string, cause: unknown) {
    super(message, { cause });
    this.replay = replay;
  }
}

/** The simulator can't tell whether the test passes. */
export class NoVerdictError extends Error {
  override readonly name = "NoVerdictError";

  constructor(reason: string, cause?: unknown) {
    super(`No verdict: ${reason}`, cause === undefined ? {} : { cause });
  }
}

/** Also recognizes errors from Jest's sandbox, which has its own `Error` class. */
// oxlint-disable-next-line typescript/no-deprecated -- Node 20 and 22 have no Error.isError
const isError = (value: unknown): value is Error => value instanceof Error || types.isNativeError(value);

export function messageOf(error: unknown): string {
  if (!isError(error)) return String(error);
  return isError(error.cause) ? `${error.message} (${error.cause.message})` : error.message;
}

/** Wraps an unexpected error from the simulator's own code. */
export function asNoVerdict(error: unknown): NoVerdictError {
  if (error instanceof NoVerdictError) return error;
  const advice = "This is a bug in Fieldbook, not in your code. Please report it with the stack trace.";
  return new NoVerdictError(`the simulator failed: ${messageOf(error)}\n${advice}`, error);
}

const findTopFile = ({ stack }: Error): string => /^ +at (?:.*\()?(.+):\d+:\d+\)?$/m.exec(String(stack))?.[1] ?? "";

/** Whether an error is a programming error in the simulator, or in Node's use of a simulated handle. */
export function isSimulatorBug(error: unknown): boolean {
  if (!(error instanceof TypeError || error instanceof ReferenceError) || "code" in error) return false;
  const file = findTopFile(error);
  if (file.startsWith("node:")) return /handle\]?\.\w+ is not a function/i.test(error.message);
  // Read from a stack trace, because source maps and test runners rewrite paths.
  const ownDirectory = findTopFile(new Error("probe")).replace(/[^/\\]*$/, "");
  return ownDirectory !== "" && file.startsWith(ownDirectory) && !/\.(test|fixture)\.ts$/.test(file);
}
