import type { Root } from "mdast";

/** Keeps syntax trees as JSON while a preview runs. */
export type TreeStore = (key: string, parse: () => string) => string;

let store: TreeStore | undefined;

/** Makes every Markdown parser in this process use the store. */
export function useTreeStore(next: TreeStore): void {
  store = next;
}

/** Returns a text's syntax tree from the store, if there is one. The caller may mutate it. */
export const parseWithStore = (dialect: string, text: string, parse: () => Root): Root =>
  store === undefined ? parse() : (JSON.parse(store(`${dialect}\n${text}`, () => JSON.stringify(parse()))) as Root);
