import { findListItemLines, suggestNames, textSchema } from "@fieldbook/input";
import { existsSync, readFileSync } from "node:fs";
import { basename, join, posix } from "node:path";
import * as v from "valibot";
import { ContentError } from "../content-error.ts";
import { readYaml, webLinkSchema } from "../yaml-data.ts";

/** Row schemas for the lookup tables, one file per table. Each row links to a chapter. */
const rowSchemas = {
  /** The handbook has replaced this table and the next with answers. `readLookups` still reads them for other books. */
  symptoms: v.strictObject({ see: textSchema, look: textSchema, chapter: textSchema }),
  guarantees: v.strictObject({
    data: textSchema,
    /** How stale a read can be. */
    old: textSchema,
    guarantee: textSchema,
    how: textSchema,
    /** The behavior during a network partition. */
    cutOff: textSchema,
    chapter: textSchema,
  }),
  incidents: v.strictObject({
    pattern: textSchema,
    incident: textSchema,
    happened: textSchema,
    /** The source consulted, and how much of it was read. */
    source: v.strictObject({ name: textSchema, url: webLinkSchema, read: v.picklist(["whole", "part"]) }),
    chapter: textSchema,
  }),
  synonyms: v.strictObject({
    /** Terms that people search for. */
    typed: v.array(textSchema, "expected a list of words"),
    chapter: textSchema,
  }),
  tools: v.strictObject({
    title: textSchema,
    url: v.pipe(textSchema, v.regex(/^\/[a-z]/, "expected a path on the site, such as /check/")),
    /** Absent for tools that run in the browser. */
    command: v.optional(textSchema),
    /** Features the tool on /tools/, with this many lines of the first output in its guide. */
    outputLines: v.optional(v.number()),
    description: textSchema,
    chapters: v.array(textSchema, "expected a list of chapters"),
  }),
} as const;

type Name = keyof typeof rowSchemas;

export type Lookups = { readonly [Key in Name]: readonly v.InferOutput<(typeof rowSchemas)[Key]>[] };

const names = Object.keys(rowSchemas) as readonly Name[];

/**
 * Loads the lookup tables from the book's directory. A missing file is an empty table.
 *
 * @param chapterIds All chapter IDs, including planned ones.
 * @throws ContentError
 */
export function readLookups(dir: string, chapterIds: ReadonlySet<string>): Lookups {
  const tables = names.map((name) => [name, readTable(dir, name, chapterIds)] as const);
  return Object.fromEntries(tables) as unknown as Lookups;
}

function readTable(dir: string, name: Name, chapterIds: ReadonlySet<string>): readonly unknown[] {
  const file = join(dir, `${name}.yaml`);
  if (!existsSync(file)) return [];
  const text = readFileSync(file, "utf8");
  const path = posix.join(basename(dir), `${name}.yaml`);
  const rows = readYaml(text, v.array<v.GenericSchema>(rowSchemas[name]), { path, firstLine: 1 }) as readonly {
    readonly chapter?: string;
    readonly chapters?: readonly string[];
  }[];
  for (const [index, { chapter, chapters = [] }] of rows.entries()) {
    const unknown = [...(chapter === undefined ? [] : [chapter]), ...chapters].find((id) => !chapterIds.has(id));
    if (unknown === undefined) continue;
    const problem = `Unknown chapter "${unknown}". It doesn't exist and isn't planned.`;
    const line = findListItemLines(text)[index] ?? 1;
    throw new ContentError({ path, line }, problem, suggestNames(unknown, chapterIds));
  }
  return rows;
}
