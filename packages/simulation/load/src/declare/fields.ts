import { capitalize } from "@fieldbook/kernel/internal";
import { nearestName, suggest } from "./nearest-name.ts";
import type { Reader, ParseContext } from "./parse-context.ts";
import { describeNode } from "./parse-context.ts";
import type { MapEntry, YamlNode } from "./yaml-tree.ts";

interface AnyField<Value> {
  readonly reader: Reader<Value>;
  /** One sentence for the manual. */
  readonly description: string;
  /** The key that older files use for this field. */
  readonly formerKey?: string;
}

export interface RequiredField<Value> extends AnyField<Value> {
  readonly presence: "required";
}

/** An optional key. The simulator applies the default, and `absent` describes it. */
export interface OptionalField<Value> extends AnyField<Value> {
  readonly presence: "optional";
  readonly absent: string;
}

/** A key that's optional in YAML but required by the simulator, so the parser fills in a default. */
export interface DefaultedField<Value> extends AnyField<Value> {
  readonly presence: "defaulted";
  readonly defaultValue: Value;
  readonly absent: string;
}

export type Field<Value> = RequiredField<Value> | OptionalField<Value> | DefaultedField<Value>;

/** One field per key of `Shape`, so that the compiler catches a key that has no reader. */
export type FieldsOf<Shape> = {
  readonly [Key in keyof Shape]-?: Shape extends Required<Pick<Shape, Key>>
    ? RequiredField<Shape[Key]> | DefaultedField<Shape[Key]>
    : OptionalField<Exclude<Shape[Key], undefined>>;
};

export const required = <Value>(reader: Reader<Value>, description: string): RequiredField<Value> => ({
  presence: "required",
  reader,
  description,
});

/** Declares an optional key. `absent` describes the default, such as "forever". */
export const optional = <Value>(reader: Reader<Value>, description: string, absent: string): OptionalField<Value> => ({
  presence: "optional",
  reader,
  description,
  absent,
});

/** Declares a key with a default value. `absent` is the default as it would be written in a file. */
export const withDefault = <Value>(
  reader: Reader<Value>,
  description: string,
  value: Value,
  absent: string,
): DefaultedField<Value> => ({ presence: "defaulted", reader, description, defaultValue: value, absent });

export type AnyFields = Readonly<Record<string, Field<unknown>>>;

/** Returns the name of the field that a key in a file sets. */
export const findFieldName = (fields: AnyFields, key: string): string | undefined =>
  Object.hasOwn(fields, key) ? key : Object.keys(fields).find((name) => fields[name]!.formerKey === key);

/** Reads a map's keys, reporting any that are unknown, duplicated, or missing. */
export function readFields(
  subject: string,
  fields: AnyFields,
  node: YamlNode,
  entries: readonly MapEntry[],
  path: string,
  context: ParseContext,
): Record<string, unknown> | undefined {
  const values: Record<string, unknown> = {};
  const knownKeys = Object.keys(fields);
  // Don't also report a misspelled key as missing.
  const suggestedKeys = new Set<string>();
  let complete = true;
  for (const { key, keyAt, value } of entries) {
    const name = findFieldName(fields, key);
    if (name === undefined) {
      const suggestion = nearestName(key, knownKeys);
      if (suggestion !== undefined) suggestedKeys.add(suggestion);
      const hint = /^\d/.test(key)
        ? 'Inside braces, a comma ends the value. Quote it, as in { work: "empirical 4 ms, 5 ms" }, and use a period for decimals.'
        : suggest(key, knownKeys);
      context.reject(keyAt, join(path, key), `${capitalize(subject)} has an unknown key "${key}".`, hint);
      complete = false;
      continue;
    }
    if (name !== key && entries.some((entry) => entry.key === name)) {
      context.reject(
        keyAt,
        join(path, key),
        `"${key}" is the older name for "${name}", and both are set.`,
        `Remove ${key}.`,
      );
      complete = false;
    }
    const parsed = fields[name]!.reader.read(value, join(path, key), context);
    context.recordPosition(join(path, name), keyAt);
    if (parsed === undefined) complete = false;
    else values[name] = parsed;
  }
  for (const [name, field] of Object.entries(fields)) {
    if (entries.some(({ key }) => key === name || key === field.formerKey)) continue;
    if (field.presence === "defaulted") values[name] = field.defaultValue;
    if (field.presence !== "required" || suggestedKeys.has(name)) continue;
    const hint = `Add ${name}: ${field.reader.expects}.`;
    context.reject(
      node.at,
      path,
      `${capitalize(subject)} is missing the key "${name}": ${uncapitalize(field.description)}`,
      hint,
    );
    complete = false;
  }
  return complete ? values : undefined;
}

export const join = (path: string, key: string): string => (path === "" ? key : `${path}.${key}`);
const uncapitalize = (text: string): string =>
  /^[A-Z][a-z ]/.test(text) ? text.slice(0, 1).toLowerCase() + text.slice(1) : text;

/** A reader for a map with fixed keys. */
export interface ObjectReader<Shape> extends Reader<Shape> {
  readonly name: string;
  readonly fields: AnyFields;
  /** The key that a bare value is shorthand for, or `undefined` if the map must be written out. */
  readonly shorthand: string | undefined;
}

interface ObjectOptions<Shape> {
  /** For example, "a call". */
  readonly name: string;
  readonly fields: FieldsOf<Shape>;
  /** The key that a bare value is shorthand for. */
  readonly shorthand?: keyof Shape & string;
  /** Validates combinations of keys that are each valid on their own. */
  readonly check?: (value: Shape, path: string, context: ParseContext) => void;
}

export function object<Shape>({ name, fields, shorthand, check }: ObjectOptions<Shape>): ObjectReader<Shape> {
  const anyFields = fields as AnyFields;
  return {
    name,
    expects: name,
    takesMap: true,
    fields: anyFields,
    shorthand,
    read(node, path, context) {
      context.recordPosition(path, node.at);
      const entries = toEntries(node, shorthand);
      if (entries === undefined) {
        const hint = `Add keys under it: ${Object.keys(anyFields).join(", ")}.`;
        return context.reject(node.at, path, `Expected ${name}, a map; got ${describeNode(node)}.`, hint);
      }
      const values = readFields(name, anyFields, node, entries, path, context);
      if (values !== undefined) check?.(values as Shape, path, context);
      return values as Shape | undefined;
    },
  };
}

function toEntries(node: YamlNode, shorthand: string | undefined): readonly MapEntry[] | undefined {
  if (node.kind === "map") return node.entries;
  if (node.kind === "scalar" && shorthand !== undefined) return [{ key: shorthand, keyAt: node.at, value: node }];
  return undefined;
}
