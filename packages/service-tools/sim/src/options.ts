import { availableParallelism } from "node:os";
import { inspect } from "node:util";
import type { FaultKind, SimulateOptions } from "./api.ts";
import { NoVerdictError } from "./errors.ts";

export const faultKinds: readonly FaultKind[] = ["reset", "delay", "partition", "pause", "crash"];

export type Settings = Required<Omit<SimulateOptions, "replay">> & Pick<SimulateOptions, "replay">;

const dayMs = 86_400_000;
const ranges = {
  seeds: [0, 1_000_000],
  maxFaults: [1, 1000],
  maxFaultDuration: [1, dayMs],
  budget: [1, dayMs],
  timeLimit: [1, 365 * dayMs],
  stallLimit: [100, dayMs],
  workers: [1, 256],
} as const;

export function assertKnownOptions(caller: string, options: unknown, known: readonly string[]): void {
  if (typeof options !== "object" || options === null) {
    throw new NoVerdictError(`the options of ${caller} must be an object, not ${inspect(options)}.`);
  }
  const unknown = Object.keys(options).find((key) => !known.includes(key));
  if (unknown === undefined) return;
  throw new NoVerdictError(`${caller} has no option "${unknown}". Its options are ${known.join(", ")}.`);
}

export function assertBooleans<Options>(options: Options, keys: readonly (keyof Options & string)[]): void {
  for (const key of keys) {
    if (options[key] === undefined || typeof options[key] === "boolean") continue;
    throw new NoVerdictError(`"${key}" must be true or false, not ${inspect(options[key])}.`);
  }
}

/** @param testTimeoutMs The test runner's timeout. The default budget leaves part of it for shrinking a failure. */
export function readSettings(options: SimulateOptions, testTimeoutMs = Infinity): Settings {
  const defaults: Settings = {
    faults: faultKinds.filter((kind) => kind !== "crash"),
    seeds: 100,
    maxFaults: 3,
    maxFaultDuration: 60_000,
    budget: Math.min(60_000, Math.ceil(testTimeoutMs * 0.6)),
    timeLimit: 900_000,
    stallLimit: 20_000,
    workers: Math.min(availableParallelism(), ranges.workers[1]),
    partial: false,
    skipRepeats: true,
    expectErrors: false,
    replay: undefined,
    quiet: false,
  };
  assertKnownOptions("simulate()", options, Object.keys(defaults));
  const given = Object.entries(options).filter(([, value]) => value !== undefined);
  const settings: Settings = { ...defaults, ...Object.fromEntries(given) };
  for (const [key, [min, max]] of Object.entries(ranges)) {
    const value = settings[key as keyof typeof ranges];
    if (Number.isInteger(value) && value >= min && value <= max) continue;
    throw new NoVerdictError(`"${key}" must be an integer from ${min} to ${max}, not ${inspect(value)}.`);
  }
  assertBooleans(settings, ["partial", "skipRepeats", "expectErrors"]);
  const { faults } = settings;
  if (!Array.isArray(faults) || faults.some((kind: FaultKind) => !faultKinds.includes(kind))) {
    throw new NoVerdictError(`"faults" must be an array with any of ${faultKinds.join(", ")}, not ${inspect(faults)}.`);
  }
  return settings;
}
