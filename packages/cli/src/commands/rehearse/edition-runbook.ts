/** Chooses the steps for `--runbook` without a file. A verdict on the stock steps mustn't be taken for an edition's. */
import type { AnswerPage, Block, EditionBook } from "@fieldbook/content";
import { parseRunbookSteps } from "@fieldbook/content/runbook-steps";
import { quoteForShell } from "@fieldbook/kernel/internal";
import type { Incident } from "@fieldbook/rehearse";
import { dirname, join, relative } from "node:path";
import type { Environment } from "../../command-line.ts";
import { findEdition } from "../../find-edition.ts";
import { loadClaims } from "../../load-claims.ts";
import { UserError } from "../../terminal.ts";
import { findSource } from "../docs/find-source.ts";
import { readMarkdownFile } from "./markdown-file.ts";
import type { RunbookSource } from "./runbook-source.ts";

interface IncidentRunbook extends Pick<Incident, "name" | "runbook"> {
  /** Replaces `fieldbook rehearse` in the suggested command. */
  readonly command?: string;
}

const formatRehearse = ({ name, command = "fieldbook rehearse" }: IncidentRunbook): string => `${command} ${name}`;

const listHashes = (blocks: readonly Block[]): string => blocks.map(({ hash }) => hash).join();

function listContent(block: Block): Parameters<typeof parseRunbookSteps>[0] {
  if (block.kind === "lens") return block.blocks.flatMap(listContent);
  return block.kind === "heading" || block.kind === "claim" ? [] : [block.content];
}

/** Lists everything on a page that a rehearsal acts on. A block's hash leaves out its language and its marks. */
const describeSteps = ({ body }: AnswerPage): string =>
  JSON.stringify(
    parseRunbookSteps(body.flatMap(listContent))
      .filter(({ kind }) => kind === "step" || kind === "other")
      .map(({ language, mark, code, expected, advice }) => [language, mark, code, expected, advice !== undefined]),
  );

/** Whether a page has our steps beside the edition's, as it does when an override's target is gone. */
const hasLostOverride = ({ body }: AnswerPage): boolean =>
  body.some(({ override }) => override?.state === "base gone" || override?.keepsOriginal === true);

/** Returns a command that tests the page as an edition's readers see it, wherever its text comes from. */
const formatPipedCommand = (incident: IncidentRunbook, source: string): string =>
  `fieldbook docs --from ${quoteForShell(source)} ${quoteForShell(incident.runbook)} | ${formatRehearse(incident)} --runbook /dev/stdin`;

/** Returns the path of the file in `answers/` that holds a whole page, if there is one. */
function findAnswerFile({ body }: AnswerPage, { edition }: EditionBook): string | undefined {
  const override = body[0]?.override;
  if (override?.file === undefined || body.some((block) => block.override !== override)) return undefined;
  // The path starts with the name of its edition, which may be a base edition in a sibling directory.
  return join(dirname(edition.dir), override.location.path);
}

const getStockRunbook = ({ runbook }: IncidentRunbook): RunbookSource => ({
  isStock: true,
  name: `Fieldbook's stock runbook, ${runbook}`,
});

/** Returns a page's Markdown as `fieldbook docs` prints it. */
async function renderPage(editionDir: string, { id }: AnswerPage): Promise<string> {
  const [{ renderDocs }, { parseId, readSection }] = await Promise.all([
    import("../docs/own-docs.ts"),
    import("../docs/look-up.ts"),
  ]);
  const docs = await renderDocs(editionDir);
  return readSection(docs, parseId(docs, id)!);
}

async function readEditionRunbook(incident: IncidentRunbook, editionDir: string, cwd: string): Promise<RunbookSource> {
  const { bookDir } = await import("@fieldbook/book/dir");
  const { assembleBook, listAnswerPages } = await import("@fieldbook/content");
  const { readEditionBook, useShippedResults } = await import("@fieldbook/site/static");
  useShippedResults();
  const claims = await loadClaims();
  const book = readEditionBook(editionDir, claims);
  const stock = listAnswerPages(assembleBook(bookDir, claims)).find(
    ({ chapter, heading }) => `${chapter.id}#${heading.id}` === incident.runbook,
  )!;
  const page = listAnswerPages(book).find(({ id }) => id === stock.id);
  const title = `"${book.edition.title}"`;
  const command = `${formatRehearse(incident)} --runbook FILE`;
  if (page === undefined) throw new UserError(`${title} leaves out this runbook. To test yours, run:\n  ${command}`);
  const hasStockSteps = describeSteps(page) === describeSteps(stock);
  if (hasStockSteps && listHashes(page.body) === listHashes(stock.body)) return getStockRunbook(incident);
  const file = findAnswerFile(page, book);
  if (file !== undefined) return { name: relative(cwd, file), markdown: readMarkdownFile(file, "Pass one runbook.") };
  const fix = `write your steps as sh blocks in a file, and run:\n  ${command}`;
  if (hasLostOverride(page)) {
    throw new UserError(
      `${title} changes this runbook, but that change no longer fits, so its page also has the stock steps. To see why, run \`fieldbook edition status\`. Or ${fix}`,
    );
  }
  if (!hasStockSteps) return { name: `${page.id} in ${title}`, markdown: await renderPage(editionDir, page) };
  const warning = `${title} changes this runbook's text, but its page still has our commands. To test other steps, ${fix}`;
  return { ...getStockRunbook(incident), warning };
}

/**
 * Returns the runbook that the current edition's readers see for an incident. It never contacts a server.
 *
 * @throws UserError or ContentError if there's an edition, but its runbook can't be read
 */
export async function findCurrentRunbook(
  incident: IncidentRunbook,
  environment: Environment,
  cwd: string,
): Promise<RunbookSource> {
  const source = findEdition(environment, cwd) ?? findSource(undefined, environment, cwd);
  if (source === undefined) return getStockRunbook(incident);
  if (source.kind === "edition") return readEditionRunbook(incident, source.location, cwd);
  throw new UserError(
    `${source.namedBy} selects ${source.location}, which may have its own version of this runbook. To test the commands on its page, run:
  ${formatPipedCommand(incident, source.location)}`,
  );
}
