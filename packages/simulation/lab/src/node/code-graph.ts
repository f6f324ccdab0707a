import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { findLinks, listRuntimeTokens } from "./parse-module.ts";
import type { ModuleLinks } from "./parse-module.ts";
import { normalizeCode } from "./runtime-code.ts";
import { getPackageDir } from "./sources.ts";

interface Module extends ModuleLinks {
  readonly digest: string;
}

const computeHash = (text: string): string => createHash("sha256").update(text).digest("hex");

/** The links of an imported data file, such as JSON. */
const noLinks: ModuleLinks = { imports: [], reexports: new Map(), starExports: [], hasCode: true };

/** Graphs share parsed files, because parsing takes most of their time. */
const parsed = new Map<string, { readonly text: string; readonly module: Module }>();

/**
 * Computes transitive imports. It resolves through barrel files, so importing one name doesn't create a dependency on
 * the whole package. Type imports are ignored, because they can't affect a run.
 */
export class CodeGraph {
  readonly #packages: string;
  readonly #texts = new Map<string, string>();
  readonly #modules = new Map<string, Module>();
  /** Each module's direct dependencies. Experiments share most of their modules. */
  readonly #dependencies = new Map<string, readonly string[]>();

  /** @param packages The packages directory. */
  constructor(packages: string) {
    this.#packages = packages;
  }

  /** Returns the sorted paths of these modules and everything they import. */
  listReachable(from: readonly string[]): readonly string[] {
    return this.#traverse(from).toSorted();
  }

  /**
   * Returns a digest of these modules and everything they import. It ignores comments, types, formatting, and paths.
   * An import counts as its target's position in the traversal, so moving a file keeps the digest, but importing a
   * different file changes it.
   */
  digest(from: readonly string[]): string {
    const paths = this.#traverse(from);
    const positions = new Map(paths.map((path, index) => [path, index]));
    const modules = paths.map((path) => [
      this.#getModule(path).digest,
      this.#dependencies.get(path)!.map((dependency) => positions.get(dependency)),
    ]);
    return computeHash(JSON.stringify(modules)).slice(0, 12);
  }

  /** Returns a file's text, with LF line endings. */
  text(path: string): string {
    const text = this.#texts.get(path) ?? readFileSync(path, "utf8").replaceAll("\r\n", "\n");
    this.#texts.set(path, text);
    return text;
  }

  /** Lists the reachable modules breadth first, in the order of their imports. */
  #traverse(from: readonly string[]): readonly string[] {
    const reached = new Set(from);
    // The set grows during the loop.
    for (const path of reached) {
      if (!this.#dependencies.has(path)) this.#dependencies.set(path, this.#listDependencies(path));
      for (const dependency of this.#dependencies.get(path)!) reached.add(dependency);
    }
    return [...reached];
  }

  #listDependencies(path: string): readonly string[] {
    const { imports, reexports, starExports } = this.#getModule(path);
    return [
      ...imports.flatMap(({ from, names }) => this.#targets(path, from, names)),
      ...[...reexports.values()].flatMap(({ from, name }) => this.#targets(path, from, [name])),
      ...starExports.flatMap((from) => this.#targets(path, from, undefined)),
    ];
  }

  #getModule(path: string): Module {
    const module = this.#modules.get(path) ?? this.#readModule(path);
    this.#modules.set(path, module);
    return module;
  }

  #readModule(path: string): Module {
    if (!/\.[cm]?[jt]s$/.test(path)) return { ...noLinks, digest: computeHash(this.text(path)) };
    const text = this.text(path);
    if (parsed.get(path)?.text !== text) {
      const tokens = listRuntimeTokens(text, path);
      parsed.set(path, { text, module: { ...findLinks(tokens), digest: computeHash(normalizeCode(tokens)) } });
    }
    return parsed.get(path)!.module;
  }

  /** Resolves names to the modules that define them. External modules are skipped. */
  #targets(importer: string, specifier: string, names: readonly string[] | undefined): readonly string[] {
    const path = this.#resolve(importer, specifier);
    if (path === undefined) return [];
    const { hasCode, imports, reexports, starExports } = this.#getModule(path);
    const isBarrel = basename(path) === "index.ts" && !hasCode && imports.length === 0;
    if (!isBarrel || names === undefined) return [path];
    return names.flatMap((name) => {
      const reexport = reexports.get(name);
      if (reexport !== undefined) return this.#targets(path, reexport.from, [reexport.name]);
      return starExports.flatMap((from) => this.#targets(path, from, [name]));
    });
  }

  #resolve(importer: string, specifier: string): string | undefined {
    const [, name, subpath = ""] = /^@fieldbook\/([a-z]+)((?:\/[a-z-]+)?)$/.exec(specifier) ?? [];
    const packageEntry = name === undefined ? undefined : this.#entry(name, `.${subpath}`);
    const path = specifier.startsWith(".") ? join(dirname(importer), specifier) : packageEntry;
    return path !== undefined && existsSync(path) ? path : undefined;
  }

  /** Resolves a package's main (".") or subpath ("./node") export. */
  #entry(name: string, subpath: string): string | undefined {
    const dir = getPackageDir(name, this.#packages);
    if (subpath === ".") return join(dir, "src", "index.ts");
    const manifest = join(dir, "package.json");
    if (!existsSync(manifest)) return undefined;
    const { exports = {} } = JSON.parse(readFileSync(manifest, "utf8")) as {
      exports?: Readonly<Record<string, string>>;
    };
    return exports[subpath] === undefined ? undefined : join(dir, exports[subpath]);
  }
}
