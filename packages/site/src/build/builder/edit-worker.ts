// The process that publishes a server's edits. It only holds the site's outline, and only writes to a spare copy.
// oxlint-disable-next-line import/no-unassigned-import -- It has to run before the other imports.
import "./set-language.ts";
import { useResultStore } from "@fieldbook/content/browser";
import { bundlePageScripts } from "../bundles/bundle-scripts.ts";
import type { Edit } from "./find-edits.ts";
import { linkSite } from "./link-site.ts";
import { openIncidentResults } from "./previous-build.ts";
import type { EditResult } from "./protocol.ts";
import { SiteEditor } from "./site-editor.ts";
import { loadOutline } from "./site-outline.ts";

const [, , siteDir = "", spareDir = ""] = process.argv;

async function openEditor(): Promise<SiteEditor> {
  linkSite(siteDir, spareDir);
  useResultStore(openIncidentResults(spareDir));
  const [outline, scripts] = await Promise.all([loadOutline(siteDir), bundlePageScripts()]);
  return new SiteEditor(outline, { scripts });
}

// A failure is reported with the first edit.
const opening = Promise.allSettled([openEditor()]);

async function applyEdits(edits: readonly Edit[]): Promise<EditResult> {
  try {
    const [opened] = await opening;
    if (opened.status === "rejected") throw opened.reason;
    return { update: await opened.value.apply(spareDir, edits) };
  } catch (error) {
    return { error: error instanceof Error ? error.message : String(error) };
  }
}

process.on("message", (edits: readonly Edit[]) => void applyEdits(edits).then((result) => process.send!(result)));
process.on("disconnect", () => process.exit(0));
// These reach the whole process group, and the server decides when this process stops.
process.on("SIGHUP", () => {});
process.on("SIGINT", () => {});
