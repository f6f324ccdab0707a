import { findLines, textSchema } from "@fieldbook/input";
import type { Evidence } from "@fieldbook/lab";
import type { Code } from "mdast";
import * as v from "valibot";
import { ContentError } from "../content-error.ts";
import type { SourceLocation } from "../content-error.ts";
import { evaluate, collectNames } from "../calculators/formula.ts";
import type { Formula, Values } from "../calculators/formula.ts";
import { formulaSchema, readFormula } from "../calculators/read-formula.ts";
import { readYaml } from "../yaml-data.ts";

/** The executive's chart: the people or money affected, without and with a fix. */
export interface TwoBars {
  /** The quantity's label, such as "Customers who can't log in, out of 100". */
  readonly shows: string;
  /**
   * A formula over the claim's metrics and parameters. `violated` is the percentage of runs that violate its property.
   */
  readonly counts: Formula;
  /** The total, if the bars are parts of a whole. Defaults to N if `shows` contains "out of N". */
  readonly outOf?: number;
  /** The side of the claim that has the fix. */
  readonly remedy: keyof Evidence["sides"];
  /** Bar labels for people who haven't read the chapter. Defaults to the labels on the claim's switch. */
  readonly names?: readonly string[];
  /** The formula's location. */
  readonly location: SourceLocation;
}

const schema = v.strictObject({
  shows: textSchema,
  counts: formulaSchema,
  outOf: v.optional(v.pipe(v.number(), v.minValue(1, "must be at least 1"))),
  remedy: v.optional(v.picklist(["claim", "control"], "expected claim or control"), "control"),
  names: v.optional(v.pipe(v.array(textSchema), v.length(2, "expected two labels: without the fix, and with it"))),
});

/**
 * Parses the definition of the executive's chart.
 *
 * @param location The code block's location.
 * @throws ContentError at the invalid line
 */
export function readTwoBars(code: Code, { path, line }: SourceLocation): TwoBars {
  const firstLine = line + 1;
  const { counts, ...data } = readYaml(code.value, schema, { path, firstLine });
  const location = { path, line: firstLine + findLines(code.value).of(["counts"]) - 1 };
  const outOf = data.outOf ?? parseTotal(data.shows);
  return { ...data, outOf, counts: readFormula(counts, location, "100 - answered"), location };
}

/** Extracts the total from a label such as "Customers charged twice, out of 10,000". */
function parseTotal(shows: string): number | undefined {
  const [, total] = /\bout of ([1-9][\d,]*)/.exec(shows) ?? [];
  return total === undefined ? undefined : Number(total.replaceAll(",", ""));
}

/**
 * Computes both bar lengths from the claim's evidence.
 *
 * @throws ContentError if the formula uses a number that isn't in the evidence, or its result is negative
 */
export function computeBarLengths(
  { counts, remedy: fixedSide, location }: TwoBars,
  { sides }: Pick<Evidence, "sides">,
): readonly [withoutFix: number, withFix: number] {
  const count = (side: keyof Evidence["sides"]): number => {
    const values = collectValues(sides[side]);
    const missing = collectNames(counts).find((name) => values[name] === undefined);
    if (missing !== undefined) {
      const names = Object.keys(values).join(", ");
      throw new ContentError(location, `The picture's claim has no number "${missing}".`, `It has ${names}.`);
    }
    const value = evaluate(counts, values);
    // Rounding may make a part slightly larger than the whole.
    if (Number.isFinite(value) && value > -0.5) return Math.max(0, value);
    throw new ContentError(location, `A bar would have a length of ${value}.`, "Use a formula that's never negative.");
  };
  return fixedSide === "control" ? [count("claim"), count("control")] : [count("control"), count("claim")];
}

function collectValues({ metrics, parameters, violated, runs }: Evidence["sides"]["claim"]): Values {
  const numbers = Object.entries(parameters).filter((entry): entry is [string, number] => typeof entry[1] === "number");
  const means = Object.entries(metrics).map(([name, { mean }]) => [name, mean] as const);
  return Object.fromEntries([
    ...numbers,
    ...means,
    ...(violated === undefined ? [] : ([["violated", (100 * violated) / runs]] as const)),
  ]);
}
