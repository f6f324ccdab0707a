// Writes the package's site and Markdown, and records the prebuilt results that it uses along the way. For a language
// other than English, it only records the scripts. The argument is an edition to take the Markdown from, if any.
// oxlint-disable-next-line import/no-unassigned-import -- It has to run before the other imports.
import "../../packages/site/src/build/builder/set-language.ts";
import { claims } from "@fieldbook/book";
import { useResultStore } from "@fieldbook/content/browser";
import { experiments } from "@fieldbook/lab";
import { prebuilt, recordPrebuilt } from "@fieldbook/installation";
import { experimentIdentities } from "@fieldbook/lab/node";
import { buildMarkdownPages, formatPageList, readSiteBook } from "@fieldbook/site/book-text";
import { findLastCommitDate } from "@fieldbook/site/static";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { readHandbook } from "../../packages/cli/src/commands/ready/read-handbook.ts";
import { hashHandbook } from "../../packages/site/src/build/builder/handbook-hash.ts";
import { SiteBuild } from "../../packages/site/src/build/builder/site-build.ts";
import { prepareContent, readBookForBuild } from "../../packages/site/src/build/builder/site-content.ts";
import type { SiteContent } from "../../packages/site/src/build/builder/site-content.ts";
import { listJobs, listWorkerJobs } from "../../packages/site/src/build/builder/site-jobs.ts";
import { bundlePageScripts } from "../../packages/site/src/build/bundles/bundle-scripts.ts";
import { getShippedResultsDir, StoredResults } from "../../packages/site/src/build/result-store/stored-results.ts";
import { drawPreviewFrame } from "../../packages/site/src/build/sections/standalone-claim.ts";
import { repoPath } from "../shared/paths.mjs";
import { optionalPackages } from "./libraries.ts";
import { trackedFiles } from "./tracked-files.ts";

const getMarkdownPath = (page: string): string => `${page.startsWith("docs/") ? "" : "book/"}${page}.md`;

/** Writes the chapters and manuals in the repository's layout, so that relative links work. */
function writeMarkdown({ book, getManuals }: SiteContent): void {
  for (const [page, markdown] of buildMarkdownPages(book, getManuals())) {
    const file = repoPath("dist", getMarkdownPath(page));
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, markdown);
  }
  writeFileSync(repoPath("dist", "llms.txt"), formatPageList(book, getManuals(), getMarkdownPath));
}

const readVersion = (name: string): string =>
  (JSON.parse(readFileSync(repoPath("node_modules", name, "package.json"), "utf8")) as { version: string }).version;

/** Records the results that a build of the stock handbook doesn't use. */
async function recordRest(): Promise<void> {
  const getIdentity = experimentIdentities();
  const ids = new Set([...claims.map(({ experiment }) => experiment), ...experiments].map(({ id }) => id));
  prebuilt("experiment-identities", () => [...ids].map((id) => [id, getIdentity(id)]));
  prebuilt("optional-packages", () => Object.fromEntries(optionalPackages.map((name) => [name, readVersion(name)])));
  prebuilt("repository-files", () => trackedFiles);
  hashHandbook();
  findLastCommitDate({ edition: undefined });
  await readHandbook();
}

const [, , edition] = process.argv;
recordPrebuilt(repoPath("dist"));
const scripts = await bundlePageScripts();
if (process.env["FIELDBOOK_LANGUAGE"] === "en") {
  const dir = repoPath("dist", "site");
  const results = new StoredResults({ next: getShippedResultsDir(repoPath("dist")) });
  useResultStore({
    // The package has its scripts and version pages as prebuilt results instead, because it can't compute them.
    reuse: (group, inputs, compute) =>
      group === "scripts" || group === "history" ? compute() : results.reuse(group, inputs, compute),
  });
  const content = prepareContent(await readBookForBuild());
  await new SiteBuild(dir, listJobs({ dir, content, scripts })).buildAll();
  for (const { id } of claims) drawPreviewFrame(id, content.book);
  // An edition's results must not be shipped as the handbook's, so save before reading one.
  results.save(9);
  writeMarkdown(edition ? { ...content, book: await readSiteBook(edition) } : content);
  await recordRest();
} else {
  // All languages share the workers. Recording them again fails if one has started to use UI text.
  for (const job of listWorkerJobs(claims)) await job.run([]);
}
