import { siteBuildCommand } from "@fieldbook/installation";
import { readItems } from "@fieldbook/assess";
import type { Handbook, Item } from "@fieldbook/assess";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as v from "valibot";
import { SettingsError } from "../settings.ts";

/** The published handbook's checklist for every service. */
export interface PublishedChecklist {
  readonly items: readonly Item[];
  readonly handbook: Handbook;
  /** Chapter IDs, keyed by claim ID. */
  readonly chapterByClaim: ReadonlyMap<string, string>;
}

const chapterRef = v.object({ id: v.string(), title: v.string() });
const schema = v.object({
  list: v.string(),
  checks: v.array(v.object({ id: v.string(), description: v.string(), evidence: v.string(), chapter: chapterRef })),
  claims: v.array(v.object({ id: v.string(), description: v.string(), chapter: v.optional(v.string()) })),
});

/**
 * Reads the checklists from the built site, including an edition's changes.
 *
 * @throws SettingsError if the site was built without them.
 */
export function readPublishedChecklist(siteDir: string): PublishedChecklist {
  const path = join(siteDir, "published", "readiness.json");
  let data: v.InferOutput<typeof schema>;
  try {
    data = v.parse(schema, JSON.parse(readFileSync(path, "utf8")));
  } catch (error) {
    const hint = `Rebuild them with ${siteBuildCommand}`;
    throw new SettingsError(`FIELDBOOK_READINESS: the built pages don't include the service checklists. ${hint}.`, {
      cause: error,
    });
  }
  const handbook = {
    checks: new Map(data.checks.map((check) => [check.id, check])),
    claims: new Map(data.claims.map((claim) => [claim.id, claim])),
  };
  return {
    items: readItems(data.list, "book/readiness.yaml", handbook, true),
    handbook,
    chapterByClaim: new Map(data.claims.flatMap(({ id, chapter }) => (chapter === undefined ? [] : [[id, chapter]]))),
  };
}
