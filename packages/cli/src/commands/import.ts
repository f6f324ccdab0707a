import { decodeInput } from "@fieldbook/input";
import { formatImportNotes, importGraph, maxImportBytes } from "@fieldbook/playground/import";
import type { Command } from "commander";
import { basename } from "node:path";
import { readFileBytes, writeFile } from "../files.ts";
import type { Terminal } from "../terminal.ts";
import { UserError } from "../terminal.ts";

interface ImportOptions {
  readonly output?: string;
  readonly entry?: readonly string[];
  readonly dependsOn?: true;
  readonly force?: true;
  readonly json?: true;
}

/** Adds `fieldbook import`. */
export function addImport(program: Command, terminal: Terminal): void {
  program
    .command("import")
    .argument("<file>", "OTLP or Jaeger traces as JSON, or a Compose file; see docs/guides/import.md")
    .option("-o, --output <file>", "the service graph to write (default: standard output)")
    .option(
      "--entry <service>",
      "for a Compose file, a service that users call (repeatable)",
      (name: string, names: readonly string[] | undefined) => [...(names ?? []), name],
    )
    .option("--depends-on", "for a Compose file, treat depends_on and links as calls")
    .option("--force", "overwrite an existing file")
    .option("--json", "print the graph, guesses, and omissions as JSON")
    .action((file: string, { output, entry, dependsOn, force, json }: ImportOptions) => {
      const content = decodeInput(readFileBytes(file, maxImportBytes, "Export fewer traces."), file);
      const imported = importGraph(content, basename(file), { entries: entry, dependsOn });
      if (imported.format === "graph") {
        throw new UserError(`${file} is already a service graph. Run it with: fieldbook simulate ${file}`);
      }
      if (imported.format !== "compose" && (entry !== undefined || dependsOn === true)) {
        throw new UserError(
          `--entry and --depends-on only apply to a Compose file, and ${file} isn't one. Remove them.`,
        );
      }
      if (output !== undefined) writeFile(output, imported.text, force === true);
      if (json === true) terminal.out(`${JSON.stringify(imported, undefined, 2)}\n`);
      else if (output === undefined) terminal.out(imported.text);
      else {
        const start =
          (imported.unknown ?? []).length > 0
            ? 'The graph is incomplete. Resolve the items under "Unknown" and replace'
            : "Replace";
        const next = `Wrote ${output}, a draft of the call graph. ${start} the values marked "# guessed", then run: fieldbook simulate ${output}`;
        terminal.out(`${formatImportNotes(imported).join("\n")}\n\n${next}\n`);
      }
    });
}
