import { collectNames, evaluate } from "@fieldbook/content/calculators";
import type { Calculator, Values } from "@fieldbook/content/calculators";
import { parseNumber } from "../decision/calculate.ts";
import type { Entries } from "../decision/entry-keys.ts";

/** Returns the calculator's inputs that follow from the numbers the reader entered for decisions. */
export function deriveInputs({ numbers }: Pick<Calculator, "numbers">, entries: Entries): Values {
  const inputs: Record<string, number> = {};
  for (const { name, from, min, max } of numbers) {
    if (from === undefined) continue;
    const shared = [...collectNames(from)].map((key) => [key, parseNumber(entries[key] ?? "")] as const);
    const value = evaluate(from, Object.fromEntries(shared));
    if (value >= min && value <= max) inputs[name] = value;
  }
  return inputs;
}
