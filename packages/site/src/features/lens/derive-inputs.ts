import { sharedInputs } from "@fieldbook/content/browser";
import { evaluate } from "@fieldbook/content/calculators";
import type { Calculator, Values } from "@fieldbook/content/calculators";
import { readInputs } from "../decision/calculate.ts";
import type { Entries } from "../decision/entry-keys.ts";

/** Returns the calculator's inputs that follow from the numbers the reader entered for decisions. */
export function deriveInputs({ numbers }: Pick<Calculator, "numbers">, entries: Entries): Values {
  const inputs: Record<string, number> = {};
  const withoutExamples = sharedInputs.map((input) => ({ ...input, value: undefined }));
  const { values } = readInputs({ id: "", inputs: withoutExamples }, entries);
  for (const { name, from, min, max } of numbers) {
    if (from === undefined) continue;
    const value = evaluate(from, values);
    if (value >= min && value <= max) inputs[name] = value;
  }
  return inputs;
}
