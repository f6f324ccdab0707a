import { UserError } from "@fieldbook/kernel";
import { escapeHtml } from "@fieldbook/kernel/internal";
import { siteBuildCommand } from "@fieldbook/installation";
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import type { Token } from "parse5";
import { editHtml } from "./edit-html.ts";

/** The site hasn't been built. */
class OfflineError extends UserError {
  override readonly name = "OfflineError";
}

export interface StaticSiteOptions {
  /** The public URL, without a trailing slash. The 404 page needs it, because it's served at any depth. */
  readonly url?: string | undefined;
  /** The team server's Content-Security-Policy header, which each page then carries in a `<meta>` tag. */
  readonly policy?: string | undefined;
  /** Links to `index.html` files instead of directories, so pages also work when opened from disk. */
  readonly fromDisk?: boolean;
}

const urlAttributes = new Set(["href", "src", "action"]);
/** Matches what precedes the URL in a `<meta>` redirect's content. */
const redirectPrefix = /^\d+; ?url=/;
/** Matches a root-relative Markdown link, or code, which has to stay as it is. */
const markdownLink = /(`+).*?\1|\]\((\/(?!\/)[^\s)]*)/gs;

function toRelativeUrl(page: string, url: string, fromDisk = false): string {
  const [, dir = "", name = "", rest = ""] = /^([^?#]*\/)([^?#]*)(.*)$/s.exec(url) ?? [];
  const relativeDir = posix.relative(posix.dirname(`/${page}`), dir);
  const path = (relativeDir === "" ? "" : `${relativeDir}/`) + (name === "" && fromDisk ? "index.html" : name);
  return (path === "" ? "./" : path) + rest;
}

/** Returns an attribute's value with its URL converted, or undefined if it has no root-relative URL. */
function convertAttribute({ name, value }: Token.Attribute, convert: (url: string) => string): string | undefined {
  const prefix = urlAttributes.has(name) ? "" : name === "content" ? redirectPrefix.exec(value)?.[0] : undefined;
  if (prefix === undefined) return undefined;
  const url = value.slice(prefix.length);
  return url.startsWith("/") && !url.startsWith("//") ? prefix + convert(url) : undefined;
}

/**
 * Adapts a built page to a file server.
 *
 * @param page The file's path in the site, such as "lab/index.html".
 */
export function toStaticPage(page: string, html: string, { url = "", policy, fromDisk }: StaticSiteOptions): string {
  const convert = (target: string): string =>
    page === "404.html" && fromDisk !== true ? url + target : toRelativeUrl(page, target, fromDisk);
  // Browsers only accept frame-ancestors in a header.
  const directives = policy?.replace(/; frame-ancestors[^;]*/, "");
  const policyTag =
    directives === undefined ? "" : `<meta http-equiv="Content-Security-Policy" content="${directives}">`;
  const scriptTag = `<script src="${escapeHtml(convert("/static-site.js"))}"></script>`;
  return editHtml(html, ({ tagName, attrs }) => {
    const has = (attribute: string): boolean => attrs.some(({ name }) => name === attribute);
    if (tagName === "noscript" && has("data-needs-server")) return { remove: true };
    if (tagName === "meta" && has("charset")) return { after: policyTag + scriptTag };
    return { attribute: (attribute) => convertAttribute(attribute, convert) };
  });
}

const toStaticMarkdown = (page: string, text: string): string =>
  text.replaceAll(markdownLink, (match, _, target?: string) =>
    target === undefined ? match : `](${toRelativeUrl(page, target)}`,
  );

/**
 * Yields the path and content of each file in a static copy of the site.
 *
 * @param dir The built site's directory.
 * @throws OfflineError if the site hasn't been built
 */
export function* readStaticFiles(dir: string, options: StaticSiteOptions): Generator<readonly [string, Uint8Array]> {
  if (!existsSync(join(dir, "index.html"))) {
    throw new OfflineError(`There's no handbook build in ${dir}. Build it with ${siteBuildCommand}.`);
  }
  // Without this file, GitHub Pages drops `_astro/` when it publishes a branch.
  yield [".nojekyll", new Uint8Array()];
  const paths = readdirSync(dir, { recursive: true, encoding: "utf8" })
    .map((path) => path.replaceAll("\\", "/"))
    // Dotfiles hold build settings, including local paths.
    .filter((path) => !path.startsWith(".") && statSync(join(dir, path)).isFile());
  for (const path of paths.toSorted()) {
    const content = readFileSync(join(dir, path));
    if (path.endsWith(".html")) yield [path, Buffer.from(toStaticPage(path, content.toString(), options))];
    else if (path.endsWith(".md")) yield [path, Buffer.from(toStaticMarkdown(path, content.toString()))];
    else yield [path, content];
  }
}

/** Writes a copy of the built site that works on any file server, under any path. */
export function writeStaticSite(dir: string, output: string, options: StaticSiteOptions): void {
  for (const [path, content] of readStaticFiles(dir, options)) {
    mkdirSync(dirname(join(output, path)), { recursive: true });
    writeFileSync(join(output, path), content);
  }
}
