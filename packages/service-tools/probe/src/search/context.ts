import type { Context } from "../replay/explain.ts";
import type { SearchPlan, Step } from "../types.ts";
import { changeValue } from "./changed-copies.ts";

/** Collects the facts that a finding needs about the request that's being probed. */
export function createContext(
  { steps }: Pick<SearchPlan, "steps">,
  earlier: readonly Step[],
  backgroundCalls: ReadonlySet<string>,
): Context {
  const given = [...new Map(steps.flatMap(({ secrets = [] }) => secrets))];
  // A changed copy of a request would give away all but one character of a secret.
  const changed = given
    .filter(([, value]) => value.length >= 4)
    .map(([placeholder, value]) => [placeholder.replace("}}", "_OTHER}}"), changeValue(value)] as const);
  return {
    steps,
    earlier,
    secrets: [...given, ...changed],
    backgroundCalls,
  };
}
