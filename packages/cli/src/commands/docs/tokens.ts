/**
 * API tokens for private servers. A cloned repository can name any URL, in `.fieldbook.yaml` or in a command that it
 * tells an assistant to run. So a token is only sent to the origin that its user paired it with.
 */
import { existsSync } from "node:fs";
import { createInterface } from "node:readline";
import type { Environment } from "../../command-line.ts";
import { readTextFile } from "../../files.ts";
import { UserError } from "../../terminal.ts";
import type { Terminal } from "../../terminal.ts";
import { fetchDocs } from "./fetch-docs.ts";
import { locatePrivateFile, writePrivateFile } from "./private-files.ts";
import { writeCopy } from "./saved-copy.ts";

const locateToken = (site: string, environment: Environment): string =>
  locatePrivateFile("tokens", new URL(site).origin, environment);

function parseToken(text: string, name: string): string {
  if (/^[\w-]+$/.test(text.trim())) return text.trim();
  throw new UserError(`${name} isn't a token. Copy the whole token, which starts with fieldbook_.`);
}

/** Returns FIELDBOOK_TOKEN if FIELDBOOK_DOCS has the site's origin, or else the token that was saved for that origin. */
export function findToken(site: string, environment: Environment): string | undefined {
  const { FIELDBOOK_TOKEN: token, FIELDBOOK_DOCS: issuer = "" } = environment;
  if (token && URL.canParse(issuer) && new URL(issuer).origin === new URL(site).origin)
    return parseToken(token, "FIELDBOOK_TOKEN");
  const file = locateToken(site, environment);
  return existsSync(file) ? parseToken(readTextFile(file), file) : undefined;
}

/** Returns a hint if FIELDBOOK_TOKEN is set, but no token was sent to the site. */
export function explainWithheldToken(site: string, environment: Environment): string | undefined {
  if (!environment["FIELDBOOK_TOKEN"] || findToken(site, environment) !== undefined) return undefined;
  return `FIELDBOOK_TOKEN wasn't sent, because it only goes to the server in FIELDBOOK_DOCS. If the token is for this server, set FIELDBOOK_DOCS=${site} too.`;
}

/** Reads a line from stdin without echoing it. */
export async function promptForToken(site: string, terminal: Terminal): Promise<string> {
  const { isTTY } = process.stdin;
  const lines = createInterface({ input: process.stdin, terminal: isTTY });
  if (isTTY) terminal.err(`Paste a token from ${site}account/ and press Enter. It won't be shown.\n`);
  try {
    for await (const line of lines) return parseToken(line, "That");
  } finally {
    lines.close();
  }
  throw new UserError(`No token was entered. Create one at ${site}account/, and paste it or pipe it to this command.`);
}

/** Saves a token and a first copy, once the server has accepted the token. Returns the message to print. */
export async function logIn(site: string, token: string, environment: Environment): Promise<string> {
  const copy = await fetchDocs(site, token);
  const file = locateToken(site, environment);
  writePrivateFile(file, token);
  writeCopy(locatePrivateFile("docs", site, environment), copy);
  return `Saved the token for ${new URL(site).origin} in ${file}.\nTo use this handbook in a repository, commit a .fieldbook.yaml with this line:\n\n  edition: ${site}\n`;
}
