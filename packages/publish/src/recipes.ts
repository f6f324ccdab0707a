import { listRecipes } from "@fieldbook/content";
import { readSiteUrl } from "@fieldbook/site/static";
import type { Element, Root } from "hast";
import type { NumberedChapter, Section } from "./section.ts";
import { element, findByClass, hasClass } from "./tree.ts";

/** About a third of a page. Nobody would retype a longer file. */
const maxPrintedLines = 30;

const appendixLabel = "Appendix B";

const listNumberedRecipes = ({ chapter, number, isExcerpt = false }: NumberedChapter) =>
  listRecipes(chapter).map((recipe, index) => {
    const lines = recipe.text.trimEnd().split("\n").length;
    return {
      ...recipe,
      name: `Recipe ${number}.${index + 1}`,
      lines,
      isPrinted: isExcerpt || lines <= maxPrintedLines,
    };
  });

/** Numbers a chapter's recipes, and replaces each long file with a pointer to the appendix. */
export function formatRecipes(tree: Root, chapter: NumberedChapter, idPrefix: string): void {
  const recipes = new Map(listNumberedRecipes(chapter).map((recipe) => [idPrefix + recipe.block, recipe]));
  for (const card of tree.children) {
    if (card.type !== "element" || !hasClass(card, "recipe")) continue;
    const parts = card.children.filter((child) => child.type === "element");
    const file = parts.find(({ tagName }) => tagName === "pre");
    const recipe = recipes.get(String(file?.properties["id"]));
    if (file === undefined || recipe === undefined) continue;
    const number = element("span", { className: ["figure-number"] }, [`${recipe.name} `]);
    (parts[0] === file ? card : parts[0]!).children.unshift(number);
    if (recipe.isPrinted) continue;
    // Links to the block still need a target.
    card.children[card.children.indexOf(file)] = element("span", { id: idPrefix + recipe.block }, []);
    const pointer = element("span", {}, [`${recipe.lines} lines: see ${appendixLabel}`]);
    findByClass(card, "code-note")?.children.splice(1, 0, { type: "text", value: " " }, pointer);
  }
}

function renderEntry({ name, description, url }: ReturnType<typeof listNumberedRecipes>[number]): Element {
  const siteUrl = readSiteUrl(process.env);
  const path = element("code", {}, [(siteUrl ?? "") + url]);
  return element("section", { className: ["recipe-entry"] }, [
    element("p", {}, [element("span", { className: ["figure-number"] }, [`${name} `]), description]),
    element("p", {}, [siteUrl === undefined ? path : element("a", { href: siteUrl + url }, [path])]),
  ]);
}

/** Builds the appendix that lists the recipes that are too long to print, if there are any. */
export function buildRecipesSection(chapters: readonly NumberedChapter[]): readonly Section[] {
  const entries = chapters.flatMap(listNumberedRecipes).filter(({ isPrinted }) => !isPrinted);
  if (entries.length === 0) return [];
  const intro = element("p", {}, [
    `These files have more than ${maxPrintedLines} lines. Download them from the handbook’s website, whose Recipes page also has the short ones. To serve the website yourself, run `,
    element("code", {}, ["fieldbook open"]),
    ".",
  ]);
  const content = [intro, ...entries.map(renderEntry)];
  return [{ name: "recipes", title: "Longer recipes", label: appendixLabel, kind: "recipes", content }];
}
