/** Finds the part of an incident's page that belongs to each variation. */
import type { Heading, Nodes, RootContent } from "mdast";
import { ContentError } from "../content-error.ts";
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
 * Returns the heading of a variation's section: the outermost one with no other variation's fault under it. If there's
 * none, it's the innermost one, not counting the page's title or a heading such as "Hints."
 *
 * @param own The headings that its fault block is under, innermost first.
 * @param others The same for each of the other variations.
 */
function findHeading(own: readonly Heading[], others: readonly (readonly Heading[])[]): Heading | undefined {
  const outermost = own.findLast((heading) => others.length > 0 && !others.flat().includes(heading));
  return outermost ?? own.find((heading) => heading.depth > 1 && matchSectionTitle(toText(heading)) === undefined);
}

/** @param lines The line of each variation's fault block. */
export function splitByVariation(nodes: readonly RootContent[], lines: readonly number[]): PageParts {
  const ancestors = listAncestors(nodes);
  const aboveFaults = lines.map((line) => ancestors[nodes.findIndex((node) => hasCodeAt(node, line))] ?? []);
  const headings = aboveFaults.map((own, index) => findHeading(own, aboveFaults.toSpliced(index, 1)));
  const owners = ancestors.map((open) => open.find((heading) => headings.includes(heading)));
  const listOwnedBy = (heading: Heading | undefined) => nodes.filter((_, index) => owners[index] === heading);
  return {
    shared: listOwnedBy(undefined),
    own: headings.map((heading) => (heading === undefined ? [] : listOwnedBy(heading))),
  };
}

const listSections = (nodes: readonly RootContent[]) =>
  nodes.flatMap((node) => {
    const title = node.type === "heading" ? matchSectionTitle(toText(node)) : undefined;
    return title === undefined || title.match === "fallback" ? [] : { node, name: title.name };
  });

/**
 * Rejects a layout in which one variation's player would get another's text.
 *
 * @throws ContentError
 */
export function assertSeparate({ shared, own }: PageParts, path: string): void {
  if (own.length < 2) return;
  const reject = (node: RootContent, problem: string, hint: string): ContentError =>
    new ContentError({ path, line: node.position?.start.line ?? 1 }, problem, hint);
  for (const part of [shared, ...own]) {
    const sections = listSections(part);
    for (const [index, { node, name }] of sections.entries()) {
      if (name === "alert" || name === "briefing") {
        if (part === shared || own.every((other) => other.includes(node))) continue;
        const hint = "Move it out from under the variation's heading.";
        throw reject(node, `Every variation has the same ${name}, but this section is inside one of them.`, hint);
      }
      if (sections.findIndex((section) => section.name === name) === index) continue;
      const hint = "Give each variation its own heading, and put its fault block and its subsections under that.";
      throw reject(node, "This section repeats an earlier one, so it isn't clear which variation it's for.", hint);
    }
  }
}
