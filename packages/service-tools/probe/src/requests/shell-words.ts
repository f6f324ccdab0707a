// Splits shell text into words with unbash. Nothing is run or expanded.
import { UserError } from "@fieldbook/kernel";
import { forEachChild, parse } from "unbash";
import type { Command, SyntaxNode } from "unbash";
import { responseReference } from "./references.ts";
import { quote } from "./request.ts";

const listWords = ({ name, args }: Command): string[] =>
  [name ?? [], args]
    .flat()
    .map((word) => (word.type === "Word" ? word.value : `${word.name}=${readValue(word.value)}`));

const readValue = (value: SyntaxNode): string => (value.type === "Word" ? value.value : "");

function listCommands(node: SyntaxNode, text: string): string[][] {
  if (node.type === "Command") {
    const settings = node.prefix.flatMap((item) =>
      item.type === "Assignment" ? `${item.name}=${readValue(item.value)}` : [],
    );
    return [[...settings, ...listWords(node)]];
  }
  // A subshell's directory and variables end with it.
  if (node.type === "Subshell" || node.type === "Function") return [[node.type]];
  if (node.type === "Word") return [];
  if (node.type === "Pipeline") return node.commands.slice(0, 1).flatMap((first) => listCommands(first, text));
  if (node.type === "AndOr")
    return node.commands.flatMap((child, index) =>
      node.operators[index - 1] === "||" ? [] : listCommands(child, text),
    );
  const commands: string[][][] = [];
  let previous: SyntaxNode | undefined;
  forEachChild(node, (child) => {
    const followsJob =
      previous?.type === "Statement" && previous.background && !text.slice(previous.end, child.pos).includes("\n");
    if (!followsJob) commands.push(listCommands(child, text));
    previous = child;
  });
  // The last command of a branch or loop isn't the script's last command.
  return /^(If|Case|For|While)$/.test(node.type) ? [...commands.flat(), [node.type]] : commands.flat();
}

/**
 * Lists a script's commands as words, without whatever follows a `|`, `||`, or `&` on a line. It returns `undefined`
 * for a syntax error.
 */
export function splitCommands(text: string): string[][] | undefined {
  const source = text.replaceAll("\r\n", "\n");
  const script = parse(source);
  return script.errors === undefined ? listCommands(script, source) : undefined;
}

function assertLiteral(node: SyntaxNode, where: string): void {
  if (node.type === "SimpleExpansion" || node.type === "ParameterExpansion") {
    const name = /[A-Za-z_]\w*/.exec(node.text)?.[0] ?? "NAME";
    throw new UserError(
      `${where}: The shell variable ${quote(node.text)} isn't supported. Write {{$processEnv ${name}}} for its value, or use single quotes to send it as text.`,
    );
  }
  if (/Expansion$|Substitution$|^ExtendedGlob$/.test(node.type) && "text" in node)
    throw new UserError(`${where}: The shell would expand ${quote(node.text)}. Write the value, in single quotes.`);
  if (node.type === "HereDoc" || node.type === "HereString" || (node.type === "Redirect" && node.operator[0] === "<"))
    throw new UserError(
      `${where}: Input from ${node.operator} isn't supported. Pass the body with -d 'TEXT' or -d @FILE.`,
    );
  if (node.type !== "Redirect") forEachChild(node, (child) => assertLiteral(child, where));
}

/** Returns the words after `curl`. Its output may be piped or redirected. */
export function readArguments(text: string, where: string): string[] {
  // The shell would read the `$[0]` in a reference as arithmetic. Decoded text never contains a lone surrogate.
  const references: string[] = [];
  const { commands, errors } = parse(
    text.replaceAll(responseReference, (whole) => `\uD800${references.push(whole) - 1}\uD800`),
  );
  const first = commands[0]!.command;
  const [command, ...piped] = first.type === "Pipeline" ? first.commands : [first];
  if (command?.type === "Command") assertLiteral(command, where);
  if (errors !== undefined)
    throw new UserError(`${where}: This isn't a valid shell command (${errors[0]!.message}). Check its quotes.`);
  const hasSecond = piped.some((other) => other.type === "Command" && other.name?.value === "curl");
  if (commands.length > 1 || command?.type !== "Command" || hasSecond)
    throw new UserError(`${where}: This line has several commands. Put each curl command on its own line.`);
  return listWords(command)
    .slice(1)
    .map((word) => word.replaceAll(/\uD800(\d+)\uD800/g, (_mark, index: string) => references[Number(index)]!));
}
