import { Option } from "commander";
import type { AddCommand } from "../../command-line.ts";
import { UserError } from "../../terminal.ts";
import { readSource } from "./answer-source.ts";
import { parseSiteUrl } from "../../find-edition.ts";
import { findSource } from "./find-source.ts";
import { describeStaleness, loadDocs } from "./load-docs.ts";
import type { LoadedDocs } from "./load-docs.ts";
import { findCompany, listPages, parseId, readSection } from "./look-up.ts";
import { readOwnDocs } from "./own-docs.ts";
import type { Docs } from "./read-docs.ts";
import { addLabel, searchDocs } from "./search-docs.ts";
import { createSkill } from "./skill.ts";
import { logIn, promptForToken } from "./tokens.ts";

interface DocsOptions {
  readonly from?: string;
  readonly login?: string;
  readonly skill?: true;
  readonly source?: true;
  readonly json?: true;
}

const examples = `
Examples:
  fieldbook docs "when should a service shed load"
  fieldbook docs 'FATAL: sorry, too many clients already'
  fieldbook docs 'robust/overload#backpressure'
  fieldbook docs docs/guides/faults.md
  fieldbook docs --source answers/a-manual-failover > answers/a-manual-failover.md`;

function respond(docs: Docs, input: string): { json: object; text: string; isEmpty?: boolean } {
  if (input === "") {
    const pages = listPages(docs);
    const width = Math.max(...pages.map(({ id }) => id.length));
    return {
      json: { pages },
      text: [
        docs.title,
        ...pages.map(({ id, title, company }) => `${id.padEnd(width)}  ${addLabel(title, company)}`),
      ].join("\n"),
    };
  }
  const id = parseId(docs, input);
  if (id !== undefined) {
    return {
      json: { id, company: findCompany(docs, id), text: readSection(docs, id) },
      text: `${readSection(docs, id, true)}\n\n(${docs.title}, ${id})`,
    };
  }
  return searchDocs(docs, input);
}

/** Adds `fieldbook docs`, which searches and prints the handbook and the manuals. */
export const addDocs: AddCommand = (program, terminal, exitStatus, environment) => {
  program
    .command("docs")
    .argument(
      "[question...]",
      "a question, an error message, or the ID or URL of a page or section (default: list the pages)",
    )
    .option(
      "--from <source>",
      "an edition's directory, a built site, or a URL (default: FIELDBOOK_DOCS, FIELDBOOK_EDITION, the nearest .fieldbook.yaml or edition.yaml, or the included handbook)",
    )
    .addOption(
      new Option("--login <url>", "save a private server's token, read from stdin").conflicts([
        "from",
        "skill",
        "json",
      ]),
    )
    .addOption(new Option("--skill", "print the skill file for coding assistants").conflicts("json"))
    .addOption(
      new Option(
        "--source",
        "print one of the included handbook's answers as a file for your edition's answers/",
      ).conflicts(["from", "login", "skill", "json"]),
    )
    .option("--json", "print the result as JSON")
    .addHelpText("after", examples)
    .action(async (words: readonly string[], options: DocsOptions) => {
      if (words.length > 0 && (options.skill === true || options.login !== undefined))
        throw new UserError(`--${options.skill ? "skill" : "login"} doesn't take a question. Remove one of them.`);
      if (options.login !== undefined) {
        const site = parseSiteUrl(options.login, "--login");
        return terminal.out(await logIn(site, await promptForToken(site, terminal), environment));
      }
      if (options.skill === true) return terminal.out(await createSkill(options.from, environment, terminal));
      if (options.source === true) return terminal.out(await readSource(words.join(" ").trim()));
      const found = findSource(options.from, environment, process.cwd());
      const { docs, source, stale }: LoadedDocs =
        found === undefined ? { docs: await readOwnDocs() } : await loadDocs(found, environment, terminal);
      // An assistant may only read stdout, so the warning goes there unless it would corrupt the JSON.
      const warn = options.json === true ? terminal.err : terminal.out;
      if (stale !== undefined) warn(`${describeStaleness(stale)}\n\n`);
      const { json, text, isEmpty } = respond(docs, words.join(" ").trim());
      if (options.json === true)
        terminal.out(`${JSON.stringify({ handbook: docs.title, source, stale, ...json }, null, 2)}\n`);
      else terminal.out(source === undefined ? `${text}\n` : `${text}\n\nEdition: ${docs.title} (${source})\n`);
      if (isEmpty === true) exitStatus.code = 1;
    });
};
