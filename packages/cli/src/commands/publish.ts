import { isLens, lenses } from "@fieldbook/content";
import type { Lens } from "@fieldbook/content";
import { Option } from "commander";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { AddCommand } from "../command-line.ts";
import { assertWritable, writeFile } from "../files.ts";
import { editionDefault, findEditionDir } from "../find-edition.ts";
import { UserError } from "../terminal.ts";
import { installSkipped } from "./install-skipped.ts";
import { publishSite, readPublicUrl, withFreshBuild } from "./publish-site.ts";

/** Loaded on demand so that other commands don't import the browser driver. */
const loadPublish = () => import("@fieldbook/publish");

/** The output formats and their help text. */
const kinds = {
  site: "Build a static site for any file server, at the URL in FIELDBOOK_URL",
  pdf: "Build the book as a PDF with bookmarks and a table of contents",
  summary: "Build a PDF of the decisions and briefs",
  epub: "Build the book as an EPUB 3 file",
  html: "Build the book as one self-contained HTML file",
  zip: "Archive the site. Open it from disk, or serve it to run experiments too",
  figures: "Create a directory with one page per claim",
} as const;

type Kind = keyof typeof kinds;

/** `fieldbook publish KIND -o FILE`: builds the handbook in another format. The output is reproducible. */
export const addPublish: AddCommand = (program, terminal, _exitStatus, environment) => {
  const publish = program.command("publish");
  for (const [kind, description] of Object.entries(kinds)) {
    const isDir = kind === "site" || kind === "figures";
    publish
      .command(kind)
      .description(description)
      .requiredOption("-o, --output <path>", isDir ? "the directory to create" : "the file to write")
      .option("--force", kind === "site" ? "replace an existing site" : "overwrite an existing file")
      .option("--edition <dir>", `the edition to publish (default: ${editionDefault})`)
      .addOption(createLensOption(kind as Kind))
      .addOption(createCoreOption(kind as Kind))
      .action(async ({ output, force, lens, core, edition: dir }: PublishOptions) => {
        if (lens !== undefined && !isLens(lens)) {
          throw new UserError(`Unknown lens "${lens}". Lenses: ${lenses.join(", ")}.`);
        }
        const edition = findEditionDir(dir, environment);
        await write(kind as Kind, output, force === true, { edition, lens, isCore: core === true });
        terminal.out(`Wrote ${output}.\n`);
      });
  }
};

interface PublishOptions {
  readonly output: string;
  readonly force?: true;
  readonly edition?: string;
  readonly lens?: string;
  readonly core?: true;
}

/** The part of the book to include. */
interface Selection {
  readonly edition: string | undefined;
  readonly lens: Lens | undefined;
  readonly isCore: boolean;
}

const isBook = (kind: Kind): boolean => kind === "pdf" || kind === "epub" || kind === "html";

const hasShortBook = (kind: Kind): boolean => kind === "pdf" || kind === "epub";

const createCoreOption = (kind: Kind): Option =>
  new Option("--core", "include only the short book's lessons").hideHelp(!hasShortBook(kind));

/** Only the book formats take `--lens`. The others always cover one fixed lens or all of them. */
function createLensOption(kind: Kind): Option {
  const option = new Option("--lens <lens>", `include text for one audience: ${lenses.join(", ")} (default: all)`);
  return isBook(kind) ? option : option.hideHelp();
}

function assertSelection(kind: Kind, { lens, isCore }: Selection): void {
  if (lens !== undefined && !isBook(kind)) {
    throw new UserError(`--lens works with pdf, epub, and html, not with ${kind}.`);
  }
  if (isCore && !hasShortBook(kind)) throw new UserError(`--core works with pdf and epub, not with ${kind}.`);
  if (isCore && lens !== undefined) throw new UserError("The short book has no lenses. Remove --core or --lens.");
}

async function write(kind: Kind, output: string, force: boolean, selection: Selection): Promise<void> {
  assertSelection(kind, selection);
  const { edition, lens, isCore } = selection;
  const siteUrl = isCore ? readPublicUrl() : undefined;
  if (kind === "site") return publishSite(edition, output, force);
  assertWritable(output, force);
  if (kind === "pdf" || kind === "summary") installSkipped("pdfjs-dist", "the browser that prints PDFs");
  const {
    bookEpub,
    bookHtml,
    bookInOne,
    bookPdf,
    claimFigures,
    offlineZip,
    shortBookEpub,
    shortBookPdf,
    summaryPdf,
    whyNoChromium,
  } = await loadPublish();
  if (kind === "zip") {
    return writeFile(output, await withFreshBuild(edition, offlineZip), force);
  }
  if ((kind === "pdf" || kind === "summary") && whyNoChromium !== undefined) throw new UserError(`${whyNoChromium}.`);
  const book = await readBook(edition, kind);
  switch (kind) {
    case "pdf":
      return writeFile(output, await (isCore ? shortBookPdf(book, siteUrl) : bookPdf(book, lens)), force);
    case "summary":
      return writeFile(output, await summaryPdf(book), force);
    case "epub":
      return writeFile(output, isCore ? shortBookEpub(book, siteUrl) : bookEpub(book, lens), force);
    case "html":
      return writeFile(output, bookHtml(bookInOne(book, lens)), force);
    case "figures":
      mkdirSync(output, { recursive: true });
      for (const [name, html] of claimFigures(book)) writeFile(join(output, name), html, force);
  }
}

async function readBook(edition: string | undefined, kind: Kind) {
  (await import("@fieldbook/site/static")).useShippedResults();
  return (await loadPublish()).readSiteBook(edition ?? "", { isChaptersOnly: isBook(kind) });
}
