import { useTreeStore } from "@fieldbook/content";

/** Keeps syntax trees in memory, so that a preview only parses the page that was edited. Returns the cache. */
export function cacheTrees(findParsed?: (key: string) => string | undefined): ReadonlyMap<string, string> {
  const trees = new Map<string, string>();
  useTreeStore((key, parse) => {
    if (!trees.has(key)) trees.set(key, findParsed?.(key) ?? parse());
    return trees.get(key)!;
  });
  return trees;
}
