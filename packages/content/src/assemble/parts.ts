import { textSchema } from "@fieldbook/input";
import * as v from "valibot";
import { keySchema, readYaml } from "../yaml-data.ts";

const chapterSchema = v.pipe(
  v.string("expected a chapter's file name"),
  v.regex(
    /^(?:[a-z0-9]+(?:-[a-z0-9]+)*\/)?[a-z0-9]+(?:-[a-z0-9]+)*$/,
    "expected a chapter's file name without .md, such as queues or operate/queues",
  ),
);

export const partSchema = v.strictObject({
  id: keySchema,
  title: textSchema,
  /** A one-sentence description of the part. */
  summary: textSchema,
  /**
   * Chapter file names in reading order, without `.md`. A name can include another directory, so that a chapter can
   * move between parts without changing its URL.
   */
  chapters: v.array(chapterSchema, "expected a list of chapters"),
  /** Titles of planned chapters, by file name. An entry is ignored once the chapter exists. */
  toCome: v.optional(v.record(keySchema, textSchema), {}),
});

export type PartPlan = v.InferOutput<typeof partSchema>;

/** Returns the ID (directory and file name) of a chapter listed in a part. */
export const resolveChapterId = (part: string, listed: string): string =>
  listed.includes("/") ? listed : `${part}/${listed}`;

/**
 * Parses `parts.yaml`, which lists the parts in reading order. By default, part `p` has its chapters in directory `p`.
 *
 * @throws ContentError
 */
export function parseParts(text: string, path: string): readonly PartPlan[] {
  return readYaml(text, v.array(partSchema, "expected a list of parts"), { path, firstLine: 1 });
}
