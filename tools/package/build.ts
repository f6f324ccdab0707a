// Builds the package into dist/, unless it's up to date. docs/contributing/releasing.md describes its layout.
import { indexEntries, listSearchEntries } from "@fieldbook/content/browser";
import { release } from "@fieldbook/installation/release";
import { createHash } from "node:crypto";
import { existsSync, readFileSync, rmSync, writeFileSync, globSync } from "node:fs";
import { encodeIndex, locateShippedIndex, readSiteTexts } from "../../packages/cli/src/commands/docs/index-file.ts";
import { readDocs } from "../../packages/cli/src/commands/docs/read-docs.ts";
import type { ShippedChunk } from "../../packages/site/src/build/bundles/bundler.ts";
import { languages } from "../../packages/site/src/shared/i18n/ui-text.ts";
import { formatBundledLicenses, listSiteLibraries } from "./bundled-licenses.mjs";
import { hashEdition, listEditionDirs } from "../serving/edition-inputs.mjs";
import { pinnedNode, repoPath } from "../shared/paths.mjs";
import { runProgram } from "../shared/run-program.mjs";
import { buildEnvironment } from "../serving/site.mjs";
import { sourceFiles } from "../shared/source-files.mjs";
import { bundleCode } from "./bundle-code.ts";
import { copyFiles } from "./copy-files.ts";
import { emitDeclarations } from "./declarations.ts";
import { trackedFiles } from "./tracked-files.ts";

const edition = process.env["FIELDBOOK_EDITION"] ?? "";

const isInput = (path: string): boolean => !path.startsWith("tests/");

function hashInputs(): string {
  const hash = createHash("sha256").update(`${release} ${process.env["FIELDBOOK_REPOSITORY_URL"] ?? ""}`);
  hash.update(trackedFiles.filter(isInput).join("\0"));
  for (const file of sourceFiles().filter(isInput)) hash.update(`\0${file}\0`).update(readFileSync(repoPath(file)));
  for (const dir of listEditionDirs(edition)) hashEdition(hash, dir);
  return hash.digest("hex");
}

async function prebuild(): Promise<void> {
  // The site and the prebuilt results are always the stock handbook's. An edition only changes the Markdown.
  const stock = { FIELDBOOK_EDITION: "", FIELDBOOK_EDIT_URL: "", FIELDBOOK_URL: "" };
  for (const language of Object.keys(languages)) {
    const env = { ...buildEnvironment(), ...stock, FIELDBOOK_LANGUAGE: language };
    const { exitCode, output } = await runProgram(pinnedNode, [repoPath("tools", "package", "prebuild.ts"), edition], {
      env,
    });
    if (exitCode !== 0) throw new Error(output);
  }
}

/** Removes the code of each prebuilt script that the site has too. */
function dropDuplicateScripts(): void {
  const dropCode = (chunk: ShippedChunk): ShippedChunk => {
    const copy = repoPath("dist", "site", chunk.fileName);
    return existsSync(copy) && readFileSync(copy, "utf8") === chunk.code ? { ...chunk, code: undefined } : chunk;
  };
  for (const name of globSync("dist/prebuilt/scripts/**/*.json", { cwd: repoPath() })) {
    const chunks = JSON.parse(readFileSync(repoPath(name), "utf8")) as readonly ShippedChunk[];
    writeFileSync(repoPath(name), JSON.stringify(chunks.map(dropCode)));
  }
}

/** Indexes the package's Markdown, which must not change afterward. */
function writeDocsIndex(): void {
  const { pages } = readDocs(repoPath("dist"));
  const index = indexEntries(listSearchEntries(pages));
  const { path, siteIndexDir } = locateShippedIndex(repoPath("dist"));
  const inputs = { indexer: release, pages, siteTexts: readSiteTexts(siteIndexDir) };
  writeFileSync(path, encodeIndex(index, inputs, "small"));
}

// npm prepares a package twice when it installs from Git.
const hashFile = repoPath("dist", ".built-from");
const inputHash = hashInputs();
if (!existsSync(hashFile) || readFileSync(hashFile, "utf8") !== inputHash) {
  rmSync(repoPath("dist"), { recursive: true, force: true });
  const [modules] = await Promise.all([bundleCode(), emitDeclarations(), prebuild()]);
  dropDuplicateScripts();
  copyFiles();
  writeDocsIndex();
  writeFileSync(
    repoPath("dist", "THIRD-PARTY-LICENSES.txt"),
    formatBundledLicenses([...modules, ...listSiteLibraries()]),
  );
  writeFileSync(hashFile, inputHash);
}
