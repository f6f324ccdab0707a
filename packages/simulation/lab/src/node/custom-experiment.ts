import { existsSync } from "node:fs";
import type { AnyExperiment } from "../experiment.ts";
import { importFile, LoadError } from "./import-file.ts";
import { placeOf } from "./error-location.ts";
import { withWatchdog } from "./watched-system.ts";

const isExperiment = (item: unknown): item is AnyExperiment =>
  typeof item === "object" && item !== null && "parameters" in item && "run" in item && "picture" in item;

/** Wraps an error in user code with its location. */
function withErrorLocation(path: string, error: unknown): unknown {
  if (!(error instanceof Error)) return error;
  const inner = error.cause instanceof Error ? error.cause : error;
  return new LoadError(`${path}: ${inner.message}${placeOf(inner)}`, { cause: error });
}

/**
 * Loads the experiment that a user file exports. A watchdog exits the process if a run hangs.
 *
 * @returns Undefined if the file doesn't exist or exports no experiment.
 * @throws LoadError if the file can't be imported.
 */
export async function loadCustomExperiment(path: string, timeout = 15_000): Promise<AnyExperiment | undefined> {
  if (!existsSync(path)) return undefined;
  const experiment = Object.values(await importFile(path)).find((item) => isExperiment(item));
  if (experiment === undefined) return undefined;
  const run = (...args: Parameters<AnyExperiment["run"]>): ReturnType<AnyExperiment["run"]> => {
    try {
      return experiment.run(...args);
    } catch (error) {
      throw withErrorLocation(path, error);
    }
  };
  return {
    ...experiment,
    run: await withWatchdog(run, `${path} never returns. Check for an infinite loop.`, timeout),
  };
}
