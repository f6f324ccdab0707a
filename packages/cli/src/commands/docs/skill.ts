import { quoteForShell } from "@fieldbook/kernel/internal";
import { fileURLToPath } from "node:url";
import type { Environment } from "../../command-line.ts";
import { readTextFile } from "../../files.ts";
import type { Terminal } from "../../terminal.ts";
import { findSource } from "./find-source.ts";
import { describeStaleness, loadDocs } from "./load-docs.ts";

const packageFiles = new URL("../../../package-files/", import.meta.url);

/** Returns the skill, adapted to the selected edition. */
export async function createSkill(
  from: string | undefined,
  environment: Environment,
  terminal: Terminal,
): Promise<string> {
  let skill = readTextFile(fileURLToPath(new URL("SKILL.md", packageFiles)));
  // This rejects a URL with credentials before it can be copied into the skill.
  const source = findSource(from, environment, process.cwd());
  if (source === undefined) return skill;
  // An assistant finds a file in the repository by itself, but may not have this shell's variables.
  const argument = from || environment[source.namedBy];
  if (argument)
    skill = skill.replaceAll(
      "npx --no-install fieldbook docs",
      (command) => `${command} --from ${quoteForShell(argument)}`,
    );
  const { docs, stale } = await loadDocs(source, environment, terminal);
  if (stale !== undefined) terminal.err(`${describeStaleness(stale)}\n`);
  return `${skill}\nThe handbook is ${JSON.stringify(docs.title)}, this organization's edition.\n`;
}
