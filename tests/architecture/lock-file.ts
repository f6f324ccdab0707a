import { posix } from "node:path";

export interface Lock {
  readonly packages: Readonly<
    Record<string, { readonly resolved?: string; readonly optionalDependencies?: Readonly<Record<string, string>> }>
  >;
}

/** Whether the lock file has a package, using Node's resolution order: the importer's directory, then each parent. */
export function isLocked(packages: Lock["packages"], from: string, name: string): boolean {
  for (let dir = from; ; dir = dir.slice(0, Math.max(0, dir.lastIndexOf("/node_modules/")))) {
    if (Object.hasOwn(packages, posix.join(dir, "node_modules", name))) return true;
    if (dir === "") return false;
  }
}
