import { pluralize } from "@fieldbook/kernel/internal";
import { toPrintable } from "@fieldbook/kernel/printable";
import { buildReport, lacksVerdict, parseAccepted } from "@fieldbook/probe";
import type { Result } from "@fieldbook/probe";
import { existsSync, realpathSync, statSync } from "node:fs";
import { assertWritable, readFileToEdit, readTextFile, writeFile } from "../../files.ts";

export const acceptedFile = "probe-accepted.txt";

export interface AcceptedOptions {
  readonly accepted?: string;
  readonly writeAccepted?: true;
  readonly case?: string;
}

export function readAccepted({ accepted, writeAccepted }: AcceptedOptions): string[] {
  const path = accepted ?? acceptedFile;
  if (writeAccepted) assertWritable(path, true);
  const isOptional = accepted === undefined || writeAccepted === true;
  if (isOptional && !existsSync(path)) return [];
  // A file that can't take the new keys is reported before the run.
  if (writeAccepted) readFileToEdit(path);
  return parseAccepted(readTextFile(path), path);
}

function append(path: string, lines: readonly string[]): void {
  if (!existsSync(path)) return writeFile(path, `${lines.join("\n")}\n`, true);
  const text = readFileToEdit(path);
  const newline = text.includes("\r\n") ? "\r\n" : "\n";
  const added = [...(/[^\n]$/.test(text) ? [""] : []), ...lines, ""].join(newline);
  writeFile(realpathSync(path), text + added, true, statSync(path).mode);
}

/**
 * Appends the keys that the file doesn't accept yet, and returns a message that lists them. It never removes a line,
 * because this run may have left out the case that the line is for.
 */
export function acceptFindings(result: Result, options: AcceptedOptions, hideSecrets = (key: string) => key): string {
  const path = options.accepted ?? acceptedFile;
  // The user may have edited the file during the run.
  const keys = buildReport(result, readAccepted(options).map(hideSecrets), [])
    .findings.flatMap((finding) => (finding.status === "accepted" ? [] : [finding, ...finding.related]))
    .map(({ key }) => key)
    .sort();
  if (keys.length > 0) append(path, keys);
  else if (!existsSync(path)) append(path, ["# Findings that don't fail fieldbook probe, one key per line."]);
  const isIncomplete = result.quick === true || options.case !== undefined || lacksVerdict(result);
  return [
    `Added ${pluralize(keys.length, "key")} to ${path}${keys.length > 0 ? ":" : "."}`,
    ...keys.map((key) => `  ${toPrintable(key)}`),
    ...(isIncomplete ? ["The run is incomplete, so a later one may have more findings."] : []),
    "",
  ].join("\n");
}
