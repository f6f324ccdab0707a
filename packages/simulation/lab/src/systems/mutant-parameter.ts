import type { System } from "@fieldbook/engine";
import type { ChoiceParameter } from "../parameters.ts";

/** Creates a parameter that selects one of a system's mutants, or none. */
export const createMutantParameter = (mutants: System["mutants"]): ChoiceParameter => ({
  kind: "choice",
  label: "injected bug",
  options: [
    { value: "none", label: "none" },
    ...mutants.map(({ id, description }) => ({ value: id, label: description })),
  ],
  default: "none",
  help: "A known bug to inject into the protocol.",
});

/** Returns the mutant ID for a parameter value. */
export const parseMutant = (mutant: unknown): string | undefined => (mutant === "none" ? undefined : String(mutant));
