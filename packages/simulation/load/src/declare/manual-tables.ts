import { capitalize } from "@fieldbook/kernel/internal";
import type { AnyFields, Field } from "./fields.ts";
import type { AnyVariant } from "./kinds.ts";
import type { Reader } from "./parse-context.ts";

/** A reader with its own section in the manual: a map with keys, or a value with several kinds. */
interface DocumentedReader extends Reader<unknown> {
  readonly name: string;
  readonly fields?: AnyFields;
  readonly shorthand?: string | undefined;
  readonly variants?: Readonly<Record<string, AnyVariant>>;
}

/**
 * Generates the manual's reference tables as Markdown. They come from the readers, so they can't miss a key or show the
 * wrong default.
 *
 * @param root The reader for the whole file. All others are found through it.
 */
export function formatManualTables(root: Reader<unknown>): string {
  const readers = new Map<string, DocumentedReader>();
  collect(root, readers);
  return [...readers.values()].map(describeReader).join("\n\n");
}

function collect(reader: Reader<unknown>, readers: Map<string, DocumentedReader>): void {
  if (reader.parts !== undefined) return collect(reader.parts.item, readers);
  if (reader.name === undefined || readers.has(reader.name)) return;
  const documented = reader as DocumentedReader;
  readers.set(reader.name, documented);
  const all = [documented.fields ?? {}, ...Object.values(documented.variants ?? {}).map(({ fields }) => fields)];
  for (const fields of all) for (const field of Object.values(fields)) collect(field.reader, readers);
}

function describeReader({ name, fields, shorthand, variants }: DocumentedReader): string {
  const heading = `### ${capitalize(name)}`;
  if (variants !== undefined)
    return [heading, "", describeKinds(variants), "", describeKeys(variants)].join("\n").trimEnd();
  const rows = Object.entries(fields ?? {}).map(([key, field]) => formatRow(formatKeyCell(key, field), field));
  const single = shorthand === undefined ? [] : [`A single value is shorthand for \`${shorthand}\`.`, ""];
  return [heading, "", ...single, "| Key | Description | Value | Default |", "| --- | --- | --- | --- |", ...rows].join(
    "\n",
  );
}

function describeKinds(variants: Readonly<Record<string, AnyVariant>>): string {
  const rows = Object.entries(variants).map(
    ([kind, { description, example }]) => `| \`${kind}\` | ${escape(description)} | \`${escape(example)}\` |`,
  );
  return ["| Kind | Description | Example |", "| --- | --- | --- |", ...rows].join("\n");
}

function describeKeys(variants: Readonly<Record<string, AnyVariant>>): string {
  const all = Object.values(variants);
  const common = Object.entries(all[0]?.fields ?? {}).filter(([key, field]) =>
    all.every(({ fields }) => fields[key] === field),
  );
  const isCommon = (key: string): boolean => all.length > 1 && common.some(([other]) => other === key);
  const shared =
    all.length > 1 ? common.map(([key, field]) => formatRow(`all | ${formatKeyCell(key, field)}`, field)) : [];
  const specific = Object.entries(variants).flatMap(([kind, { fields }]) =>
    Object.entries(fields)
      .filter(([key]) => !isCommon(key))
      .map(([key, field]) => formatRow(`\`${kind}\` | ${formatKeyCell(key, field)}`, field)),
  );
  if (shared.length + specific.length === 0) return "";
  return [
    "| Kind | Key | Description | Value | Default |",
    "| --- | --- | --- | --- | --- |",
    ...shared,
    ...specific,
  ].join("\n");
}

const formatKeyCell = (key: string, { presence }: Field<unknown>): string =>
  presence === "required" ? `**\`${key}\`**` : `\`${key}\``;

const formatRow = (cells: string, field: Field<unknown>): string =>
  `| ${cells} | ${escape(field.description)} | ${formatValueType(field.reader)} | ${formatDefault(field)} |`;

const formatDefault = (field: Field<unknown>): string =>
  field.presence === "required" ? "required" : escape(field.absent);

function formatValueType({ name, expects, parts }: Reader<unknown>): string {
  if (parts !== undefined) return `${parts.before} ${formatValueType(parts.item)}`;
  return name === undefined ? escape(expects) : `[${name}](#${name.replaceAll(" ", "-")})`;
}

const escape = (text: string): string => text.replaceAll("|", "\\|");
