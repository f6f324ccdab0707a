/** The `shortBook` setting, which groups the core into parts and links each lesson to the next. */
import { textSchema } from "@fieldbook/schema";
import * as v from "valibot";
import type { SourceLocation } from "../content-error.ts";
import { keySchema } from "../yaml-data.ts";

const partSchema = v.strictObject({
  title: textSchema,
  summary: textSchema,
  units: v.array(keySchema, "expected a list of units"),
  finale: v.optional(v.boolean("expected true or false")),
});

const figureSchema = v.strictObject({
  file: v.pipe(textSchema, v.regex(/^[a-z0-9-]+\/figures\/[a-z0-9-]+\.svg$/u, "expected PART/figures/NAME.svg")),
  alt: textSchema,
  caption: textSchema,
});

const bridgeSchema = v.strictObject({
  from: textSchema,
  to: textSchema,
  figure: v.optional(figureSchema),
  text: textSchema,
});

export const shortBookSchema = v.strictObject({
  parts: v.optional(v.array(partSchema, "expected a list of parts"), []),
  bridges: v.optional(v.array(bridgeSchema, "expected a list of bridges"), []),
});

export type PlannedPart = v.InferOutput<typeof partSchema> & {
  /** The IDs of its core chapters in the handbook, which its title and summary describe. */
  readonly lessons: readonly string[];
  readonly location: SourceLocation;
};

/** A paragraph that ends one lesson and leads into another. */
export type PlannedBridge = v.InferOutput<typeof bridgeSchema> & { readonly location: SourceLocation };

export interface ShortBookPlan {
  readonly parts: readonly PlannedPart[];
  readonly bridges: readonly PlannedBridge[];
}
