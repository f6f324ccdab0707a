/** Builds the sites that the search benchmark compares, all from the same Markdown. A site that exists is kept. */
import { execFileSync } from "node:child_process";
import { existsSync, globSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

export interface Corpus {
  /** The directory of Markdown files. */
  readonly from: string;
  /** The number of pages. The files are repeated as often as that takes. */
  readonly pageCount: number;
}

function writePages(dir: string, { from, pageCount }: Corpus): void {
  const names = globSync("**/*.md", { cwd: from }).toSorted();
  if (names.length === 0) throw new Error(`${from} has no Markdown files.`);
  for (let index = 0; index < pageCount; index += 1) {
    const name = names[index % names.length]!;
    const file = join(dir, `copy-${Math.floor(index / names.length)}`, name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, `${readFileSync(join(from, name), "utf8")}\n\nPage ${index}.\n`);
  }
}

/** Runs a build that writes `site` in its working directory, and moves that to `siteDir` once it's complete. */
function build(siteDir: string, writeSources: (dir: string) => void, [command, ...args]: readonly string[]): string {
  if (existsSync(siteDir)) return siteDir;
  const cwd = `${siteDir}-source`;
  rmSync(cwd, { recursive: true, force: true });
  writeSources(cwd);
  process.stdout.write(`Building ${siteDir}\n`);
  execFileSync(command!, args, { cwd, maxBuffer: Infinity, stdio: "pipe" });
  renameSync(join(cwd, "site"), siteDir);
  return siteDir;
}

/** Writes an edition in `ours`, and returns its pages' directory. */
export function writeEdition(dir: string, corpus: Corpus): string {
  const pagesDir = join(dir, "ours", "pages");
  writePages(pagesDir, corpus);
  writeFileSync(join(dir, "ours", "edition.yaml"), "title: Ours\ncompany: Acme\nowner: Us\nbase: fieldbook\n");
  return pagesDir;
}

/** Returns its pages' directory. */
export function writeZensicalProject(dir: string, corpus: Corpus): string {
  const pagesDir = join(dir, "docs");
  writePages(pagesDir, corpus);
  writeFileSync(join(pagesDir, "index.md"), "# Ours\n");
  // Without pruning, each page has the whole menu, and building thousands of them takes several gigabytes.
  const config = '[project]\nsite_name = "Ours"\n[project.theme]\nfont = false\nfeatures = ["navigation.prune"]\n';
  writeFileSync(join(dir, "zensical.toml"), config);
  return pagesDir;
}

/** @param cli A clone's `packages/cli/bin/fieldbook.mjs`, or a package's `lib/fieldbook.js`. */
export const buildFieldbook = (siteDir: string, cli: string, corpus: Corpus): string =>
  build(siteDir, (dir) => writeEdition(dir, corpus), [process.execPath, cli, "edition", "build", "ours", "-o", "site"]);

export const buildZensical = (siteDir: string, zensical: string, corpus: Corpus): string =>
  build(siteDir, (dir) => writeZensicalProject(dir, corpus), [zensical, "build"]);
