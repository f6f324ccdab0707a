/** Picks the commands out of a terminal session, so that pasting it doesn't run its prompts and output. */

/** Such as "$ ", "ada@web-3:~$ ", or "[root@web-3 ~]# ". A bare "# " could be a comment, so it isn't one. */
const prompt = /^ *(?:\([\w.-]+\) )?(?:[$❯]|(?:[\w.-]+@[\w.-]+(?::\S*)?|\[[\w.-]+@[^\]]+\]) ?[$#%])(?: +|$)/;

const heredoc = /(?<!<)<<-? *(["']?)\\?(\w+)\1(.*)\n(?:.*\n)*?\t*\2$/gm;
const escapedQuotedOrComment = /\\[^]|'[^']*'|"(?:\\[^]|[^"\\])*"|(?<!\S)#.*/g;
const blockStart = /[({]|(?:^|[;&|(]|\b(?:do|then|else) ) *(?:for|while|until|if|case)(?= )/gm;
const blockEnd = /[)}]|(?:^|;) *(?:done|fi|esac)\b/gm;

/** Whether a shell would wait for another line, as it does after `for host in a b; do`. */
function isUnfinished(command: string): boolean {
  const syntax = command
    .replaceAll(heredoc, "$3")
    .replaceAll(escapedQuotedOrComment, (match) => (match.startsWith("#") ? "" : "_"));
  const count = (pattern: RegExp): number => syntax.match(pattern)?.length ?? 0;
  return /["']|(?<!<)<<(?!<)|(?:\\|\||&&)\s*$/.test(syntax) || count(blockStart) !== count(blockEnd);
}

/** Returns a session's commands and comments. Other text, or a session that it can't split, is returned unchanged. */
export function extractCommands(text: string): string {
  const lines = text.split("\n");
  if (!prompt.test(lines.find((line) => !/^\s*(?:#|$)/.test(line)) ?? "")) return text;
  const commands: string[] = [];
  const isWaiting = (): boolean => isUnfinished(commands.at(-1) ?? "");
  for (const line of lines) {
    if (isWaiting()) {
      // A ">" here could be the shell's second prompt or a redirect, and a wrong guess would change the command.
      if (line.startsWith(">") || prompt.test(line)) return text;
      commands.push(`${commands.pop()!}\n${line}`);
    } else if (prompt.test(line) || line.startsWith("# ")) commands.push(line.replace(prompt, ""));
    // An option such as --dry-run may be part of a command that was wrapped without a backslash.
    else if (/^\s+--?[a-z]/i.test(line)) return text;
  }
  return isWaiting() ? text : commands.join("\n").trimEnd();
}
