import { objectWithFormerKeys, findLines, readYaml, suggestNames, textSchema } from "@fieldbook/input";
import { FileError } from "@fieldbook/kernel";
import type { FileLocation } from "@fieldbook/kernel";
import * as v from "valibot";
import type { Item, Trait } from "./item.ts";
import { traits } from "./item.ts";
import type { Handbook } from "./item-list.ts";
import { toShortId, settingsSchema } from "./item-list.ts";

/** Valid service names in `fieldbook.yaml`. */
export const namePattern = /^[A-Za-z0-9][A-Za-z0-9._-]*$/;

const serviceSchema = v.strictObject({
  owner: v.optional(textSchema),
  has: v.optional(v.array(v.picklist(traits, `expected one of ${traits.join(", ")}`), "expected a list")),
  certificates: v.optional(v.array(textSchema, "expected a list of files")),
});

const textFields = { description: v.optional(textSchema), evidence: v.optional(textSchema) };

const changeSchema = v.union(
  [
    v.strictObject({ drop: textSchema, why: textSchema }),
    objectWithFormerKeys({ reword: textSchema, ...textFields, ...settingsSchema }, { says: "description" }),
    objectWithFormerKeys({ add: textSchema, ...textFields, ...settingsSchema }, { says: "description" }),
  ],
  "expected drop: with why:, reword: or add:, with the keys listed in docs/reference/ready.md",
);

const isMap = (value: unknown): boolean => typeof value === "object" && value !== null && !Array.isArray(value);

const fileSchema = v.pipe(
  v.custom<unknown>((value) => !isMap(value), 'expected a file. A drop: entry goes below a line that says "items:"'),
  textSchema,
);

const schema = v.strictObject({
  title: textSchema,
  handbook: v.optional(v.pipe(textSchema, v.regex(/^https?:\/\//, "a link must start with https:// or http://"))),
  files: v.optional(v.array(fileSchema, "expected a list of files"), []),
  services: v.pipe(
    v.nullable(v.custom<Readonly<Record<string, unknown>>>(isMap, "expected names, each followed by a colon"), {}),
    v.record(
      v.pipe(v.string(), v.regex(namePattern, "a name can contain letters, digits, dots, hyphens, and underscores")),
      v.nullable(serviceSchema),
      "expected a map from names to services",
    ),
  ),
  items: v.optional(v.array(changeSchema, "expected a list"), []),
});

export interface Service {
  readonly name: string;
  readonly owner: string | undefined;
  /** If undefined, every item applies. */
  readonly has: readonly Trait[] | undefined;
  readonly certificates: readonly string[];
  readonly location: FileLocation;
}

/** The contents of `fieldbook.yaml`. */
export interface Declaration {
  readonly title: string;
  /** The base URL for chapter links, if the handbook is hosted. */
  readonly handbook: string | undefined;
  readonly files: readonly { readonly pattern: string; readonly location: FileLocation }[];
  readonly services: readonly Service[];
  readonly items: readonly Item[];
}

/**
 * Reads `fieldbook.yaml` and applies its changes to the handbook's checklist.
 *
 * @throws FileError
 */
export function readDeclaration(text: string, path: string, items: readonly Item[], handbook: Handbook): Declaration {
  const parsed = readYaml(text, schema, { path, firstLine: 1 });
  const lines = findLines(text);
  const services = Object.entries(parsed.services).map(([name, service]) => ({
    name,
    owner: service?.owner,
    has: service?.has,
    certificates: service?.certificates ?? [],
    location: { path, line: lines.of(["services", name, "owner"]) },
  }));
  if (services.length === 0) {
    const problem = "No services are declared.";
    throw new FileError({ path, line: lines.of(["services"]) }, problem, "Add at least one under services:.");
  }
  return {
    title: parsed.title,
    handbook: parsed.handbook?.replace(/\/+$/, ""),
    files: parsed.files.map((pattern, index) => ({ pattern, location: { path, line: lines.of(["files", index]) } })),
    services,
    items: parsed.items.reduce<readonly Item[]>(
      (list, change, index) => applyChange(list, change, { path, line: lines.of(["items", index]) }, handbook),
      items,
    ),
  };
}

function applyChange(
  items: readonly Item[],
  change: v.InferOutput<typeof changeSchema>,
  location: FileLocation,
  handbook: Handbook,
): readonly Item[] {
  if ("add" in change) return [...items, createItem(items, change, location, handbook)];
  const id = "drop" in change ? change.drop : change.reword;
  if (!items.some((item) => item.id === id)) {
    const ids = items.map((item) => item.id);
    throw new FileError(location, `The list has no item "${id}".`, suggestNames(id, ids));
  }
  if ("drop" in change) return items.filter((item) => item.id !== id);
  const { reword: _, description, evidence, ...settings } = change;
  return items.map((item) =>
    item.id === id
      ? { ...item, ...settings, description: description ?? item.description, evidence: evidence ?? item.evidence }
      : item,
  );
}

function createItem(
  items: readonly Item[],
  { add, description, evidence, ...settings }: Extract<v.InferOutput<typeof changeSchema>, { add: string }>,
  location: FileLocation,
  { checks }: Handbook,
): Item {
  const reject = (problem: string, hint: string): never => {
    throw new FileError(location, problem, hint);
  };
  const id = toShortId(add);
  if (items.some((item) => item.id === id)) reject(`"${id}" is already in the list.`, "Reword it, or drop it first.");
  if (settings.validDays === undefined && settings.shownBy === undefined) {
    reject(`"${id}" doesn't say how long its evidence is valid.`, "Add the number of days, such as validDays: 92.");
  }
  if (add.includes("#")) {
    const check = checks.get(add) ?? reject(`No chapter has the check "${add}".`, suggestNames(add, checks.keys()));
    return {
      ...settings,
      id,
      description: description ?? check.description,
      evidence: evidence ?? check.evidence,
      chapter: check.chapter,
    };
  }
  if (description === undefined || evidence === undefined) {
    return reject(`"${id}" is a custom item, but has no text.`, "Add description: and evidence:.");
  }
  return { ...settings, id, description, evidence };
}
