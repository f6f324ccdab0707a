// A package's programs are in /usr, which the sandbox has. This recreates the rest of a fresh install.
import { createHash } from "node:crypto";
import { existsSync, lstatSync, readdirSync, readFileSync } from "node:fs";
import type { Stats } from "node:fs";
import type { AddedFile, Additions } from "./additions.ts";
import type { DebianPackage } from "./debian-packages.ts";

/** Debian's range for the accounts that packages create. */
const systemUserIds = { first: 100, last: 999 };

const stateDirs = ["/etc", "/var/cache", "/var/lib", "/var/log", "/var/spool"];

const readIfPresent = (path: string): string => (existsSync(path) ? readFileSync(path, "utf8") : "");

const findStats = (path: string): Stats | undefined => (existsSync(path) ? lstatSync(path) : undefined);

/**
 * Returns the config files that are still exactly as they were shipped, since an edited one may have a password.
 * Private ones are left out too, so that root gets the same sandbox as any other user.
 */
function readShippedConfigs({ configHashes }: DebianPackage, root: string): readonly AddedFile[] {
  return [...configHashes].flatMap(([path, hash]) => {
    const stats = findStats(root + path);
    if (!path.startsWith("/etc/") || stats?.isFile() !== true || (stats.mode & 0o004) === 0) return [];
    const content = readFileSync(root + path);
    const isUnchanged = createHash("md5").update(content).digest("hex") === hash;
    return isUnchanged ? { path, content, isExecutable: (stats.mode & 0o001) !== 0 } : [];
  });
}

const listShippedDirs = ({ records }: DebianPackage, root: string): readonly string[] =>
  readIfPresent(`${records}.list`)
    .split("\n")
    .filter((path) => stateDirs.some((dir) => path.startsWith(`${dir}/`)) && findStats(root + path)?.isDirectory());

/** dpkg doesn't record users, so this returns the IDs, by name, of the ones that the install scripts mention. */
function findUsers(packages: readonly DebianPackage[], root: string): ReadonlyMap<string, number> {
  const scripts = packages.flatMap(({ records }) => [`${records}.preinst`, `${records}.postinst`]).map(readIfPresent);
  const words = new Set(scripts.flatMap((script) => script.match(/\w[\w-]*/gu) ?? []));
  const accounts = readIfPresent(`${root}/etc/passwd`)
    .split("\n")
    .map((line) => line.split(":"))
    .map(([name = "", , id]) => [name, Number(id)] as const);
  return new Map(
    accounts.filter(([name, id]) => id >= systemUserIds.first && id <= systemUserIds.last && words.has(name)),
  );
}

const listOwnedDirs = (userIds: ReadonlySet<number>, root: string): readonly string[] =>
  stateDirs
    .filter((dir) => existsSync(root + dir))
    .flatMap((dir) => readdirSync(root + dir).map((name) => `${dir}/${name}`))
    .filter((path) => {
      const stats = findStats(root + path);
      return stats?.isDirectory() === true && userIds.has(stats.uid);
    });

/** Returns the packages' users, their default config, and their directories, without anything that's stored in those. */
export function listPackageAdditions(
  packages: readonly DebianPackage[],
  root = "",
): Omit<Additions, "files"> & { readonly files: readonly AddedFile[] } {
  const users = findUsers(packages, root);
  const shippedDirs = packages.flatMap((item) => listShippedDirs(item, root));
  return {
    files: packages.flatMap((item) => readShippedConfigs(item, root)),
    users: [...users.keys()],
    dirs: [...new Set([...shippedDirs, ...listOwnedDirs(new Set(users.values()), root)])],
  };
}
