/** Picks the commands out of a terminal session, so that pasting it doesn't run its prompts and output. */
import { sessionLanguages } from "@fieldbook/content/browser";

/** Such as "$ ", "ada@web-3:~$ ", or "[root@web-3 ~]# ". A bare "# " could be a comment, so it isn't one. */
const prompt = /^ *(?:\([\w.-]+\) )?(?:[$❯]|(?:[\w.-]+@[\w.-]+(?::\S*)?|\[[\w.-]+@[^\]]+\]) ?[$#%])(?: +|$)/;

const heredoc = /(?<!<)<<-? *(["']?)\\?(\w+)\1(.*)\n(?:.*\n)*?\t*\2$/gm;
const escapedQuotedOrComment = /\\[^]|'[^']*'|`[^`]*`|"(?:\\[^]|[^"\\])*"|(?<!\S)#.*/g;
const blockStart = /[({]|(?:^|[;&|(]|\b(?:do|then|else) ) *(?:for|while|until|if|case)(?= )/gm;
const blockEnd = /[)}]|(?:^|;) *(?:done|fi|esac)\b/gm;

/** Whether a shell would wait for another line, as it does after `for host in a b; do`. */
function isUnfinished(command: string): boolean {
  const syntax = command
    .replaceAll(heredoc, "$3")
    .replaceAll(escapedQuotedOrComment, (match) => (match.startsWith("#") ? "" : "_"));
  const count = (pattern: RegExp): number => syntax.match(pattern)?.length ?? 0;
  return /["'`]|(?<!<)<<(?!<)|(?:\\|\||&&)\s*$/.test(syntax) || count(blockStart) !== count(blockEnd);
}

/** Such as `--dry-run` or `| head`, from a command that was wrapped without a backslash. */
const wrappedLine = /^(?:\s*(?:--[a-z]|&& |\|\| |\| [^|]*$)|\s+(?:-[a-z]|>))/i;
/** Such as "shop=# " or "mysql> ". The text after it is a step, but not one for the shell. */
const clientPrompt = /^ *(?:[\w.:-]+(?: ?\[.*\])?(?:=[*!]?#|=?>)|>>>) /;
/** A space after a backslash ends the command, though its author meant to continue it. */
const brokenContinuation = /\\[ \t]+(?:#.*)?$/m;
/** Commands that may open another shell. A session with one is copied as it's written. */
const shellOpeners = [
  // su postgres, or vagrant ssh
  /(?:^|[\s;&]|bin\/)(?:ssh|su|chroot)(?![\w.-])/,
  // sudo -u postgres bash -l, but not bash deploy.sh or curl URL | sh
  /(?:^|(?<!\|)[\s/])(?:ba|z)?sh(?: +-\S+)* *(?:#.*)?$/,
  // sudo -iu postgres
  /^sudo\b.* -[is]u?\b/,
  // kubectl exec -it db -- psql
  /\b(?:exec|run|debug)\b.* -(?:it|ti)\b/,
];

const opensShell = (command: string): boolean =>
  !command.startsWith("#") && shellOpeners.some((pattern) => pattern.test(command));

/** Whether later commands may be for another host or user. Pasted together, they would all run in the reader's shell. */
function switchesShell(lines: readonly string[], commands: readonly string[]): boolean {
  const prompts = lines.flatMap((line) => prompt.exec(line)?.[0] ?? []);
  const logins = new Set(prompts.map((text) => /[\w.-]+@[\w.-]+/.exec(text)?.[0]));
  return logins.size > 1 || commands.slice(0, -1).some((command) => opensShell(command));
}

/** Such as "$cd releases", which may be a command whose prompt lost its space. */
const mistypedPrompt = /^ *\$\S/;

/**
 * Returns a session's commands and comments. Other text, or a session that it can't split, is returned unchanged. Only a
 * block that's marked as a session, such as `console`, has output. In any other, a line without a prompt may be a command.
 */
export function extractCommands(text: string, language: string): string {
  const mayBeOutput = (line: string): boolean =>
    sessionLanguages.has(language.toLowerCase()) &&
    ![wrappedLine, clientPrompt, mistypedPrompt].some((pattern) => pattern.test(line));
  const lines = text.split("\n");
  if (!prompt.test(lines.find((line) => !/^\s*(?:#|$)/.test(line)) ?? "")) return text;
  if (brokenContinuation.test(text)) return text;
  const commands: string[] = [];
  const isWaiting = (): boolean => isUnfinished(commands.at(-1) ?? "");
  for (const line of lines) {
    if (isWaiting()) {
      // A ">" here could be the shell's second prompt or a redirect, and a wrong guess would change the command.
      if (line.startsWith(">") || prompt.test(line)) return text;
      commands.push(`${commands.pop()!}\n${line}`);
    } else if (prompt.test(line) || line.startsWith("# ")) commands.push(line.replace(prompt, ""));
    else if (line.trim() !== "" && !mayBeOutput(line)) return text;
  }
  return isWaiting() || switchesShell(lines, commands) ? text : commands.join("\n").trimEnd();
}
