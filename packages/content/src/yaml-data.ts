import { parseWithinDepth, readYaml as readAnyYaml } from "@fieldbook/input";
import type { Origin } from "@fieldbook/input";
import * as v from "valibot";
import { parseDocument } from "yaml";
import type { Document } from "yaml";
import { ContentError } from "./content-error.ts";
import { isIsoDate } from "./date.ts";

/** A valid YYYY-MM-DD date. */
export const dateSchema = v.pipe(
  v.string("expected a date as YYYY-MM-DD"),
  v.check(isIsoDate, "expected a valid date as YYYY-MM-DD, such as 2026-11-23"),
);

/** Lowercase words joined by hyphens, used for IDs, keys, and slugs. */
export const keySchema = v.pipe(
  v.string("expected a key"),
  v.regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, "a key must be lowercase words joined by hyphens"),
);

/** An external HTTP or HTTPS link. */
export const webLinkSchema = v.pipe(
  v.string("expected a link"),
  v.url("expected a complete URL"),
  v.regex(/^https?:\/\//, "a link must start with https:// or http://"),
);

/**
 * Parses one of the handbook's YAML files and validates it against a schema.
 *
 * @throws ContentError at the line of the invalid key
 */
export const readYaml = <Schema extends v.GenericSchema>(
  text: string,
  schema: Schema,
  origin: Origin,
): v.InferOutput<Schema> => readAnyYaml(text, schema, origin, ContentError);

/**
 * Parses YAML that may have been written for another tool. Syntax errors are left in the document.
 *
 * @throws ContentError if it's nested too deeply
 */
export const parseLooseYaml = (text: string, path: string): Document =>
  parseWithinDepth(
    () => parseDocument(text, { logLevel: "silent" }),
    (_, problem, hint) => {
      throw new ContentError({ path, line: 1 }, problem, hint);
    },
  );
