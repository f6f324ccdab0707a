import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, statSync } from "node:fs";
import { dirname, join, matchesGlob } from "node:path";

interface Manifest {
  readonly name: string;
  readonly exports?: Readonly<Record<string, string | { readonly types: string }>>;
}

function listGitFiles(root: string, ...flags: string[]): string[] {
  return execFileSync("git", ["ls-files", "-z", ...flags], { cwd: root, encoding: "utf8", maxBuffer: Infinity })
    .split("\0")
    .filter((file) => existsSync(join(root, file)) && statSync(join(root, file)).isFile());
}

/** An index of the project's files. Every path is relative to its root. */
export class Project {
  readonly root: string;
  readonly files: ReadonlySet<string>;
  /** The files that Git doesn't track yet, which the package leaves out. */
  readonly untracked: ReadonlySet<string>;
  /** Maps each directory, other than the root, to the files anywhere below it. */
  readonly #dirs = new Map<string, string[]>();
  /** Maps each specifier that the package or a workspace exports to its source file. */
  readonly #exports = new Map<string, string>();

  constructor(root: string) {
    this.root = root;
    // New files in the root are things like logs.
    const added = listGitFiles(root, "--others", "--exclude-standard").filter((file) => file.includes("/"));
    this.untracked = new Set(added);
    this.files = new Set([...listGitFiles(root, "--cached"), ...added]);
    for (const file of this.files) {
      for (let dir = dirname(file); dir !== "."; dir = dirname(dir)) {
        if (!this.#dirs.has(dir)) this.#dirs.set(dir, []);
        this.#dirs.get(dir)!.push(file);
      }
      if (/^(book\/|packages\/[^/]+\/)?package\.json$/.test(file)) this.#addExports(file);
    }
  }

  read(file: string): string {
    return readFileSync(join(this.root, file), "utf8");
  }

  /** Lists one file, or the files below a directory. */
  list(path: string): readonly string[] {
    return this.files.has(path) ? [path] : (this.#dirs.get(path) ?? []);
  }

  /** Lists the files that a path or a glob matches. */
  match(pattern: string): readonly string[] {
    return pattern.includes("*") ? [...this.files].filter((file) => matchesGlob(file, pattern)) : this.list(pattern);
  }

  /** Lists the `package.json` files in the directories above a file. */
  listManifests(file: string): string[] {
    const dir = dirname(file);
    return [...this.list(join(dir, "package.json")), ...(dir === "." ? [] : this.listManifests(dir))];
  }

  /** Lists the file that a specifier refers to, or nothing if it's outside the project. */
  resolve(importer: string, specifier: string): string[] {
    const file = specifier.startsWith(".") ? join(dirname(importer), specifier) : this.#exports.get(specifier);
    return file !== undefined && this.files.has(file) ? [file] : [];
  }

  #addExports(manifest: string): void {
    const { name, exports = {} } = JSON.parse(this.read(manifest)) as Manifest;
    for (const [subpath, target] of Object.entries(exports)) {
      // The package exports bundles, but its declarations have the same paths as their sources.
      const file =
        typeof target === "string" ? target : target.types.replace(/dist\/types(.*)\.d\.ts$/, "packages$1.ts");
      this.#exports.set(join(name, subpath), join(dirname(manifest), file));
    }
  }
}
