/** Applies the lists of files that MkDocs and Jekyll don't publish. */
import { posix } from "node:path";
import { isMap, isNode } from "yaml";
import { parseLooseYaml } from "../yaml-data.ts";
import { ContentError } from "../content-error.ts";
import type { EditionDir } from "../editions/edition-dir.ts";
import { jekyllRules, mkdocsRules } from "./exclusion-rules.ts";
import type { Matcher } from "./exclusion-rules.ts";

export interface Exclusion {
  /** The config file's path in the edition. */
  readonly config: string;
  readonly key: string;
  /** The directory that the patterns are relative to. */
  readonly root: string;
  readonly matches: Matcher;
}

const mkdocsConfig = /(?:^|\/)mkdocs[\w.-]*\.ya?ml$/;
const jekyllConfig = /(?:^|\/)_config\.ya?ml$/;

/**
 * Lists a config's values for a key. MkDocs merges a mapping with the inherited one, and replaces any other value.
 *
 * @param hidingKey The key that hides pages. If invalid YAML mentions it, the build stops.
 * @throws ContentError if the file has that key but can't be parsed
 */
function readValues(
  dir: EditionDir,
  config: string,
  key: string,
  hidingKey = key,
  seen: readonly string[] = [],
): readonly unknown[] {
  const text = dir.read(config);
  const document = parseLooseYaml(text, dir.resolvePath(config));
  if (document.errors.length > 0 && new RegExp(`(?:^|[{,])\\W*${hidingKey}\\W*:`, "m").test(text)) {
    const location = { path: dir.resolvePath(config), line: document.errors[0]!.linePos?.[0].line ?? 1 };
    const problem = `This isn't valid YAML, so there's no way to tell which pages ${hidingKey} keeps private.`;
    throw new ContentError(location, problem, "Check its indentation, quotes, and brackets.");
  }
  if (!isMap(document.contents)) return [];
  const value = document.get(key, true);
  const own: readonly unknown[] = isNode(value) ? [value.toJS(document)] : [];
  if (isNode(value) && !isMap(value)) return own;
  const inherited = posix.join(posix.dirname(config), String(document.get("INHERIT")));
  return dir.has(inherited) && !seen.includes(inherited)
    ? [...own, ...readValues(dir, inherited, key, hidingKey, [...seen, config])]
    : own;
}

/** Returns the directories that a config's pages may be in now. A team often renames its `docs` to `pages`. */
function findRoots(dir: EditionDir, config: string, declared: string): readonly string[] {
  const home = posix.dirname(config);
  const root = posix.join(home, declared).replace(/\/$/, "");
  if (/^pages(?:\/|$)/.test(root) && dir.list(root).length > 0) return [root];
  return home === "." ? [root, "pages", posix.join("pages", declared)] : [home];
}

function readExclusions(dir: EditionDir, config: string): readonly Exclusion[] {
  const isJekyll = jekyllConfig.test(config);
  return (isJekyll ? jekyllRules : mkdocsRules).flatMap(({ key, hidingKey = key, compile }) => {
    const values = readValues(dir, config, key, hidingKey);
    const matchers = values.flatMap((value) => compile(value, dir.resolvePath(config)) ?? []);
    if (matchers.length === 0) return [];
    const [source] = readValues(dir, config, isJekyll ? "source" : "docs_dir");
    const declared = typeof source === "string" ? source : isJekyll ? "." : "docs";
    const name = hidingKey === key ? key : `${key}.${hidingKey}`;
    return findRoots(dir, config, declared).flatMap((root) =>
      matchers.map((matches) => ({ config, key: name, root, matches })),
    );
  });
}

const exclusionsByDir = new WeakMap<EditionDir, readonly Exclusion[]>();

function listExclusions(dir: EditionDir): readonly Exclusion[] {
  const exclusions =
    exclusionsByDir.get(dir) ??
    [...dir.list("."), ...dir.listPages().others]
      .filter((name) => mkdocsConfig.test(name) || jekyllConfig.test(name))
      .flatMap((config) => readExclusions(dir, config));
  exclusionsByDir.set(dir, exclusions);
  return exclusions;
}

export const hasExclusions = (dir: EditionDir, file: string): boolean =>
  listExclusions(dir).some(({ config }) => config === file);

/**
 * Returns the config setting that excludes a file, if there is one.
 *
 * @param usesDefaults Whether it's a page that doesn't set `published` itself.
 */
export function findExclusion(dir: EditionDir, file: string, usesDefaults: boolean): Exclusion | undefined {
  return listExclusions(dir).find(({ config, root, matches }) => {
    // The answers are beside the pages, so a top-level config names them from the edition's root.
    const isAnswer = file.startsWith("answers/") && posix.dirname(config) === ".";
    const path = posix.relative(isAnswer ? "/" : `/${root}`, `/${file}`);
    return path !== "" && !path.startsWith("../") && matches(path, usesDefaults);
  });
}
