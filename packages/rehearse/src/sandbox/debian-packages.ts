// Reads dpkg's records of this machine's packages. Nothing here installs or changes one.
import { spawnSync } from "node:child_process";
import { existsSync, lstatSync, readdirSync, readFileSync } from "node:fs";
import { UnavailableProgramError, UnsupportedMachineError } from "./machine.ts";
import { formatAptCommand, packageNotes } from "./programs.ts";

export interface DebianPackage {
  readonly name: string;
  /** The upstream version, such as "2.0.11". */
  readonly version: string;
  /** The path of dpkg's records, without their extension, such as `.list`. */
  readonly records: string;
  /** Whether every Debian system has it. */
  readonly isBase: boolean;
  readonly installedKilobytes: number;
  readonly provides: readonly string[];
  /** Includes each alternative. */
  readonly dependencies: readonly string[];
  /** The MD5 hash of each config file as the package shipped it, by path. */
  readonly configHashes: ReadonlyMap<string, string>;
}

const fields = [
  "db:Status-Status",
  "Package",
  "binary:Package",
  "source:Upstream-Version",
  "Essential",
  "Priority",
  "Provides",
  "Pre-Depends",
  "Depends",
  "Installed-Size",
  "Conffiles",
];

/** Reads the names in a field such as "libc6 (>= 2.34), python3:any | pypy". */
const parseNames = (field: string): readonly string[] =>
  field.split(/[,|]/u).flatMap((item) => /[^\s:(]+/u.exec(item) ?? []);

/** Returns `undefined` on a machine without dpkg. */
function listInstalled(root: string): readonly DebianPackage[] | undefined {
  const dir = `${root}/var/lib/dpkg`;
  if (!existsSync(`${dir}/status`)) return undefined;
  const format = `${fields.map((field) => `\${${field}}`).join("\t")}\f`;
  const { status, stdout } = spawnSync("dpkg-query", [`--admindir=${dir}`, "--show", `--showformat=${format}`], {
    encoding: "utf8",
    env: { PATH: "/usr/bin" },
    maxBuffer: Infinity,
  });
  if (status !== 0) return undefined;
  return stdout.split("\f").flatMap((record) => {
    const [state, name = "", id, version = "", essential, priority, provides = "", ...rest] = record.split("\t");
    if (state !== "installed") return [];
    const [preDepends, depends, size, configs = ""] = rest;
    return {
      name,
      version,
      records: `${dir}/info/${id}`,
      isBase: essential === "yes" || priority === "required",
      installedKilobytes: Number(size),
      provides: parseNames(provides),
      dependencies: parseNames(`${preDepends},${depends}`),
      configHashes: new Map(
        [...configs.matchAll(/^ (\/.+) ([\da-f]{32})$/gmu)].map(([, path, hash]) => [path!, hash!]),
      ),
    };
  });
}

const findPackage = (installed: readonly DebianPackage[], name: string): DebianPackage | undefined =>
  installed.find((item) => item.name === name) ?? installed.find(({ provides }) => provides.includes(name));

/** Whether a package has no files apart from documentation and symlinks. */
function isMetapackage({ records }: DebianPackage, root: string): boolean {
  if (!existsSync(`${records}.list`)) return false;
  return readFileSync(`${records}.list`, "utf8")
    .split("\n")
    .filter((path) => !/^\/usr\/share\/(?:bug|doc|doc-base|lintian|man)\//u.test(path))
    .every((path) => !existsSync(root + path) || !lstatSync(root + path).isFile());
}

/**
 * Returns the package whose version matters. A metapackage's own version says nothing about the program, so it stands
 * for its largest dependency: postgresql for postgresql-15, and default-jre-headless for openjdk-17-jre-headless.
 */
export function findMainPackage(item: DebianPackage, candidates: readonly DebianPackage[], root = ""): DebianPackage {
  if (!isMetapackage(item, root)) return item;
  const others = candidates.filter((candidate) => candidate !== item);
  const [largest] = item.dependencies
    .flatMap((name) => findPackage(others, name) ?? [])
    .toSorted((a, b) => b.installedKilobytes - a.installedKilobytes);
  return largest === undefined ? item : findMainPackage(largest, others, root);
}

/** Returns the names that apt can't install, or `undefined` if it has no package lists to look in. */
function listUnknownToApt(names: readonly string[], root: string): readonly string[] | undefined {
  const lists = `${root}/var/lib/apt/lists`;
  if (!existsSync(lists) || !readdirSync(lists).some((name) => name.includes("_Packages"))) return undefined;
  const options = ["-o", `Dir=${root}/`, "-o", "APT::Cmd::Pattern-Only=true"];
  // This only reads apt's local files.
  const { status, stdout } = spawnSync("apt-cache", [...options, "showpkg", ...names], {
    encoding: "utf8",
    env: { PATH: "/usr/bin" },
    maxBuffer: Infinity,
  });
  if (status !== 0) return undefined;
  // A name that other packages only mention has a record too, but it has no version, and nothing provides it.
  const records = stdout
    .split(/^Package: /mu)
    .filter((record) => /^(?:Versions|Reverse Provides): *\n\S/mu.test(record));
  return names.filter((name) => !records.some((record) => record.startsWith(`${name}\n`)));
}

export const archivesAdvice =
  'For a program that Debian doesn\'t package, use a "text fault archives" block: see `fieldbook docs reference/rehearse-your-own#archives`.';

function explainMissing(missing: readonly string[], root: string): UnsupportedMachineError {
  const unknown = listUnknownToApt(missing, root);
  if (unknown !== undefined && unknown.length > 0) {
    return new UnavailableProgramError(
      `apt has no package named ${unknown.join(" or ")}, which is in the incident's packages=. ${archivesAdvice} Otherwise, check the spelling, run \`sudo apt-get update\`, or add --container to use Debian 12's packages.`,
    );
  }
  const notes = unknown === undefined ? `${packageNotes} ${archivesAdvice}` : packageNotes;
  return new UnsupportedMachineError(
    `This rehearsal needs more packages. ${notes} On Debian or Ubuntu: ${formatAptCommand(missing)}`,
  );
}

/** Returns the names that aren't installed. On a machine without dpkg, that's all of them. */
export function listUninstalled(names: readonly string[]): readonly string[] {
  const installed = listInstalled("") ?? [];
  return names.filter((name) => findPackage(installed, name) === undefined);
}

/**
 * Returns the named packages, and what they depend on apart from the base system.
 *
 * @throws UnsupportedMachineError with one line that names the missing ones
 */
export function requirePackages(
  names: readonly string[],
  root = "",
): Readonly<Record<"named" | "withDependencies", readonly DebianPackage[]>> {
  const installed = names.length === 0 ? [] : listInstalled(root);
  if (installed === undefined) {
    throw new UnsupportedMachineError(
      `This rehearsal needs Debian's packages (${names.join(", ")}), and dpkg can't list any on this machine.`,
    );
  }
  const missing = names.filter((name) => findPackage(installed, name) === undefined);
  if (missing.length > 0) throw explainMissing(missing, root);
  const named = names.map((name) => findPackage(installed, name)!);
  const all = new Set(named);
  // A set's loop also visits what's added during it.
  for (const { dependencies } of all) {
    for (const name of dependencies) {
      const dependency = findPackage(installed, name);
      if (dependency !== undefined && !dependency.isBase) all.add(dependency);
    }
  }
  return { named, withDependencies: [...all] };
}
