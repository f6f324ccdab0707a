import { isLens, lenses } from "@fieldbook/content";
import type { Lens } from "@fieldbook/content";
import { Option } from "commander";
import type { Command } from "commander";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { assertWritable, writeFile } from "../files.ts";
import type { Terminal } from "../terminal.ts";
import { UserError } from "../terminal.ts";
import { installSkipped } from "./install-skipped.ts";
import { publishSite, withFreshBuild } from "./publish-site.ts";

/** Loaded on demand so that other commands don't import the browser driver. */
const loadExport = () => import("@fieldbook/export");

/** The output formats and their help text. */
const kinds = {
  site: "Build a static site for any file server, at the URL in FIELDBOOK_URL",
  pdf: "Build the book as a PDF with bookmarks and a table of contents",
  summary: "Build a PDF of every chapter's executive summary",
  epub: "Build the book as an EPUB 3 file",
  html: "Build the book as one self-contained HTML file",
  zip: "Archive the site. Open it from disk, or serve it to run experiments too",
  figures: "Create a directory with one page per claim",
} as const;

type Kind = keyof typeof kinds;

/** `fieldbook publish KIND -o FILE`: builds the handbook in another format. The output is reproducible. */
export function addPublish(program: Command, terminal: Terminal): void {
  const publish = program.command("publish");
  for (const [kind, description] of Object.entries(kinds)) {
    const isDir = kind === "site" || kind === "figures";
    publish
      .command(kind)
      .description(description)
      .requiredOption("-o, --output <path>", isDir ? "the directory to create" : "the file to write")
      .option("--force", kind === "site" ? "replace an existing site" : "overwrite an existing file")
      .addOption(createLensOption(kind as Kind))
      .action(async ({ output, force, lens }: PublishOptions) => {
        if (lens !== undefined && !isLens(lens)) {
          throw new UserError(`Unknown lens "${lens}". Lenses: ${lenses.join(", ")}.`);
        }
        await write(kind as Kind, output, force === true, lens);
        terminal.out(`Wrote ${output}.\n`);
      });
  }
}

interface PublishOptions {
  readonly output: string;
  readonly force?: true;
  readonly lens?: string;
}

/** Only the book formats take `--lens`. The others always cover one fixed lens or all of them. */
function createLensOption(kind: Kind): Option {
  const option = new Option("--lens <lens>", `include text for one audience: ${lenses.join(", ")} (default: all)`);
  return kind === "pdf" || kind === "epub" || kind === "html" ? option : option.hideHelp();
}

async function write(kind: Kind, output: string, force: boolean, lens: Lens | undefined): Promise<void> {
  if (lens !== undefined && kind !== "pdf" && kind !== "epub" && kind !== "html") {
    throw new UserError(`--lens works with pdf, epub, and html, not with ${kind}.`);
  }
  if (kind === "site") return publishSite(output, force);
  assertWritable(output, force);
  if (kind === "pdf" || kind === "summary") installSkipped("pdfjs-dist", "the browser that prints PDFs");
  const { bookEpub, bookHtml, bookInOne, bookPdf, claimFigures, offlineZip, summaryPdf, whyNoChromium } =
    await loadExport();
  if (kind === "zip") {
    return writeFile(output, await withFreshBuild(offlineZip), force);
  }
  if ((kind === "pdf" || kind === "summary") && whyNoChromium !== undefined) throw new UserError(`${whyNoChromium}.`);
  const book = await readBook();
  switch (kind) {
    case "pdf":
      return writeFile(output, await bookPdf(book, lens), force);
    case "summary":
      return writeFile(output, await summaryPdf(book), force);
    case "epub":
      return writeFile(output, bookEpub(book, lens), force);
    case "html":
      return writeFile(output, bookHtml(bookInOne(book, lens)), force);
    case "figures":
      mkdirSync(output, { recursive: true });
      for (const [name, html] of claimFigures(book)) writeFile(join(output, name), html, force);
  }
}

async function readBook() {
  (await import("@fieldbook/site/static")).useShippedResults();
  return (await loadExport()).readSiteBook();
}
