import { renderManual } from "@fieldbook/content";
import { reuse } from "@fieldbook/content/browser";
import { prebuilt } from "@fieldbook/installation";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { getRepositoryUrl, listManuals, repositoryRoot } from "../data/manuals.ts";
import type { Page } from "./page.ts";

/** Lists Fieldbook's releases, from CHANGELOG.md. */
export function buildChangelogPage(): Page {
  const manuals = new Map(listManuals().map(({ name, url }) => [`docs/${name}.md`, url]));
  const source = prebuilt("changelog", () => readFileSync(join(repositoryRoot, "CHANGELOG.md"), "utf8"));
  const resolveUrl = (url: string): string | undefined => {
    if (/^(?:https?:|#)/.test(url)) return url;
    const [path = ""] = url.split("#");
    return manuals.has(path) ? manuals.get(path)! + url.slice(path.length) : getRepositoryUrl(path);
  };
  const { html, headings } = reuse("html", ["changelog", getRepositoryUrl("")], () => renderManual(source, resolveUrl));
  return {
    id: "changelog",
    title: "Changelog",
    description: "What’s new in each release of Fieldbook, and how to upgrade.",
    html,
    headings,
    hasToc: true,
  };
}
