/**
 * The differences between a clone and the installed package. These names can change in any release.
 *
 * The package runs a bundle, and has the files that the code reads in `source/`, in the repository's layout. A module's
 * `import.meta.url` points there, so relative paths work in both.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { getBundle } from "./bundle.ts";

const bundle = getBundle();

/** The clone, or the package's `source` directory. */
export const sourceDir = fileURLToPath(new URL("../../../../", import.meta.url));

/** The package's directory, or `undefined` in a clone. */
export const packageDir = bundle && fileURLToPath(new URL("../", bundle.url));

export const isPackaged = bundle !== undefined;

/** The built handbook that the package includes. */
export const shippedSite = packageDir && join(packageDir, "site");

/** The prefix of the engine's modules, and a module that can resolve them. */
export const engineImports =
  bundle === undefined
    ? { enginePrefix: "@fieldbook/", importer: import.meta.url }
    : { enginePrefix: "fieldbook/", importer: bundle.url };

/** Returns the directory for caches. The package's own directory may be read-only or shared between projects. */
export const getCacheDir = (): string =>
  isPackaged
    ? join(process.env["XDG_CACHE_HOME"] || join(homedir(), ".cache"), "fieldbook")
    : join(sourceDir, "node_modules", ".cache");

/** Returns the specifier of a dependency that's used as files, and so can't be bundled. */
export const vendored = (name: string): string => (packageDir === undefined ? name : join(packageDir, "vendor", name));

/** Imports the bundled copy of a source file. Returns `undefined` in a clone, which imports the file itself. */
export const importBundled = (file: string): Promise<Record<string, unknown>> | undefined =>
  bundle?.modules[relative(sourceDir, file)]?.();

/** Whether an optional package is installed where Fieldbook can import it. */
export function isInstalled(name: string, dir = sourceDir): boolean {
  return existsSync(join(dir, "node_modules", name)) || (dirname(dir) !== dir && isInstalled(name, dirname(dir)));
}

/** npm's global `node_modules` is the only one that has no `package.json` beside it. */
const isGlobal = (): boolean => !existsSync(join(sourceDir.split("/node_modules/")[0]!, "package.json"));

/** Returns the command that installs optional packages, at the versions that a clone has. */
export function formatInstallCommand(names: readonly string[]): string {
  if (!isPackaged) return "npm ci";
  const versions = readPrebuilt<Readonly<Record<string, string>>>("optional-packages");
  return `npm install ${isGlobal() ? "-g " : ""}${names.map((name) => `${name}@${versions[name]}`).join(" ")}`;
}

/** The command that builds a site, for error messages. */
export const siteBuildCommand = isPackaged ? "fieldbook edition build EDITION_DIR" : "npm run build -w packages/site";

let repositoryFiles: readonly string[] | undefined;

/** Whether the repository has a file or directory, even if the package leaves it out. */
export function isInRepository(path: string): boolean {
  if (!isPackaged) return existsSync(join(sourceDir, path));
  repositoryFiles ??= readPrebuilt<readonly string[]>("repository-files");
  const prefix = join(path, "/");
  return repositoryFiles.some((file) => file === path || file.startsWith(prefix));
}

const locatePrebuilt = (dir: string, key: string): string => join(dir, "prebuilt", `${key}.json`);

/** Reads a result that the package ships. A clone has none. */
export const readPrebuilt = <Value>(key: string): Value =>
  JSON.parse(readFileSync(locatePrebuilt(packageDir!, key), "utf8")) as Value;

let recordingDir: string | undefined;

/** Makes this process store its prebuilt results in the package that's being built in `dir`. */
export function recordPrebuilt(dir: string): void {
  recordingDir = dir;
}

function record<Value>(key: string, value: Value): Value {
  if (recordingDir === undefined) return value;
  const [file, json] = [locatePrebuilt(recordingDir, key), JSON.stringify(value)];
  if (existsSync(file) && readFileSync(file, "utf8") !== json) {
    throw new Error(`The prebuilt result "${key}" has two values. Add the input that differs to its key.`);
  }
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, json);
  return value;
}

/**
 * Returns a result that a clone computes and the package ships as JSON, because it's slow or needs the sources, Git, or
 * a bundler. `tools/package/prebuild.ts` has to reach every key.
 *
 * @param key A relative path that names every input other than Fieldbook's own files.
 */
export const prebuilt = <Value>(key: string, compute: () => Value): Value =>
  isPackaged ? readPrebuilt(key) : record(key, compute());

export const prebuiltAsync = async <Value>(key: string, compute: () => Promise<Value>): Promise<Value> =>
  isPackaged ? readPrebuilt(key) : record(key, await compute());
