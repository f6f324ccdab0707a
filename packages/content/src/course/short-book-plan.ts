/** The `shortBook` setting, which groups the core into parts, links each lesson to the next, and ends the book. */
import { textSchema } from "@fieldbook/input";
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

const takeawaySchema = v.strictObject({
  chapter: textSchema,
  sections: v.pipe(v.array(textSchema, "expected a list of heading IDs"), v.minLength(1, "expected a heading ID")),
  text: textSchema,
});

export const shortBookSchema = v.strictObject({
  parts: v.optional(v.array(partSchema, "expected a list of parts"), []),
  bridges: v.optional(v.array(bridgeSchema, "expected a list of bridges"), []),
  rules: v.optional(v.array(takeawaySchema, "expected a list of rules"), []),
  monday: v.optional(v.array(takeawaySchema, "expected a list of tasks"), []),
});

export type PlannedPart = v.InferOutput<typeof partSchema> & {
  /** The IDs of its core chapters in the handbook, which its title and summary describe. */
  readonly lessons: readonly string[];
  readonly location: SourceLocation;
};

/** A paragraph that ends one lesson and leads into another. */
export type PlannedBridge = v.InferOutput<typeof bridgeSchema> & { readonly location: SourceLocation };

/** A line on the book's last page, and the sections that it comes from. */
export type PlannedTakeaway = v.InferOutput<typeof takeawaySchema> & { readonly location: SourceLocation };

export interface ShortBookPlan {
  readonly parts: readonly PlannedPart[];
  readonly bridges: readonly PlannedBridge[];
  /** Each one's `text` is the start of a line in its lesson's summary. */
  readonly rules: readonly PlannedTakeaway[];
  /** The tasks under "At work on Monday." */
  readonly monday: readonly PlannedTakeaway[];
}
