/** Links to the editor of the Git host that has an edition's files. */
import { findBasePin, setBasedOn } from "@fieldbook/content";
import type { AnswerPage } from "@fieldbook/content";
import { queryGit } from "@fieldbook/processes/git";
import { posix, resolve } from "node:path";
import { findAnswerSource } from "./answer-source.ts";
import { getRepositoryUrl, repositoryRoot } from "./manuals.ts";
import type { SiteBook } from "./site-book.ts";

type EditionSource = Pick<SiteBook, "edition">;

interface Checkout {
  readonly root: string;
  /** The edition's path in the repository, with a trailing slash. Empty at the root, and without Git. */
  readonly prefix: string;
  readonly editUrl: string | undefined;
}

const encodePath = (path: string): string => path.split("/").map(encodeURIComponent).join("/");

/** Returns the editor's URL for a remote on GitHub or GitLab. Any credentials in the remote are left out. */
export function toEditUrl(remote: string, branch: string): string | undefined {
  const url = URL.parse(remote.includes("://") ? remote : `ssh://${remote.replace(/:\/?/, "/")}`);
  if (url === null || branch === "" || !["github.com", "gitlab.com"].includes(url.hostname)) return undefined;
  const repository = `https://${url.hostname}${url.pathname.replace(/(?:\.git)?\/*$/, "")}`;
  return `${repository}${url.hostname === "gitlab.com" ? "/-" : ""}/edit/${encodePath(branch)}`;
}

/** Returns the URL that creates a Markdown file in a directory, if `editUrl` has GitHub's or GitLab's form. */
export function toNewPageUrl(editUrl: string, dir: string, name = "new-page.md", text = ""): string | undefined {
  const path = encodePath(dir);
  const prefill = (key: string): string => (text === "" ? "" : `&${new URLSearchParams({ [key]: text }).toString()}`);
  if (editUrl.includes("/-/edit/"))
    return `${editUrl.replace("/-/edit/", "/-/new/")}/${path}?file_name=${name}${prefill("content")}`;
  const [, repository, branch] =
    /^(\w+:\/\/(?:[^/]+\/){3})edit\/(.+)$/.exec(editUrl) ?? /^(.+?\/)edit\/(.+)$/.exec(editUrl) ?? [];
  return repository && `${repository}new/${branch}?filename=${path}/${name}${prefill("value")}`;
}

/** GitLab CI checks out a detached HEAD. Its variables only describe the job's own repository. */
function findGitLabBranch(root: string): string {
  const { CI_PROJECT_DIR: projectDir, CI_COMMIT_BRANCH: branch, CI_DEFAULT_BRANCH: defaultBranch } = process.env;
  return projectDir !== undefined && resolve(projectDir) === root ? (branch ?? defaultBranch ?? "") : "";
}

const checkouts = new Map<string, Checkout>();

function readCheckout(dir: string): Checkout {
  const known = checkouts.get(dir);
  if (known !== undefined) return known;
  const [root = dir, prefix = ""] = queryGit(dir, "rev-parse", "--show-toplevel", "--show-prefix")?.split("\n") ?? [];
  const branch = queryGit(dir, "symbolic-ref", "--short", "HEAD") ?? findGitLabBranch(root);
  const checkout = { root, prefix, editUrl: toEditUrl(queryGit(dir, "config", "remote.origin.url") ?? "", branch) };
  checkouts.set(dir, checkout);
  return checkout;
}

/** Returns the editor's URL for the root of the edition's repository. */
function findEditBase({ edition }: EditionSource): string | undefined {
  if (edition === undefined) return undefined;
  const { prefix, editUrl } = readCheckout(edition.edition.dir);
  const setting = process.env["FIELDBOOK_EDIT_URL"]?.replace(/\/+$/, "") ?? "";
  if (setting === "") return edition.edition.company === undefined ? undefined : editUrl;
  // The setting can also point at the edition's directory, or at its parent.
  const suffix = [prefix.slice(0, -1), posix.dirname(prefix)]
    .map((path) => `/${path}`)
    .find((path) => setting.endsWith(path));
  const root = suffix === undefined ? setting : setting.slice(0, -suffix.length);
  return root.endsWith("/edit") ? setting : root;
}

/** Returns the path of one of the edition's pages in its repository. A base in another repository has none. */
export function findRepositoryPath(id: string, { edition }: EditionSource): string | undefined {
  const record = edition?.records?.get(id);
  if (edition === undefined || record === undefined) return undefined;
  const { root, prefix } = readCheckout(record.dir);
  return root === readCheckout(edition.edition.dir).root ? prefix + record.file : undefined;
}

/** @param bookFile The file of a chapter that the edition didn't write. */
export function findEditUrl(id: string, bookFile: string, book: EditionSource): string | undefined {
  const { edition } = book;
  if (edition?.records?.has(id) !== true) {
    const hasBook = edition === undefined || readCheckout(edition.edition.dir).root === resolve(repositoryRoot);
    return hasBook ? getRepositoryUrl(bookFile) : undefined;
  }
  const base = findEditBase(book);
  const path = findRepositoryPath(id, book);
  return base && path && `${base}/${encodePath(path)}`;
}

/** Returns the URL that creates a page next to this one, or else in `pages/`. */
export function findNewPageUrl(book: EditionSource, neighbor = ""): string | undefined {
  const base = findEditBase(book);
  if (base === undefined || book.edition === undefined) return undefined;
  const file = book.edition.records?.get(neighbor)?.file;
  return toNewPageUrl(
    base,
    readCheckout(book.edition.edition.dir).prefix + (file === undefined ? "pages" : posix.dirname(file)),
  );
}

/** Returns the edition's file that has an answer's text, or `undefined` if the text is its base's. */
export function findOwnAnswerFile(
  { chapter, heading, body }: AnswerPage,
  { edition }: EditionSource,
): string | undefined {
  if (edition === undefined) return undefined;
  const { title, dir } = edition.edition;
  const replacement = body.find(({ override }) => override?.edition === title && override.action === "replace");
  const override = replacement?.override ?? heading.override;
  if (override?.edition === title) return override.file ?? "edition.yaml";
  // An edition's copy of a chapter can still include the handbook's answers.
  const record = heading.answer === undefined ? edition.records?.get(chapter.id) : undefined;
  return record?.dir === dir ? record.file : undefined;
}

/** GitHub, and the NGINX in front of GitLab, reject a request line of over 8 KB. A sign-in redirect makes it longer. */
const maxUrlLength = 6000;

const formatTemplate = ({ id, heading }: AnswerPage): string =>
  [
    "<!-- Write your answer below, starting with the default. It replaces the handbook's whole answer. -->\n",
    heading.answer === undefined
      ? ""
      : `<!-- To start from the handbook's text, run: npx --no-install fieldbook docs --source ${id} -->\n`,
  ].join("");

/**
 * Returns the URL that edits the edition's version of an answer, or else creates `answers/SLUG.md`.
 *
 * @param prefillSource Whether a new file starts with the answer's source, if it fits in a URL.
 */
export function findAnswerEditUrl(
  page: AnswerPage,
  book: EditionSource,
  { prefillSource = true } = {},
): string | undefined {
  const base = findEditBase(book);
  if (base === undefined || book.edition === undefined) return undefined;
  const { dir, title } = book.edition.edition;
  const { prefix } = readCheckout(dir);
  const file = findOwnAnswerFile(page, book);
  if (file !== undefined) return `${base}/${encodePath(prefix + file)}`;
  const toUrl = (text: string) => toNewPageUrl(base, `${prefix}answers`, `${posix.basename(page.id)}.md`, text);
  const source = prefillSource ? findAnswerSource(page, book) : undefined;
  const url = source === undefined ? undefined : toUrl(source);
  if (url !== undefined && url.length <= maxUrlLength) return url;
  return toUrl(setBasedOn(formatTemplate(page), findBasePin(page, title)));
}
