import { serveChromium, whyNoChromium } from "@fieldbook/publish/chromium";
import { cpSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { TestProject } from "vitest/node";
import { hashHandbook } from "../../packages/site/src/build/builder/handbook-hash.ts";
import { getResultsPath } from "../../packages/site/src/build/builder/previous-build.ts";
import { getShippedResultsDir } from "../../packages/site/src/build/result-store/stored-results.ts";
import { hasDefaultSettings, hashInputs, isSiteBuilt, saveBuild, siteDir } from "../../tools/serving/site.mjs";
import { repoPath } from "../../tools/shared/paths.mjs";
import { serveSite } from "./serve-site.ts";

declare module "vitest" {
  interface ProvidedContext {
    /** The address of the shared browser. */
    readonly chromium: string;
    /** The handbook's URL, without a trailing slash. */
    readonly site: string;
  }
}

/** Avoids rendering pages that the package's build has already rendered. */
function reusePackageBuild(): void {
  const hashFile = repoPath("dist", "prebuilt", "handbook-hash.json");
  if (isSiteBuilt() || !existsSync(hashFile) || JSON.parse(readFileSync(hashFile, "utf8")) !== hashHandbook()) return;
  // If this run tests the package, it has just built it, so the package's whole site is current.
  if (process.env["TEST_INSTALLED_CLI"] !== undefined && hasDefaultSettings()) {
    saveBuild(repoPath("dist", "site"), hashInputs());
  }
  cpSync(getShippedResultsDir(repoPath("dist")), join(siteDir, getResultsPath()), { recursive: true });
}

/** Starts one browser and one server for all test files, because each start costs as much as a dozen pages. */
export async function setup(project: TestProject): Promise<() => Promise<void>> {
  reusePackageBuild();
  const site = await serveSite();
  project.provide("site", site.url);
  const browser = whyNoChromium === undefined ? await serveChromium() : undefined;
  project.provide("chromium", browser?.wsEndpoint() ?? "");
  return async () => {
    await Promise.all([browser?.close(), site.close()]);
  };
}
