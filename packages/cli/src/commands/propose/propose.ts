import { bookDir } from "@fieldbook/book/dir";
import type { EditionBook } from "@fieldbook/content";
import { extractSuggestionWithTabs, isUnedited, withoutCellMarks } from "@fieldbook/content/discussion";
import { useShippedResults } from "@fieldbook/site/static";
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { AddCommand } from "../../command-line.ts";
import { readTextFile } from "../../files.ts";
import { editionDefault, findEditionDir } from "../../find-edition.ts";
import { UserError } from "../../terminal.ts";
import { completeSuggestion, describeRemovals } from "./complete-suggestion.ts";
import { findPage, loadEdition } from "./propose-edition.ts";
import { isReviews, isServiceReviews, proposeReviews, saveServiceReviews } from "./propose-reviews.ts";
import { proposeText } from "./propose-text.ts";
import type { Proposal } from "./propose-text.ts";

interface ProposeOptions {
  readonly output: string;
  readonly post?: string;
  readonly replace?: string;
  readonly edition?: string;
  readonly override?: true;
  readonly force?: true;
}

/** `fieldbook propose THREAD -o FILE.patch`: turns a thread's suggestion or signed reviews into a patch. */
export const addPropose: AddCommand = (program, terminal, _exitStatus, environment) => {
  program
    .command("propose")
    .argument("<thread>", "a thread URL, a server's /api/v1/reviews URL, or a file with the response")
    .requiredOption("-o, --output <file>", "the patch to write, for git apply")
    .option("--post <number>", "the post number (default: the latest post with a suggestion)")
    .option("--replace <words>", "the part of the quoted text that the suggestion replaces")
    .option("--edition <dir>", `patch this edition's ledger and pages (default: ${editionDefault})`)
    .option("--override", "change the handbook's text in your edition, instead of in the handbook")
    .option("--force", "overwrite an existing file")
    .action(async (source: string, options: ProposeOptions) => {
      if (options.post !== undefined && !/^[1-9]\d{0,5}$/.test(options.post)) {
        throw new UserError(`--post takes a post number, starting at 1; got "${options.post}".`);
      }
      const response = await readResponse(source);
      useShippedResults();
      if (isServiceReviews(response)) {
        terminal.out(saveServiceReviews(response, options));
        return;
      }
      const dir = findEditionDir(options.edition, environment);
      const edition = dir === undefined ? undefined : await loadEdition(dir);
      if (isReviews(response)) {
        terminal.out(await proposeReviews(response, options, edition));
        return;
      }
      if (options.override === true && edition === undefined)
        throw new UserError("--override needs an edition. Run this in the edition's directory, or pass --edition.");
      const proposal = readProposal(response, source, options, edition);
      await proposeText(proposal, edition, options, terminal);
      terminal.out(describeChange(proposal));
    });
};

function describeChange({ quote, suggestion }: Proposal): string {
  const after = withoutCellMarks(quote, suggestion);
  return `- ${JSON.stringify(quote)}\n+ ${JSON.stringify(after)}\n${describeRemovals(quote, after)}`;
}

const isRecord = (data: unknown): data is Readonly<Record<string, unknown>> =>
  typeof data === "object" && data !== null;

/** @throws UserError if the thread isn't anchored to a sentence or has no suggestion. */
function readProposal(
  data: unknown,
  source: string,
  { post, replace }: ProposeOptions,
  edition?: EditionBook,
): Proposal {
  const thread = isRecord(data) && isRecord(data["thread"]) ? data["thread"] : data;
  const posts = isRecord(data) && Array.isArray(data["posts"]) ? (data["posts"] as readonly unknown[]) : [];
  const anchor = isRecord(thread) ? thread["anchor"] : undefined;
  const selectors =
    isRecord(anchor) && Array.isArray(anchor["selector"]) ? (anchor["selector"] as readonly unknown[]) : [];
  const findSelector = (type: string) => selectors.filter(isRecord).find((selector) => selector["type"] === type);
  const quote = findSelector("TextQuoteSelector")?.["exact"];
  const chapter = isRecord(thread) ? thread["chapter"] : undefined;
  if (typeof chapter !== "string" || typeof quote !== "string") {
    throw new UserError(
      `${source}: the thread isn't attached to a sentence, so there's nothing for a suggestion to replace.`,
    );
  }
  const isInBook = /^[a-z0-9-]+\/[a-z0-9-]+$/.test(chapter) && existsSync(join(bookDir, `${chapter}.md`));
  if (!isInBook && (edition === undefined || findPage(edition, chapter) === undefined)) {
    throw new UserError(`${source}: this book has no chapter "${chapter}". For an edition's page, pass --edition.`);
  }
  const chosen = post === undefined ? posts : posts.slice(Number(post) - 1, Number(post));
  const suggestion = chosen
    .map((item) =>
      isRecord(item) && typeof item["body"] === "string" ? extractSuggestionWithTabs(item["body"]) : undefined,
    )
    // A prefilled block that nobody edited suggests nothing.
    .findLast((candidate) => candidate !== undefined && !isUnedited(quote, candidate));
  if (suggestion === undefined && post !== undefined) {
    throw new UserError(
      `${source}: post ${post} of ${posts.length} has no suggestion. Omit --post to use the latest suggestion.`,
    );
  }
  if (suggestion === undefined) {
    throw new UserError(
      `${source}: no post has a suggestion. A suggestion is a code block that starts with \`\`\`suggestion.`,
    );
  }
  const { value, refinedBy } = findSelector("FragmentSelector") ?? {};
  const start = isRecord(refinedBy) ? refinedBy["start"] : undefined;
  return {
    chapter,
    quote,
    block: typeof value === "string" ? value : undefined,
    offset: typeof start === "number" ? start : undefined,
    suggestion: completeSuggestion(quote, suggestion, replace),
    part: replace === undefined ? undefined : { quote: replace, suggestion },
  };
}

/** Reads JSON from a thread's page URL, an API URL, or a file. */
async function readResponse(source: string): Promise<unknown> {
  const text = /^https?:\/\//.test(source) ? await fetchResponse(source) : readTextFile(source);
  try {
    return JSON.parse(text) as unknown;
  } catch {
    throw new UserError(`${source}: not valid JSON. Save the server's response to GET /api/v1/threads/ID.`);
  }
}

const timeoutMs = 10_000;

/** A team server requires a token, which comes from FIELDBOOK_TOKEN. */
async function fetchResponse(source: string): Promise<string> {
  const url = new URL(source);
  url.hash = "";
  url.pathname = url.pathname.replace(/^\/threads\/([0-9a-f-]{36})\/?$/, "/api/v1/threads/$1");
  const token = process.env["FIELDBOOK_TOKEN"];
  const headers = new Headers(token === undefined ? [] : [["Authorization", `Bearer ${token}`]]);
  try {
    const response = await fetch(url, { headers, signal: AbortSignal.timeout(timeoutMs) });
    if (response.ok) return await response.text();
    const hint = [401, 403].includes(response.status) ? " Set FIELDBOOK_TOKEN to one of your access tokens." : "";
    throw new UserError(`${url.href} returned ${response.status}.${hint}`);
  } catch (error) {
    if (error instanceof UserError) throw error;
    const cause = error instanceof Error && error.cause instanceof Error ? error.cause : error;
    throw new UserError(`Can't read ${url.href}: ${cause instanceof Error ? cause.message : String(cause)}.`);
  }
}
