import { findLines, suggestNames, readYaml, textSchema } from "@fieldbook/input";
import { FileError } from "@fieldbook/kernel";
import * as v from "valibot";
import type { ChapterCheck, Item, SupportingClaim } from "./item.ts";
import { factKinds, losses, traits } from "./item.ts";

const oneOf = <const Values extends readonly string[]>(values: Values): v.PicklistSchema<Values, string> =>
  v.picklist(values, `expected one of ${values.join(", ")}`);

const validDaysSchema = v.pipe(
  v.number("expected a number of days"),
  v.integer("expected a whole number of days"),
  v.minValue(1, "expected at least one day"),
);

/** An item's optional settings. */
export const settingsSchema = {
  validDays: v.optional(validDaysSchema),
  for: v.optional(oneOf(traits)),
  shownBy: v.optional(oneOf(factKinds)),
  requires: v.optional(oneOf(factKinds)),
  hintedBy: v.optional(oneOf(factKinds)),
  loses: v.optional(oneOf(losses)),
  do: v.optional(textSchema),
  ask: v.optional(textSchema),
};

/** Either a reference to a chapter's checklist or a standalone item that's checked from files. */
const listSchema = v.array(
  v.union([
    v.strictObject({ check: textSchema, claim: textSchema, ...settingsSchema }),
    v.strictObject({ id: textSchema, description: textSchema, evidence: textSchema, ...settingsSchema }),
  ]),
  "expected a list of items",
);

/** The handbook's checklist entries and claims, keyed by ID. */
export interface Handbook {
  readonly checks: ReadonlyMap<string, ChapterCheck>;
  readonly claims: ReadonlyMap<string, SupportingClaim>;
}

/** Strips the chapter: "operate/ducks-in-a-row#backup-was-restored" → "backup-was-restored". */
export const toShortId = (check: string): string => check.slice(check.indexOf("#") + 1);

/**
 * Reads the handbook's readiness checklist, including how long each item's evidence stays valid.
 *
 * @param isEdition Whether to skip items whose chapter or claim is missing, since an edition can omit chapters.
 * @throws FileError
 */
export function readItems(
  text: string,
  path: string,
  { checks, claims }: Handbook,
  isEdition = false,
): readonly Item[] {
  const allRows = readYaml(text, listSchema, { path, firstLine: 1 });
  const rows = isEdition
    ? allRows.filter((row) => "id" in row || (checks.has(row.check) && claims.has(row.claim)))
    : allRows;
  const lines = findLines(text);
  const seen = new Set<string>();
  return rows.map((row, index) => {
    if ("id" in row) return row;
    const { check: id, claim: claimId, ...settings } = row;
    const reject = (key: string, problem: string, hint: string): never => {
      throw new FileError({ path, line: lines.of([index, key]) }, problem, hint);
    };
    const check =
      checks.get(id) ?? reject("check", `No chapter has the check "${id}".`, suggestNames(id, checks.keys()));
    const claim =
      claims.get(claimId) ?? reject("claim", `There's no claim "${claimId}".`, suggestNames(claimId, claims.keys()));
    const itemId = toShortId(id);
    if (seen.has(itemId)) reject("check", `"${itemId}" is in the list twice.`, "Keep one of them.");
    seen.add(itemId);
    if (settings.validDays === undefined && settings.shownBy === undefined) {
      reject(
        "check",
        `"${itemId}" doesn't say how long its evidence is valid.`,
        "Add the number of days, such as validDays: 92.",
      );
    }
    const { description, evidence, chapter } = check;
    return { id: itemId, description, evidence, chapter, claim, ...settings };
  });
}
