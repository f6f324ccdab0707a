import { UserError } from "@fieldbook/kernel";
import { isInRepository } from "@fieldbook/installation";
import type { Page } from "../pages/page.ts";
import { readSiteUrl } from "./site-url.ts";

type Environment = Readonly<Record<string, string | undefined>>;
type LinkedPage = Pick<Page, "id" | "title"> & { readonly chapter?: { readonly file: string } };

/**
 * Returns the repository's web URL without a trailing slash, if it's configured.
 *
 * @throws UserError if it isn't a web URL, or if it has credentials, which every page would publish
 */
export function readRepositoryUrl(environment: Environment): string | undefined {
  const text = environment["FIELDBOOK_REPOSITORY_URL"]?.trim() ?? "";
  if (text === "") return undefined;
  const url = URL.parse(text);
  if (url === null || !/^https?:$/.test(url.protocol) || url.href !== url.origin + url.pathname) {
    throw new UserError(
      "FIELDBOOK_REPOSITORY_URL: expected the repository's web page, such as https://git.example.org/team/handbook, without credentials or a query.",
    );
  }
  return url.href.replace(/(?:\.git)?\/*$/, "");
}

/** Finds the file or directory that a page comes from. Pages without a content file link to the code that builds them. */
function findSource({ id, chapter }: LinkedPage): string {
  const [section = "", name] = id.split("/");
  const generators = "packages/site/src/build/pages";
  const candidates = [
    `${id}.md`,
    ...(section === "on-call" ? [`book/drills/${name}.drill.yaml`] : []),
    ...(section === "lab" ? [`packages/simulation/systems/src/${name}`] : []),
    ...(section === "versions" ? [`${id.replace(section, "book")}.md`] : []),
    `book/${section}.yaml`,
    `${generators}/${id === "index" ? "home" : section}-page.ts`,
    `${generators}/${section}-pages.ts`,
  ];
  return chapter?.file ?? candidates.find((path) => isInRepository(path)) ?? generators;
}

/** Returns the URLs of a page's source and of a prefilled issue about it, on GitHub or GitLab. */
export function buildRepositoryLinks(page: LinkedPage, environment: Environment) {
  const repository = readRepositoryUrl(environment);
  if (repository === undefined) return undefined;
  const file = findSource(page);
  const title = `Feedback on "${page.title}"`;
  const pageUrl = `${readSiteUrl(environment) ?? ""}/${page.id === "index" ? "" : `${page.id}/`}`;
  const body = `Page: ${pageUrl}\nSource: ${file}\n\nWhat's wrong or unclear?\n`;
  const isGitLab = new URL(repository).hostname.includes("gitlab");
  const base = isGitLab ? `${repository}/-` : repository;
  const query = new URLSearchParams(isGitLab ? { "issue[title]": title, "issue[description]": body } : { title, body });
  return {
    source: `${base}/blob/HEAD/${file.split("/").map(encodeURIComponent).join("/")}`,
    issue: `${base}/issues/new?${query.toString()}`,
  };
}
