import { readFileSync } from "node:fs";
import { join } from "node:path";

/** Matches npx with any flags, and then our name or a placeholder that a template fills in. */
const npxCommand = /\bnpx\s+(?:-[\w-]*\s+)*(?:fieldbook\b|\$\{)/g;

/** Lists the npx commands that could download the npm package named `fieldbook`, which isn't ours. */
export const findBareNpx = (text: string): readonly string[] =>
  // Highlighting wraps each word in a tag, and JSON escapes line breaks.
  (
    text
      .replaceAll(/<\/?span[^>]*>/g, "")
      .replaceAll(String.raw`\n`, "\n")
      .match(npxCommand) ?? []
  ).filter((command) => !command.startsWith("npx --no-install "));

/** The handbook's text that an edition has pinned, which can be from an earlier release. */
const releasedText = /(?:^|\/)base\/[0-9a-f]{12}\.txt$/;

/** Lists the files that have such a command. Their paths are relative to `dir`. */
export const listFilesWithBareNpx = (dir: string, files: readonly string[]): readonly string[] =>
  files.filter((file) => !releasedText.test(file) && findBareNpx(readFileSync(join(dir, file), "utf8")).length > 0);
