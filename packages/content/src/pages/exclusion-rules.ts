/** The settings that keep files out of an MkDocs or Jekyll site, and how each one matches a path. */
import { escapeRegExp } from "@fieldbook/kernel/internal";
import ignore from "ignore";
import { posix } from "node:path";
import { ContentError } from "../content-error.ts";

/** @param usesDefaults Whether the file is a page that doesn't set `published` itself. */
export type Matcher = (path: string, usesDefaults: boolean) => boolean;

interface ExclusionRule {
  /** The top-level key in the config file. */
  readonly key: string;
  /** The key inside it that excludes files, if the top-level key has other uses. */
  readonly hidingKey?: string;
  /** Returns `undefined` if the value has nothing to do with excluding files. */
  readonly compile: (value: unknown, configPath: string) => Matcher | undefined;
}

const getField = (value: unknown, key: string): unknown =>
  typeof value === "object" && value !== null ? (value as Record<string, unknown>)[key] : undefined;

const listStrings = (value: unknown): readonly string[] =>
  [value].flat().flatMap((item) => (typeof item === "string" || typeof item === "number" ? [String(item)] : []));

/** MkDocs's manual has shown comments after patterns. */
const listPatterns = (value: unknown): readonly string[] =>
  listStrings(value)
    .flatMap((item) => item.split("\n"))
    .map((line) => line.replace(/\s+#.*/, "").trim())
    .filter((line) => line !== "");

function compileGitignore(patterns: readonly string[]): (path: string) => boolean {
  const compiled = ignore({ ignoreCase: false, allowRelativePaths: true }).add(patterns);
  return (path) => compiled.ignores(path);
}

/** Jekyll's patterns all start at the root. */
const compileRooted = (patterns: readonly string[]): ((path: string) => boolean) =>
  compileGitignore(patterns.map((pattern) => posix.join("/", pattern)));

/** Translates a glob for Python's `fnmatch`, in which `*` also matches a slash. */
const translateGlob = (glob: string): string =>
  glob.replaceAll(/\[[^\]]+\]|./g, (token) => {
    if (token === "*") return ".*";
    if (token === "?") return ".";
    return token.length > 1 ? token.replace(/^\[!/, "[^") : escapeRegExp(token);
  }) + "$";

function compileExcludePlugin(plugins: unknown, configPath: string): Matcher | undefined {
  const options = [plugins].flat().map((plugin) => getField(plugin, "exclude"));
  const read = (key: string): readonly string[] => options.flatMap((item) => listStrings(getField(item, key)));
  const patterns = [...read("glob").map(translateGlob), ...read("regex")].map((source) => {
    try {
      return new RegExp(`^(?:${source})`);
    } catch {
      const problem = `The exclude plugin's pattern "${source}" isn't supported, so there's no way to tell which pages it keeps private.`;
      throw new ContentError({ path: configPath, line: 1 }, problem, "Rewrite it as a glob with * and ?.");
    }
  });
  return patterns.length === 0 ? undefined : (path) => patterns.some((pattern) => pattern.test(path));
}

/** A file in `_posts/` has the type "posts", and likewise for any other collection. */
const getJekyllType = (path: string): string => /(?:^|\/)_([^/]+)\//.exec(path)?.[1] ?? "pages";

/** The scope with the longest path wins, then one with a type, and then the last one. */
function compileDefaults(defaults: unknown): Matcher | undefined {
  const scopes = [defaults]
    .flat()
    .flatMap((entry) => {
      const published = getField(getField(entry, "values"), "published");
      if (published === undefined) return [];
      const [path = ""] = listStrings(getField(getField(entry, "scope"), "path"));
      const [type] = listStrings(getField(getField(entry, "scope"), "type"));
      // Jekyll reads YAML 1.1, in which "no" and "off" are false.
      const isPrivate = published === false || /^(?:false|no|off)$/i.test(listStrings(published).join());
      return [{ path, type, isPrivate, covers: compileRooted([/^[./]*$/.test(path) ? "*" : path]) }];
    })
    .toSorted((a, b) => a.path.length - b.path.length || Number(a.type !== undefined) - Number(b.type !== undefined));
  if (!scopes.some(({ isPrivate }) => isPrivate)) return undefined;
  return (path, usesDefaults) => {
    const fileType = getJekyllType(path);
    const scope = scopes.findLast(({ type = fileType, covers }) => type === fileType && covers(path));
    return usesDefaults && scope?.isPrivate === true;
  };
}

export const mkdocsRules: readonly ExclusionRule[] = [
  { key: "exclude_docs", compile: (value) => compileGitignore(listPatterns(value)) },
  { key: "draft_docs", compile: (value) => compileGitignore(listPatterns(value)) },
  { key: "plugins", hidingKey: "exclude", compile: compileExcludePlugin },
];

export const jekyllRules: readonly ExclusionRule[] = [
  { key: "exclude", compile: (value) => compileRooted(listPatterns(value)) },
  { key: "defaults", hidingKey: "published", compile: compileDefaults },
];
