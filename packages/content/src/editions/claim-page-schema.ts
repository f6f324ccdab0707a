import { textSchema } from "@fieldbook/input";
import type { ClaimFigure, ClaimSlider } from "@fieldbook/lab";
import * as v from "valibot";

/** Schemas for presenting an edition's own claim. The lab's types document each field. */

export const numberSchema = v.number("expected a number");
const textsSchema = v.array(textSchema, "expected a list of names");
export const valueSchema = v.union([v.number(), v.boolean(), v.string()], "expected a number, on or off, or a word");

/** A key that stored editions may have, and that has no effect. */
export const ignoredSchema = v.optional(v.unknown());

export const figureSchema = v.variant("kind", [
  v.strictObject({
    kind: v.literal("time"),
    panel: textSchema,
    run: v.exactOptional(textSchema),
    reference: v.exactOptional(textSchema),
    span: v.exactOptional(textSchema),
    loss: v.exactOptional(v.picklist(["below", "above"])),
  }),
  v.strictObject({
    kind: v.literal("sweep"),
    parameter: textSchema,
    values: v.array(valueSchema),
    metrics: textsSchema,
    runs: v.exactOptional(numberSchema),
  }),
  v.strictObject({ kind: v.literal("bars"), metrics: textsSchema, runs: v.exactOptional(numberSchema) }),
  v.strictObject({ kind: v.literal("runs"), runs: numberSchema, violated: textSchema, held: textSchema }),
  v.strictObject({ kind: v.literal("operations") }),
  v.strictObject({ kind: v.literal("picture") }),
]) satisfies v.GenericSchema<unknown, ClaimFigure>;

export const sliderSchema = v.strictObject({
  parameter: textSchema,
  label: v.exactOptional(textSchema),
  from: v.exactOptional(numberSchema),
  to: v.exactOptional(numberSchema),
  step: v.exactOptional(numberSchema),
}) satisfies v.GenericSchema<unknown, ClaimSlider>;
