import type { Element, ElementContent, Root } from "hast";
import { visit } from "unist-util-visit";
import { hasClass, element, getText } from "./tree.ts";

/** Returns a chapter's source list and its entries by ID. */
function findSourceList(chapter: Root): { readonly list: Element; readonly entries: Map<string, Element> } | undefined {
  let list: Element | undefined;
  visit(chapter, "element", (node) => {
    if (hasClass(node, "source-list")) list = node;
  });
  if (list === undefined) return undefined;
  const entries = list.children.filter((child): child is Element => child.type === "element");
  return { list, entries: new Map(entries.map((entry) => [`#${String(entry.properties["id"])}`, entry])) };
}

/** Returns a citation's locator: "§3.2.1" for "(Nishtala et al. 2013, §3.2.1)". */
function getCitationLocator(citation: Element): string {
  const name = citation.children.find((child) => child.type === "element" && hasClass(child, "citation-name"));
  return getText(citation)
    .slice(1, -1)
    .slice(name === undefined ? 0 : getText(name).length)
    .replace(/^, /, "");
}

/** Removes the space before a note marker. */
function trimSpaceBefore(previous: ElementContent | Root["children"][number] | undefined): void {
  if (previous?.type === "text") previous.value = previous.value.trimEnd();
}

/** Converts citations to numbered endnotes, listed in citation order at the end of the chapter. */
export function numberSources(chapter: Root, { keepsUncited }: { readonly keepsUncited: boolean }): void {
  const sources = findSourceList(chapter);
  if (sources === undefined) return;
  const cited: Element[] = [];
  // A section title is too long for a superscript, so locators go in the note.
  const locators = new Map<Element, Set<string>>();
  const assignNumber = (href: string): number | undefined => {
    const entry = sources.entries.get(href);
    if (entry === undefined) return undefined;
    if (!cited.includes(entry)) cited.push(entry);
    return cited.indexOf(entry) + 1;
  };
  visit(chapter, "element", (node, index, parent) => {
    if (node.tagName !== "a" || parent === undefined || index === undefined) return undefined;
    const number = assignNumber(String(node.properties["href"]));
    if (number === undefined) return undefined;
    const { href } = node.properties;
    if (hasClass(node, "citation")) {
      trimSpaceBefore(parent.children[index - 1]);
      const [entry, locator] = [cited[number - 1]!, getCitationLocator(node)];
      if (locator !== "") locators.set(entry, (locators.get(entry) ?? new Set<string>()).add(locator));
      parent.children[index] = element("sup", {}, [element("a", { href }, [String(number)])]);
      return index + 1;
    }
    // This link is a number quoted from a source, so keep its text and append the marker.
    parent.children.splice(index + 1, 0, element("sup", {}, [element("a", { href }, [String(number)])]));
    return index + 2;
  });
  for (const [entry, parts] of locators) entry.children.push({ type: "text", value: ` See ${[...parts].join("; ")}.` });
  const uncited = [...sources.entries.values()].filter((entry) => !cited.includes(entry));
  sources.list.tagName = "ol";
  sources.list.children = keepsUncited ? [...cited, ...uncited] : cited;
  if (sources.list.children.length === 0)
    chapter.children = chapter.children.filter((child) => child.type !== "element" || !hasClass(child, "sources"));
}
