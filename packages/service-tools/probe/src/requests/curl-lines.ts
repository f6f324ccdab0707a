// Finds the lines of a curl command. The text after it isn't shell, so the shell parser can't look for its end.
import { UserError } from "@fieldbook/kernel";
import type { Scope } from "./variables.ts";

export const curlStart = /^\s*(\$ )?curl(\.exe)?\s/;

type Quote = "" | "'" | '"' | "$'";

/** Continues from the open quote, and returns the line without its comment. */
function scanLine(line: string, open: Quote, where: string): { text: string; open: Quote; isContinued: boolean } {
  let [text, quote] = ["", open];
  const hasSubstitution = /[$<>]\(/.test(line);
  for (let index = 0; index < line.length; index++) {
    const [before = " ", char, after = " "] = [line[index - 1], line[index]!, line[index + 1]];
    if (char === "\\" && quote !== "'") {
      if (++index === line.length) return { text: `${text}\\`, open: quote, isContinued: true };
      text += char + after;
      continue;
    }
    if (quote !== "") quote = char === quote.at(-1) ? "" : quote;
    else if (char === "'" || char === '"') quote = before + char === "$'" ? "$'" : char;
    else if (char === "#" && /\s/.test(before)) break;
    // An unquoted URL is common in a .http file, where no shell reads it.
    else if (char === "&" && /^[^\s&<>|][^\s&>]$/.test(before + after)) text += "\\";
    else if (/[()]/.test(char) && !hasSubstitution) text += "\\";
    else if (char === "|" && /^\w\w$/.test(before + after))
      throw new UserError(`${where}: This | could be a pipe or part of a value. Add spaces around it, or quotes.`);
    text += char;
  }
  return { text, open: quote, isContinued: quote !== "" };
}

/** Returns the command that starts at a line, with its variables filled in, and the index of the line after it. */
export function takeCommand(lines: readonly string[], start: number, scope: Scope): [text: string, end: number] {
  const where = scope.locate(start);
  if (/\s\^"|\s[\^`]$/.test(lines[start]!.replace(/'.*/, "").trimEnd()))
    throw new UserError(`${where}: Windows cmd and PowerShell quoting isn't supported. Use "Copy as cURL (bash)".`);
  let [command, open]: [string, Quote] = ["", ""];
  for (let index = start; index < lines.length; index++) {
    const filled = scope.fill(index === start ? lines[index]!.replace(/^\s*\$ /, "") : lines[index]!, index);
    const line = scanLine(filled, open, where);
    open = line.open;
    // REST Client doesn't need a backslash before a line of options.
    if (!line.isContinued && !/^\s*-/.test(lines[index + 1] ?? "")) return [command + line.text, index + 1];
    command += line.text + (line.isContinued ? "\n" : " ");
  }
  if (open === "") return [command, lines.length];
  throw new UserError(`${where}: This curl command has an unclosed quote. Close it.`);
}
