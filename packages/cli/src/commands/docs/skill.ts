import { fileURLToPath } from "node:url";
import { readTextFile } from "../../files.ts";

const packageFiles = new URL("../../../package-files/", import.meta.url);

export const readSkill = (): string => readTextFile(fileURLToPath(new URL("SKILL.md", packageFiles)));

const quoteForShell = (text: string): string =>
  /^[\w./:@-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;

/**
 * Returns the skill for an edition.
 *
 * @param from The `--from` to add to its commands, unless a file in the repository selects the edition.
 */
export function formatEditionSkill(title: string, from: string | undefined): string {
  const flag = from === undefined ? "" : ` --from ${quoteForShell(from)}`;
  return readSkill()
    .replaceAll("npx --no -- fieldbook docs", (command) => command + flag)
    .replace(
      "It may be this organization's edition",
      () => `It's ${JSON.stringify(title)}, this organization's edition`,
    );
}
