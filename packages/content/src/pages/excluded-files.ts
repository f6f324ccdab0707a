/** Applies the lists of files that MkDocs and Jekyll don't publish. */
import ignore from "ignore";
import type { Ignore } from "ignore";
import { posix } from "node:path";
import { isMap, isNode, parseDocument } from "yaml";
import type { Document } from "yaml";
import { ContentError } from "../content-error.ts";
import type { EditionDir } from "../editions/edition-dir.ts";

export interface Exclusion {
  /** The config file's path in the edition. */
  readonly config: string;
  readonly key: string;
  /** The directory that the patterns are relative to. */
  readonly root: string;
  readonly patterns: Ignore;
}

const mkdocsConfig = /(?:^|\/)mkdocs[\w.-]*\.ya?ml$/;
const jekyllConfig = /(?:^|\/)_config\.ya?ml$/;

/**
 * Returns a config's text for a key, which may come from a file that it inherits.
 *
 * @throws ContentError if the file has the key but can't be parsed
 */
function readValue(dir: EditionDir, config: string, key: string, seen: readonly string[] = []): string | undefined {
  const text = dir.read(config);
  const document: Document = parseDocument(text, { logLevel: "silent" });
  if (document.errors.length > 0 && new RegExp(`^\\W*${key}\\W*:`, "m").test(text)) {
    const location = { path: dir.resolvePath(config), line: document.errors[0]!.linePos?.[0].line ?? 1 };
    const problem = `This isn't valid YAML, so there's no way to tell which pages ${key} keeps private.`;
    throw new ContentError(location, problem, "Check its indentation, quotes, and brackets.");
  }
  if (!isMap(document.contents)) return undefined;
  const value = document.get(key, true);
  if (isNode(value)) return [value.toJS(document) as unknown].flat().join("\n");
  const inherited = posix.join(posix.dirname(config), String(document.get("INHERIT")));
  return dir.has(inherited) && !seen.includes(inherited)
    ? readValue(dir, inherited, key, [...seen, config])
    : undefined;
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
  return (isJekyll ? ["exclude"] : ["exclude_docs", "draft_docs"]).flatMap((key) => {
    const lines = readValue(dir, config, key)?.split("\n") ?? [];
    if (lines.length === 0) return [];
    // MkDocs's manual has shown comments after patterns. Jekyll's patterns all start at the root.
    const written = lines.map((line) => line.replace(/\s+#.*/, "").trim()).filter((line) => line !== "");
    const patterns = ignore({ ignoreCase: false, allowRelativePaths: true }).add(
      isJekyll ? written.map((line) => posix.join("/", line)) : written,
    );
    const declared = readValue(dir, config, isJekyll ? "source" : "docs_dir") ?? (isJekyll ? "." : "docs");
    return findRoots(dir, config, declared).map((root) => ({ config, key, root, patterns }));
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

/** Returns the config setting that excludes a file, if there is one. */
export function findExclusion(dir: EditionDir, file: string): Exclusion | undefined {
  return listExclusions(dir).find(({ config, root, patterns }) => {
    // The answers are beside the pages, so a top-level config names them from the edition's root.
    const isAnswer = file.startsWith("answers/") && posix.dirname(config) === ".";
    const path = posix.relative(isAnswer ? "/" : `/${root}`, `/${file}`);
    return path !== "" && !path.startsWith("../") && patterns.ignores(path);
  });
}
