import { promiseHooks } from "node:v8";
import { DeterminismError, guarded, runSystem } from "@fieldbook/engine";
import type { System, SystemSettings } from "@fieldbook/engine";
import { loadSystem } from "./load-system.ts";
import { placeOf } from "./error-location.ts";

/**
 * Detects state that leaks between runs, by running one seed in both a used and a fresh module instance. Rerunning a
 * handler within a run can't detect a cache that is only filled once.
 *
 * @param onRun Called before each of the two runs, after loading.
 * @throws DeterminismError if the two runs differ.
 */
export async function refuseWhatOutlivesRuns(
  file: string,
  settings: SystemSettings,
  seed: number,
  onRun: (seed: number) => void = () => {},
): Promise<void> {
  const used = await loadSystem(file);
  const fresh = await loadSystem(file, { fresh: true });
  const [usedHash, freshHash] = [used, fresh].map((system) => {
    onRun(seed);
    return runWithoutPromises(system, settings, seed);
  });
  if (usedHash === freshHash) return;
  throw new DeterminismError(
    `run ${seed} gives a different result after other runs: state is leaking between runs, for example through a cache or a module variable. Keep it in the node's state, or in \`workload\` if clients need it.`,
  );
}

/**
 * Returns a run's trace hash and rejects runs that create promises. Async handlers are always rejected, but a handler
 * that calls an async function looks normal, and the code after its `await` runs too late.
 */
function runWithoutPromises(system: System, settings: SystemSettings, seed: number): string {
  // Node lazily loads the globals that the guard touches, which creates promises.
  guarded(() => undefined);
  let location: string | undefined;
  const stop = promiseHooks.onInit(() => (location ??= placeOf(new Error("a promise"))));
  try {
    const { run } = runSystem(system, { ...settings, seed });
    if (location === undefined) return run.traceHash;
  } finally {
    // Its type is just `Function`, so it needs a cast.
    (stop as () => void)();
  }
  throw new DeterminismError(
    `a handler calls an async function${location}: code after an await can't be replayed. Send with ctx.call and continue in \`replies\`.`,
  );
}
