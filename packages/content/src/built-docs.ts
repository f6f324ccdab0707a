/** A built site's Markdown, which `fieldbook docs` reads from a directory or downloads as one file. */

/** The handbook or an edition, with the manuals. */
export interface Docs {
  readonly title: string;
  /** Markdown by page ID, such as "robust/overload" or "docs/guides/check". */
  readonly pages: ReadonlyMap<string, string>;
}

/** Returns the title in a site's `llms.txt`, and the file of each page that it lists, by page ID. */
export function parsePageList(list: string, hasFile: (path: string) => boolean) {
  const files = [...list.matchAll(/^- \[.*?\]\((\S+?)\.md\)/gm)].map(([, link]) => {
    // Only the end of a link is a path in the directory. The rest is the site's URL, which may itself end in /docs/.
    const segments = /(?:[\w-]+\/)*[\w-]*$/.exec(link!)![0].split("/");
    const paths = segments.map((_, start) => segments.slice(start).join("/"));
    const path = paths.find((candidate) => hasFile(`${candidate}.md`)) ?? segments.slice(-2).join("/");
    return [path.replace(/^book\//, ""), `${path}.md`] as const;
  });
  return { title: /^# (.+)/.exec(list)?.[1], files };
}

/** The file at a site's root that has all of its Markdown. */
export const docsBundleFile = "docs.json";

export const formatDocsBundle = ({ title, pages }: Docs): string => JSON.stringify({ title, pages: [...pages] });

const isPage = (value: unknown): value is [string, string] =>
  Array.isArray(value) && typeof value[0] === "string" && typeof value[1] === "string";

/** Returns `undefined` for any other text, such as a proxy's sign-in page or a truncated file. */
export function parseDocsBundle(text: string): Docs | undefined {
  try {
    const { title, pages } = JSON.parse(text) as Record<string, unknown>;
    const isValid = typeof title === "string" && Array.isArray(pages) && pages.length > 0 && pages.every(isPage);
    return isValid ? { title, pages: new Map(pages) } : undefined;
  } catch {
    return undefined;
  }
}
