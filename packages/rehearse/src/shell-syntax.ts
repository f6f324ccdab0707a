import { forEachChild } from "unbash";
import type { SyntaxNode } from "unbash";

export function listChildren(node: SyntaxNode): readonly SyntaxNode[] {
  const children: SyntaxNode[] = [];
  forEachChild(node, (child) => void children.push(child));
  return children;
}

export const isNegated = (node: SyntaxNode): boolean =>
  node.type === "Pipeline" && node.prefixes.some(({ type }) => type === "Negation");

/** Returns the name of the last command that a node runs. */
export function findLastName(node: SyntaxNode | undefined): string | undefined {
  if (node?.type === "Command") return node.name?.value;
  if (node?.type === "Statement") return findLastName(node.command);
  if (node?.type === "BraceGroup" || node?.type === "Function") return findLastName(node.body);
  return node !== undefined && "commands" in node ? findLastName(node.commands.at(-1)) : undefined;
}

/** These exit with 1 if nothing matches, and with more after an error. */
export const isSearch = (node: SyntaxNode | undefined): boolean => /^[efp]?grep$/u.test(findLastName(node) ?? "");
