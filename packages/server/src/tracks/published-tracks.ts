import { publishedTracksFile } from "@fieldbook/content/progress";
import type { PublishedTrack } from "@fieldbook/content/progress";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as v from "valibot";
import { foldAddress } from "../accounts/email-address.ts";
import { StoreError } from "../data/store-error.ts";

const stepSchema = v.object({
  kind: v.string(),
  label: v.string(),
  title: v.string(),
  keys: v.object({
    mark: v.optional(v.string()),
    otherMarks: v.optional(v.array(v.string())),
    record: v.optional(v.string()),
    passPrefixes: v.optional(v.array(v.string())),
  }),
  variations: v.optional(v.number()),
});

const trackSchema = v.object({
  id: v.string(),
  title: v.string(),
  leads: v.pipe(
    v.array(v.string()),
    v.transform((leads) => [...new Set(leads.map(foldAddress))]),
  ),
  steps: v.array(stepSchema),
});

/**
 * Reads the tracks of a built site. Their leads' addresses are in the form that accounts use.
 *
 * @throws StoreError if the file is invalid.
 */
export function readPublishedTracks(siteDir: string): readonly PublishedTrack[] {
  const path = join(siteDir, publishedTracksFile);
  if (!existsSync(path)) return [];
  const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), v.array(trackSchema)), readFileSync(path, "utf8"));
  if (!parsed.success) throw new StoreError(`${path} is invalid. Rebuild the site.`);
  return parsed.output;
}
