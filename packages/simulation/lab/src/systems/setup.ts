import type { Value } from "@fieldbook/check";
import { nodesProblem } from "@fieldbook/engine";
import type { Fault, System } from "@fieldbook/engine";
import type { Distribution, Microseconds } from "@fieldbook/kernel";
import { findRenamedField } from "@fieldbook/kernel/internal";
import { suggest } from "@fieldbook/load";
import { faultsProblem } from "./validate-faults.ts";
import type { SteadyCalls } from "./steady-calls.ts";

/** The setup for one scenario run. Times are in µs, such as `seconds(30)`. */
export interface Setup {
  readonly nodes: number;
  readonly clients: number;
  readonly calls: SteadyCalls;
  /** The run's duration. */
  readonly duration: Microseconds;
  /** The warm-up period, which metrics ignore so that a leader can be elected. Default: 0. */
  readonly measuredFrom?: Microseconds;
  /** Config overrides, in the config's own units. */
  readonly config?: Readonly<Record<string, Value>>;
  /** Message latency. Default: minimum 1 ms, mean 5 ms. */
  readonly latency?: Distribution;
  /** Faults can target "leader" (when the fault starts), "others", or a follower such as "follower-1". */
  readonly faults?: readonly Fault[];
  /** Nodes that never start. */
  readonly absent?: readonly string[];
}

/** Lists a type's fields and whether each is required, so that a missing one is a compile error. */
type Fields<Shape> = {
  readonly [Name in keyof Shape]-?: undefined extends Shape[Name] ? "optional" : "required";
};

const setupFields: Fields<Setup> = {
  nodes: "required",
  clients: "required",
  calls: "required",
  duration: "required",
  measuredFrom: "optional",
  config: "optional",
  latency: "optional",
  faults: "optional",
  absent: "optional",
};
const callsFields: Fields<SteadyCalls> = {
  pause: "required",
  timeout: "required",
  asks: "optional",
  retry: "optional",
  writes: "optional",
  keys: "optional",
};

/**
 * Validates the result of `setup`, which may not be type-checked. A misspelled field would otherwise be ignored.
 * Returns an error message, or undefined.
 */
export function findSetupProblem(setup: Setup, system: Pick<System, "id" | "nodes">): string | undefined {
  const oldName = findRenamedField(setup, { lasts: "duration" });
  if (oldName !== undefined) return `\`setup\` ${oldName}.`;
  const problem = validateFields("setup", setup, setupFields) ?? validateFields("calls", setup.calls, callsFields);
  if (problem !== undefined) return problem;
  const { min, fewest = min } = system.nodes;
  const nodesError = nodesProblem({ ...system.nodes, min: fewest }, setup.nodes);
  if (nodesError !== undefined) return `${nodesError} These are the limits of "${system.id}".`;
  return validateNames(setup) ?? faultsProblem(setup.faults ?? []);
}

/** Reports unknown nodes in `absent` or `asks`. */
function validateNames({ nodes, absent = [], calls: { asks: target = "any" } }: Setup): string | undefined {
  const names = Array.from({ length: nodes }, (_, index) => `n${index + 1}`);
  const unexpected = absent.find((name) => !names.includes(name));
  if (unexpected !== undefined) return `\`absent\` names "${unexpected}". ${suggest(unexpected, names)}`;
  const validTargets = typeof target === "string" ? ["any", "own", "leader"] : names;
  const unknown = [target].flat().find((name) => !validTargets.includes(name));
  return unknown === undefined ? undefined : `\`asks\` names "${unknown}". ${suggest(unknown, validTargets)}`;
}

function validateFields(
  path: string,
  part: object = {},
  fields: Readonly<Record<string, "optional" | "required">>,
): string | undefined {
  const unexpected = Object.keys(part).find((name) => !(name in fields));
  if (unexpected !== undefined)
    return `\`${path}\` has no field "${unexpected}". ${suggest(unexpected, Object.keys(fields))}`;
  const missing = Object.keys(fields).find((name) => fields[name] === "required" && !(name in part));
  return missing === undefined ? undefined : `\`${path}\` needs the field "${missing}".`;
}
