import { textSchema } from "@fieldbook/input";
import type { Code } from "mdast";
import * as v from "valibot";
import { formulaSchema, readFormula } from "../calculators/read-formula.ts";
import type { SourceLocation } from "../content-error.ts";
import { resolveClaimId } from "../parse/inline.ts";
import type { Vocabulary } from "../parse/inline.ts";
import type { Comparison } from "./model.ts";
import { digitsSchema, omitsSchema, readYamlBlock, runEntries } from "./yaml-block.ts";

const measureSchema = v.strictObject({
  label: textSchema,
  of: formulaSchema,
  outOf: v.optional(v.pipe(v.number(), v.minValue(1, "must be at least 1"))),
  digits: digitsSchema,
});

const schema = v.strictObject({
  claim: textSchema,
  shows: v.pipe(v.array(measureSchema), v.nonEmpty("expected a measure"), v.maxLength(3, "expected at most three")),
  runs: v.pipe(
    v.array(v.strictObject({ name: textSchema, ...runEntries })),
    v.minLength(2, "expected at least two runs to compare"),
  ),
  omits: omitsSchema,
});

/**
 * Parses a brief's picture.
 *
 * @throws ContentError at the invalid line
 */
export function readComparison(code: Code, location: SourceLocation, claims: Vocabulary["claims"]): Comparison {
  const { data, locate } = readYamlBlock(code, schema, location);
  const claim = resolveClaimId(claims, data.claim, locate("claim"));
  return {
    claim,
    measures: data.shows.map((measure, index) => ({
      ...measure,
      of: readFormula(measure.of, locate("shows", index), "100 - answered"),
    })),
    runs: data.runs.map((run, index) => ({ ...run, claim, location: locate("runs", index) })),
    omits: data.omits,
    location: locate("shows"),
  };
}
