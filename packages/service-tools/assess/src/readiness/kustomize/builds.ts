/**
 * Follows a Kustomization's references, to find out which files it uses and whether it can be built offline. Kustomize
 * has no offline mode, and downloads a URL in any field that takes a path, including a built-in plugin's config.
 */
import { UserError } from "@fieldbook/kernel";
import { decodeInput } from "@fieldbook/input";
import { existsSync, readFileSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import type { Data } from "../../input/yaml-documents.ts";
import { asData, readDocuments } from "../../input/yaml-documents.ts";
import type { RenderedFacts } from "../rendering/rendered-facts.ts";
import { readRendering } from "../rendering/rendered-facts.ts";
import { runRenderer } from "../rendering/run-renderer.ts";

/** A Kustomization and everything that it includes. Paths are absolute. */
export interface Build {
  readonly path: string;
  /** A component is only deployed as part of another build. */
  readonly isComponent: boolean;
  /** Whether its own file could be parsed. If not, it may include any file below it. */
  readonly isParsed: boolean;
  readonly files: ReadonlySet<string>;
  /** The patches and plugin configs among those files. */
  readonly patchFiles: ReadonlySet<string>;
  /** The files that a generator embeds, such as alerting rules. The output may not show them, as in a Secret. */
  readonly dataFiles: ReadonlySet<string>;
  /** The reason that Kustomize mustn't run on it. */
  readonly problem: string | undefined;
}

const fileNames = ["kustomization.yaml", "kustomization.yml", "Kustomization"];
const maxBytes = 10_000_000;

export const isKustomization = (path: string): boolean => fileNames.includes(basename(path));

export const findKustomization = (dir: string): string | undefined =>
  fileNames.map((name) => join(dir, name)).find((path) => existsSync(path));

/** Returns the builds that no other build includes. */
export const listTopBuilds = (builds: readonly Build[]): readonly Build[] =>
  [...new Set(builds)].filter(
    (build) => !builds.some((other) => other.files.has(build.path) && !build.files.has(other.path)),
  );

const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();

/** Returns undefined for invalid YAML, and for tags such as `!!binary`, which Kustomize could decode to a URL. */
function parse(read: () => string): readonly Data[] | undefined {
  try {
    const text = read();
    return /(?:^|[\s[{,])!\S*binary|^%TAG/m.test(text) ? undefined : readDocuments(text, "").map(({ data }) => data);
  } catch (error) {
    if (error instanceof UserError) return undefined;
    throw error;
  }
}

const loadFile = (path: string): readonly Data[] | undefined =>
  isFile(path) && statSync(path).size <= maxBytes ? parse(() => decodeInput(readFileSync(path), path)) : undefined;

const resourceKeys = new Set(["resources", "bases", "components"]);
const pluginKeys = new Set(["generators", "transformers", "validators"]);
const referenceKeys = new Set(
  [...resourceKeys, ...pluginKeys].concat(
    ["crds", "configurations", "patches", "patchesstrategicmerge"],
    ["path", "paths", "targetfilepath", "files", "env", "envs"],
  ),
);
/** These hold the user's own keys, so an annotation such as `path: https://example.com` isn't a reference. */
const dataKeys = new Set(["annotations", "commonannotations", "labels", "commonlabels", "fieldspecs"]);

/** Lists the strings that Kustomize may load, at any depth. Like Kustomize, it ignores the case of keys. */
function listReferences(value: unknown, key = "", parents: readonly unknown[] = []): readonly [string, string][] {
  if (typeof value === "string") return referenceKeys.has(key) ? [[key, value]] : [];
  if (dataKeys.has(key) || parents.includes(value)) return [];
  const path = [...parents, value];
  if (Array.isArray(value)) return value.flatMap((item) => listReferences(item, key, path));
  return Object.entries(asData(value)).flatMap(([name, item]) =>
    listReferences(item, name.toUpperCase().toLowerCase(), path),
  );
}

function readBuild(path: string, readIncluded: (path: string) => Build): Build {
  const files = new Set([path]);
  const [patchFiles, dataFiles] = [new Set<string>(), new Set<string>()];
  const problems: string[] = [];
  const follow = (documents: readonly Data[] | undefined, name: string, isPlugin: boolean): void => {
    if (documents === undefined) problems.push(`${name} can't be read as plain YAML`);
    for (const [key, text] of listReferences(documents)) {
      // A generator's file can have a key, as in "config=app.ini".
      const entry = key === "files" ? text.replace(/^[^=]*=/, "") : text;
      const file = resolve(dirname(path), entry);
      const nested = findKustomization(file);
      if (/^https?:/i.test(entry)) problems.push(`${name} refers to a URL under ${key}`);
      else if (pluginKeys.has(key) && !isPlugin) {
        // A directory's own patches could write a URL into the config.
        if (nested !== undefined) problems.push(`${name} builds its ${key} from a directory`);
        else if (existsSync(file)) follow(loadFile(file), entry, true);
        else {
          const inline = parse(() => entry);
          follow(inline, name, true);
          if (inline?.length === 0) problems.push(`${name} has remote or missing ${key}`);
        }
      } else if (resourceKeys.has(key) && nested !== undefined) {
        const build = readIncluded(nested);
        for (const included of build.files) files.add(included);
        for (const included of build.patchFiles) patchFiles.add(included);
        for (const included of build.dataFiles) dataFiles.add(included);
        if (build.problem !== undefined) problems.push(build.problem);
      } else if (resourceKeys.has(key) && !isFile(file)) problems.push(`${name} has remote or missing ${key}`);
      if (resourceKeys.has(key) ? nested === undefined : isFile(file)) files.add(file);
      if (!resourceKeys.has(key) && isFile(file)) (key === "files" ? dataFiles : patchFiles).add(file);
    }
  };
  const documents = loadFile(path);
  follow(documents, join(basename(dirname(path)), basename(path)), false);
  const isComponent = documents?.[0]?.["kind"] === "Component";
  return { path, isComponent, isParsed: documents !== undefined, files, patchFiles, dataFiles, problem: problems[0] };
}

/** Creates a function that reads each Kustomization once. */
export function createBuildReader(): (path: string) => Build {
  const builds = new Map<string, Build>();
  const read = (given: string): Build => {
    const path = toRealPath(given);
    if (!builds.has(path)) {
      // A Kustomization that includes itself finds this placeholder.
      const problem = "a Kustomization includes itself";
      const none = new Set<string>();
      builds.set(path, {
        path,
        isComponent: false,
        isParsed: true,
        files: new Set([path]),
        patchFiles: none,
        dataFiles: none,
        problem,
      });
      builds.set(path, readBuild(path, read));
    }
    return builds.get(path)!;
  };
  return read;
}

/** Resolves the symbolic links in a file's directory, as Kustomize does before it follows `../base`. */
export const toRealPath = (file: string): string => join(realpathSync(dirname(file)), basename(file));

/**
 * Runs `kustomize build`. Plugins and Helm charts are off unless a flag turns them on. `kubectl kustomize` is no
 * substitute, because Google Cloud's kubectl first asks a cluster for its version, at localhost:8080 by default.
 *
 * @param label The Kustomization's path as it should appear in locations.
 */
export function renderBuild({ path, problem }: Build, label: string): RenderedFacts {
  const rendering = problem === undefined ? runRenderer("kustomize", ["build", "--", dirname(path)]) : { problem };
  return readRendering(rendering, { label, command: "kustomize build" });
}
