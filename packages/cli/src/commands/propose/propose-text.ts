/** Writes the patch for a suggested edit. */
import { bookDir } from "@fieldbook/book/dir";
import { applySuggestion, assembleBook } from "@fieldbook/content";
import type { EditionBook } from "@fieldbook/content";
import {
  applyEdit,
  editHeading,
  findQuotes,
  findSourceDir,
  getEditedFile,
  planEdit,
  requireOneMatch,
  setTitle,
  withLocation,
} from "@fieldbook/content/edits";
import type { EditTarget } from "@fieldbook/content/edits";
import { parseAnswerFile } from "@fieldbook/content/answer-file";
import assert from "node:assert";
import { join } from "node:path";
import { loadClaims } from "../../load-claims.ts";
import type { Terminal } from "../../terminal.ts";
import { findMatches } from "./find-target.ts";
import type { Match, QuotedText } from "./find-target.ts";
import { findPage, writeEditionPatch } from "./propose-edition.ts";
import { writePatch } from "./write-patch.ts";
import { readFileToEdit } from "../../files.ts";

export interface Proposal extends QuotedText {
  readonly chapter: string;
  readonly suggestion: string;
  /** The words in `--replace`, and the suggestion for only those. */
  readonly part?: { readonly quote: string; readonly suggestion: string } | undefined;
}

interface TextOptions {
  readonly output: string;
  readonly force?: true;
  readonly override?: true;
}

async function findTarget(proposal: Proposal, edition: EditionBook | undefined, options: TextOptions): Promise<Match> {
  const { chapter, quote } = proposal;
  const page = edition && findPage(edition, chapter);
  const matches = page === undefined ? [] : findMatches(page, proposal, edition?.pages);
  if (matches.length > 0 || page?.isEditionPage === true || options.override === true)
    return requireOneMatch(matches, quote, page?.path ?? `book/${chapter}.md`);
  // The handbook's text can still be corrected after an edition has replaced it.
  const stock = findPage(assembleBook(bookDir, await loadClaims()), chapter);
  return requireOneMatch(stock === undefined ? [] : findMatches(stock, proposal), quote, `book/${chapter}.md`);
}

const describeLostMarkup = (markup: string | undefined): string =>
  markup === undefined
    ? ""
    : `It replaces markup: ${markup}\nMake sure that nothing you need is lost, such as a link or a citation.\n`;

/** An answer's title is in its front matter, and not in its Markdown. */
function editAnswerTitle(text: string, { source, path }: Match, { quote, suggestion }: Proposal) {
  const title = applySuggestion(parseAnswerFile(text, source.file).title, quote, suggestion.trim(), path);
  return {
    after: setTitle(text, title.text),
    line: text.split("\n").findIndex((line) => line.startsWith("title:")) + 1,
    lostMarkup: title.tookMarkup ? title.replaced : undefined,
  };
}

/** A thread's quote has no tabs between a table's cells, so there the words in `--replace` say which cell changes. */
function planProposal(target: EditTarget, { suggestion, part }: Proposal, options: Parameters<typeof planEdit>[2]) {
  const { block, quote } = target;
  const spans = block.kind === "table" && part !== undefined ? findQuotes(block.text, part.quote) : [];
  const span = spans.find(({ start, end }) => quote.start <= start && end <= quote.end);
  if (part === undefined || span === undefined) return planEdit(target, suggestion, options);
  return planEdit({ ...target, quote: span }, part.suggestion, options);
}

function editHandbookFile(fileText: string, match: Match, proposal: Proposal) {
  if (match.block.answers !== undefined) return editAnswerTitle(fileText, match, proposal);
  const options = { allowsMarkup: true, editsHandbook: true };
  const { edit, ...notes } = withLocation(match, () => planProposal({ ...match, fileText }, proposal, options));
  const after = applyEdit(edit, fileText).get(match.source.file);
  assert(after !== undefined, "An edit to the handbook changes the block's own file, and is never an override.");
  return { ...notes, after };
}

/** Prints where the edit is, and how to apply its patch. */
export async function proposeText(
  proposal: Proposal,
  edition: EditionBook | undefined,
  options: TextOptions,
  terminal: Terminal,
): Promise<void> {
  const match = await findTarget(proposal, edition, options);
  const { source, path } = match;
  const sourceDir = findSourceDir(source, edition, bookDir);
  const fileText = readFileToEdit(join(sourceDir, source.file));
  if (edition === undefined || (source.edition === undefined && options.override !== true)) {
    const { after, line, lostMarkup } = editHandbookFile(fileText, match, proposal);
    await writePatch({ file: source.file, before: fileText, after }, options);
    terminal.out(`${path}:${line}. ${describeLostMarkup(lostMarkup)}Apply it: git apply ${options.output}\n`);
    if (edition !== undefined)
      terminal.err("This changes the handbook itself. To change only your edition, pass --override.\n");
    return;
  }
  const dir = source.edition === undefined ? edition.edition.dir : sourceDir;
  const { files, line, lostMarkup } = withLocation(match, () => {
    if (match.heading !== undefined) {
      const { after, ...notes } = editHeading(fileText, match.heading, match.quote, proposal.suggestion.trim());
      return { ...notes, files: new Map([[source.file, after]]) };
    }
    const { edit, ...notes } = planProposal({ ...match, fileText }, proposal, { allowsMarkup: true });
    return { ...notes, files: applyEdit(edit, readFileToEdit(join(dir, getEditedFile(edit)))) };
  });
  const location = source.edition === undefined ? `An override of ${path}:${line}` : `${path}:${line}`;
  terminal.out(`${location}. ${describeLostMarkup(lostMarkup)}Apply it: ${writeEditionPatch(dir, files, options)}\n`);
}
