import { SimulationError } from "@fieldbook/engine";
import { faultFreeRuns, instrumentedEventLimit } from "./limits.ts";
import type { Task } from "./exercise.ts";
import { instrument } from "./instrument.ts";
import type { Hooks } from "./instrument.ts";
import { withCode } from "./with-code.ts";

/** Likely coding errors. They're only reported if the code fails. */
export interface Diagnostics {
  /** An error that JavaScript accepts silently. It's reported instead of any other result. */
  readonly misuse: Error | undefined;
  /** A field that's read but never written. */
  readonly missingField: Error | undefined;
}

/** Returns a hook that reports unknown message types, which would otherwise be dropped silently. */
export function createUnknownTypeHook(
  { exercise, system }: Task,
  report: (diagnostic: Error) => void,
): NonNullable<Hooks["onSend"]> {
  const knownTypes = new Set(exercise.responseTypes);
  system.with({
    node(base) {
      for (const type of Object.keys(base.on)) knownTypes.add(type);
      return base;
    },
  });
  return (_dest, captureLocation, type) => {
    if (type === undefined || knownTypes.has(type)) return;
    const diagnostic = captureLocation();
    diagnostic.message = `There's no message type "${type}". The types are ${[...knownTypes].join(", ")}`;
    report(diagnostic);
  };
}

export function findDiagnostics(task: Task, code: object): Diagnostics {
  const { exercise, system } = task;
  const missingFields = new Map<string, Error>();
  const createdFields = new Set<string>();
  let misuse: Error | undefined;
  const onMisuse = (diagnostic: Error): void => void (misuse ??= diagnostic);
  const hooks: Hooks = {
    onMisuse,
    onMissingField: (field, diagnostic) => missingFields.has(field) || missingFields.set(field, diagnostic),
    onCreate: (field) => createdFields.add(field),
    onSend: createUnknownTypeHook(task, onMisuse),
  };
  const instrumented = withCode(exercise, system, instrument(exercise, code, hooks));
  try {
    for (let seed = 1; seed <= faultFreeRuns; seed += 1) {
      const { run } = instrumented.run(instrumented.plan({ faults: "calm" }, seed), seed, {
        maxEvents: instrumentedEventLimit,
      });
      if (run.alarm?.error !== undefined) break;
    }
  } catch (error) {
    // The graded runs will fail the same way and report it.
    if (!(error instanceof SimulationError)) throw error;
  }
  return { misuse, missingField: [...missingFields].find(([field]) => !createdFields.has(field))?.[1] };
}
