import { UserError } from "@fieldbook/kernel";
import { escapeRegExp } from "@fieldbook/kernel/internal";
import type { TextFile } from "../input/text-file.ts";
import { inferColumnRole } from "./series-roles.ts";

/** The roles that aren't a series. */
const otherRoles = ["time", "duration_ms", "request_time", "status", "ignore"];

/** Returns the text with a table's column or a JSON key renamed. It's unchanged if there's no such column. */
function renameColumn(text: string, from: string, to: string): string {
  if (/^\s*[[{]/.test(text))
    return text.replaceAll(new RegExp(`${escapeRegExp(JSON.stringify(from))}(?=\\s*:)`, "g"), `"${to}"`);
  const quoted = escapeRegExp(`"${from.replaceAll('"', '""')}"`);
  const cell = new RegExp(`(?<=(?:^|[,;\\t|]) *)(?:${quoted}|${escapeRegExp(from)})(?= *(?:[,;\\t|]|$))`, "m");
  // A spreadsheet can put a few lines before the header.
  const head = text.split("\n", 20).join("\n");
  return head.replace(cell, to) + text.slice(head.length);
}

/**
 * Gives columns the roles that the user stated, by renaming them to the names that the readers know.
 *
 * @param roles Pairs of a column's name and its role, such as "requests", "p95_ms", or "ignore".
 * @throws UserError for an unknown role or column.
 */
export function applyColumnRoles<File extends TextFile>(
  files: readonly File[],
  roles: readonly (readonly [column: string, role: string])[],
): readonly File[] {
  const rename = (current: readonly File[], from: string, to: string): File[] =>
    current.map((file) => ({ ...file, text: renameColumn(file.text, from, to) }));
  const hasColumn = (current: readonly File[], name: string): boolean =>
    current.some(({ text }) => renameColumn(text, name, `${name}_`) !== text);
  // Going through temporary names lets two columns swap roles.
  const marked = roles.reduce((current, [column, role], index) => {
    if (!/^[\w.]+$/.test(role) || (!otherRoles.includes(role) && inferColumnRole(role) === undefined)) {
      throw new UserError(
        `"${role}" isn't a role. Use time, requests, errors, attempts, instances, a percentile such as p95_ms, duration_ms, request_time (in seconds), status, or ignore.`,
      );
    }
    if (!hasColumn(current, column))
      throw new UserError(`The history has no column "${column}". Copy its name exactly.`);
    return rename(current, column, `ignored-${index + 1}`);
  }, files);
  return roles.reduce((current, [, role], index) => {
    if (role === "ignore") return current;
    const temporary = `ignored-${index + 1}`;
    if (current.some((file) => hasColumn([file], role) && hasColumn([file], temporary)))
      throw new UserError(`Another column is already "${role}". Give that one another role, or ignore it.`);
    return rename(current, temporary, role);
  }, marked);
}
