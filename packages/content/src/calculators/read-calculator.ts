import { findLines, suggestNames, textSchema } from "@fieldbook/input";
import type { KeyPath } from "@fieldbook/input";
import type { Code } from "mdast";
import * as v from "valibot";
import { ContentError } from "../content-error.ts";
import type { SourceLocation } from "../content-error.ts";
import { sharedInputs } from "../leaders/model.ts";
import { isLinted } from "../parse/book-lint.ts";
import { readYaml } from "../yaml-data.ts";
import { evaluate, collectNames } from "./formula.ts";
import type { Formula } from "./formula.ts";
import { namePattern, calculate } from "./calculator.ts";
import type { Calculator } from "./calculator.ts";
import { formulaSchema, readFormula } from "./read-formula.ts";

export const nameSchema = v.pipe(
  v.string(),
  v.regex(/^[A-Za-z][A-Za-z0-9]*$/, "a name must be one word made of letters and digits"),
);

const barSchema = v.record(textSchema, formulaSchema);

const calculatorSchema = v.strictObject({
  numbers: v.pipe(
    v.record(
      nameSchema,
      v.strictObject({
        ask: textSchema,
        unit: v.optional(textSchema),
        value: v.number(),
        min: v.number(),
        max: v.number(),
        from: v.optional(formulaSchema),
      }),
    ),
    v.check(
      (numbers) => Object.keys(numbers).length > 0 && Object.keys(numbers).length <= 4,
      "expected one to four numbers",
    ),
  ),
  let: v.optional(v.record(nameSchema, formulaSchema), {}),
  answers: v.pipe(
    v.array(v.strictObject({ if: v.optional(formulaSchema), say: textSchema }), "expected a list of answers"),
    v.nonEmpty("expected at least one answer"),
  ),
  bar: v.optional(
    v.strictObject({
      parts: barSchema,
      limit: v.pipe(
        barSchema,
        v.check((limit) => Object.keys(limit).length === 1, "a bar needs exactly one limit"),
      ),
    }),
  ),
});

/**
 * Parses the calculator in a manager box and tests it across its input ranges.
 *
 * @param location The code block's location.
 * @throws ContentError at the invalid line
 */
export function readCalculator(code: Code, location: SourceLocation): Calculator {
  const firstLine = location.line + 1;
  const data = readYaml(code.value, calculatorSchema, { path: location.path, firstLine });
  const lines = findLines(code.value);
  const locate = (keys: KeyPath): SourceLocation => ({ path: location.path, line: firstLine + lines.of(keys) - 1 });
  const fail = (keys: KeyPath, problem: string, hint: string): never => {
    throw new ContentError(locate(keys), problem, hint);
  };

  const defined = new Set(Object.keys(data.numbers));
  const assertKnown = (name: string, keys: KeyPath): void => {
    if (!defined.has(name)) fail(keys, `The calculator doesn't define "${name}".`, suggestNames(name, defined));
  };
  const read = (source: string | number, keys: KeyPath): Formula => {
    const formula = readFormula(source, locate(keys), "100 * (a - b) / b");
    for (const name of collectNames(formula)) assertKnown(name, keys);
    return formula;
  };

  for (const [name, { value, min, max }] of Object.entries(data.numbers)) {
    if (min <= value && value <= max && min < max) continue;
    fail(["numbers", name], `The value of "${name}" isn't between min and max.`, "Fix the value, min, or max.");
  }
  const derived = Object.entries(data.let).map(([name, source]) => {
    const keys = ["let", name];
    if (defined.has(name)) fail(keys, `The name "${name}" is taken.`, "Choose another.");
    const formula = read(source, keys);
    defined.add(name);
    return { name, is: formula };
  });
  const answers = data.answers.map(({ if: condition, say }, index) => {
    const keys = ["answers", index];
    const isLast = index === data.answers.length - 1;
    if (isLast !== (condition === undefined)) {
      fail(keys, "The last answer must be the only one without a condition.", "Give every other answer an `if`.");
    }
    for (const match of say.matchAll(namePattern)) assertKnown(match[1] ?? "", [...keys, "say"]);
    const digits = /\d+/.exec(say.replaceAll(namePattern, ""))?.[0];
    if (digits !== undefined && isLinted(code)) {
      fail(
        [...keys, "say"],
        `The answer contains the literal number "${digits}".`,
        "Use a placeholder such as {load}.",
      );
    }
    return condition === undefined ? { say } : { if: read(condition, [...keys, "if"]), say };
  });
  const readBar = (part: "parts" | "limit") =>
    Object.entries(data.bar?.[part] ?? {}).map(([label, formula]) => ({
      label,
      is: read(formula, ["bar", part, label]),
    }));
  const [limit] = readBar("limit");
  const calculator: Calculator = {
    numbers: Object.entries(data.numbers).map(([name, { from, ...number }]) => ({
      name,
      ...number,
      from: readSharedFormula(from, locate(["numbers", name])),
    })),
    let: derived,
    answers,
    bar: limit && { parts: readBar("parts"), limit },
  };
  assertEvaluates(calculator, fail);
  return calculator;
}

/** Parses a formula over the numbers that decisions share. */
function readSharedFormula(source: string | number | undefined, location: SourceLocation): Formula | undefined {
  if (source === undefined) return undefined;
  const formula = readFormula(source, location, "servers * busy / 100");
  const shared = sharedInputs.map(({ name }) => name);
  const unknown = [...collectNames(formula)].find((name) => !shared.includes(name));
  if (unknown === undefined) return formula;
  throw new ContentError(location, `Decisions don't share a number named "${unknown}".`, suggestNames(unknown, shared));
}

/** The number of values tested per input, including the minimum and maximum. */
const steps = 7;

/** Checks that every answer is reachable, and that the answers and the bar always show valid numbers. */
function assertEvaluates(calculator: Calculator, fail: (keys: KeyPath, problem: string, hint: string) => never): void {
  const reached = new Set<number>();
  // The last test case uses the page's initial example values.
  const testCases = steps ** calculator.numbers.length;
  for (let testCase = 0; testCase <= testCases; testCase += 1) {
    const inputs = calculator.numbers.map(({ name, min, max, value }, index): [string, number] => {
      if (testCase === testCases) return [name, value];
      const step = Math.floor(testCase / steps ** index) % steps;
      return [name, min + ((max - min) * step) / (steps - 1)];
    });
    const values = calculate(calculator, Object.fromEntries(inputs));
    const index = calculator.answers.findIndex(
      ({ if: condition }) => condition === undefined || evaluate(condition, values) !== 0,
    );
    reached.add(index);
    const placeholders = [...(calculator.answers[index]?.say ?? "").matchAll(namePattern)].map(
      (match) => match[1] ?? "",
    );
    const broken = placeholders.find((name) => !Number.isFinite(values[name]));
    const bars = calculator.bar === undefined ? [] : [...calculator.bar.parts, calculator.bar.limit];
    const bar = bars.find(
      ({ is: formula }) => !(evaluate(formula, values) >= 0 && Number.isFinite(evaluate(formula, values))),
    );
    if (broken === undefined && bar === undefined) continue;
    const subject = broken === undefined ? `The bar "${bar?.label ?? ""}"` : `"${broken}"`;
    const inputText = inputs.map(([name, value]) => `${name} = ${value}`).join(", ");
    fail(
      broken === undefined ? ["bar"] : ["answers", index],
      `${subject} has an invalid value for ${inputText}.`,
      "Narrow min and max, or handle that case in an earlier answer.",
    );
  }
  const unreachable = calculator.answers.findIndex((_, index) => !reached.has(index));
  if (unreachable >= 0)
    fail(
      ["answers", unreachable],
      "This answer never applies between min and max.",
      "Widen the range, or remove the answer.",
    );
}
