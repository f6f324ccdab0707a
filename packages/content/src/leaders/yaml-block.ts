import { findLines, textSchema } from "@fieldbook/input";
import type { KeyPath } from "@fieldbook/input";
import type { Code } from "mdast";
import * as v from "valibot";
import type { SourceLocation } from "../content-error.ts";
import { readYaml } from "../yaml-data.ts";
import type { Omissions } from "./model.ts";

/** The keys that select a run of a claim. */
export const runEntries = {
  side: v.optional(v.picklist(["claim", "control"], "expected claim or control"), "claim"),
  parameters: v.optional(v.record(v.string(), v.union([v.number(), v.boolean(), v.string()])), {}),
};

export const digitsSchema = v.optional(v.picklist([0, 1, 2], "expected 0, 1, or 2"), 0);

/** One key can list several metrics that share a reason, separated by commas. */
export const omitsSchema = v.pipe(
  v.optional(v.record(v.string(), textSchema), {}),
  v.transform((omits): Omissions =>
    Object.fromEntries(Object.entries(omits).flatMap(([names, why]) => names.split(/, */).map((name) => [name, why]))),
  ),
);

export type Locate = (...keys: KeyPath) => SourceLocation;

/**
 * Parses a code block, and returns its data with a function that locates a key.
 *
 * @throws ContentError at the invalid line
 */
export function readYamlBlock<Schema extends v.GenericSchema>(
  code: Code,
  schema: Schema,
  { path, line }: SourceLocation,
): { readonly data: v.InferOutput<Schema>; readonly locate: Locate } {
  const data = readYaml(code.value, schema, { path, firstLine: line + 1 });
  const lines = findLines(code.value);
  return { data, locate: (...keys) => ({ path, line: line + lines.of(keys) }) };
}
