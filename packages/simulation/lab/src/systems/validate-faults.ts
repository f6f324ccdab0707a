import { faultFormProblem, faultKinds } from "@fieldbook/engine";
import type { Fault } from "@fieldbook/engine";
import { suggest } from "@fieldbook/load";

const kinds: readonly string[] = Object.values(faultKinds).flat();

/** Validates a user-written fault list, independently of any system. Returns an error message, or undefined. */
export function faultsProblem(faults: readonly unknown[]): string | undefined {
  for (const [index, fault] of faults.entries()) {
    const kind = String((fault as Partial<Fault> | null)?.kind);
    const problem = kinds.includes(kind)
      ? faultFormProblem(fault as Fault)
      : `unknown fault kind. ${suggest(kind, kinds)}`;
    if (problem !== undefined) return `Fault ${index} (${kind}): ${problem}`;
  }
  return undefined;
}
