/** The directory that `fieldbook faults --output` writes to. */
import { createHash } from "node:crypto";
import { accessSync, constants, existsSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { UserError } from "../../terminal.ts";

/** Appends a checksum to a graph, so that a later run can tell whether the user has edited it. */
export function addChecksum(graph: string): string {
  const checksum = createHash("sha256").update(graph).digest("hex").slice(0, 16);
  return `${graph}# fieldbook faults only replaces this file while it matches this checksum: ${checksum}\n`;
}

function isUnedited(text: string): boolean {
  const graph = text.replaceAll("\r\n", "\n");
  return graph === addChecksum(graph.replace(/[^\n]*\n$/, ""));
}

/** For each file that a run replaces, whether its text is an earlier run's. Other tools use these names too. */
const isReplaceable: Readonly<Record<string, (text: string) => boolean>> = {
  "report.html": (text) => text.includes("The results only cover the sample requests."),
  "findings.json": (text) => text.includes('"fieldbook-faults/'),
  "junit.xml": (text) => text.includes('name="fieldbook faults"'),
  "graph.yaml": isUnedited,
};

/** Creates the directory. @throws UserError if it isn't writable, or if writing to it would destroy the user's work. */
export function prepareOutputDir(dir: string): void {
  try {
    mkdirSync(dir, { recursive: true });
    accessSync(dir, constants.W_OK);
  } catch (error) {
    throw new UserError(`--output: Can't write to ${dir} (${(error as Error).message}). Choose another directory.`);
  }
  for (const [name, canReplace] of Object.entries(isReplaceable)) {
    const path = join(dir, name);
    const text = existsSync(path) ? readFileSync(path, "utf8") : "";
    // The shell creates an empty file for a redirect such as `> out/junit.xml`.
    if (text === "" || canReplace(text)) continue;
    throw new UserError(
      `--output would overwrite ${path}, which may have your own work in it. Move or delete it, or choose another directory.`,
    );
  }
}
