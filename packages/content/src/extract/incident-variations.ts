/** Finds the part of an incident's page that belongs to each variation. */
import type { Heading, Nodes, RootContent } from "mdast";
import { matchSectionTitle } from "./incident-sections.ts";
import { toText } from "./runbook-steps.ts";

export interface PageParts {
  /** The blocks that don't belong to any variation. */
  readonly shared: readonly RootContent[];
  /** Each variation's blocks, in the order of `lines`. */
  readonly own: readonly (readonly RootContent[])[];
}

const hasCodeAt = (node: Nodes, line: number): boolean =>
  node.type === "code"
    ? node.position?.start.line === line
    : "children" in node && node.children.some((child) => hasCodeAt(child, line));

/** Returns the headings that each block is under, innermost first. A heading is under itself. */
function listAncestors(nodes: readonly RootContent[]): readonly (readonly Heading[])[] {
  let open: readonly Heading[] = [];
  return nodes.map((node) => {
    if (node.type === "heading") open = [node, ...open.filter(({ depth }) => depth < node.depth)];
    return open;
  });
}

/**
 * A variation has the section that its fault block is in. A block that comes after its own hints is still in the same
 * section as they are, so headings such as "Hints" don't count.
 *
 * @param lines The line of each variation's fault block.
 */
export function splitByVariation(nodes: readonly RootContent[], lines: readonly number[]): PageParts {
  const ancestors = listAncestors(nodes);
  const headings = lines.map((line) =>
    ancestors[nodes.findIndex((node) => hasCodeAt(node, line))]?.find(
      (heading) => heading.depth > 1 && matchSectionTitle(toText(heading)) === undefined,
    ),
  );
  const owners = ancestors.map((open) => open.find((heading) => headings.includes(heading)));
  const listOwnedBy = (heading: Heading | undefined) => nodes.filter((_, index) => owners[index] === heading);
  return {
    shared: listOwnedBy(undefined),
    own: headings.map((heading) => (heading === undefined ? [] : listOwnedBy(heading))),
  };
}
