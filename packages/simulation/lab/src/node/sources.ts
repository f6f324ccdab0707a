import { readdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** The packages directory. */
export const packages = fileURLToPath(new URL("../../../../", import.meta.url));

/** Returns the directory of a package that simulation code can import. */
export const getPackageDir = (name: string, packagesDir = packages): string =>
  join(packagesDir, name === "kernel" ? "base" : "simulation", name);

/** Lists the package's sources that can affect a run, which excludes tests and `lab/src/node`. */
export function listSourceFiles(name: string): string[] {
  const dir = join(getPackageDir(name), "src");
  return readdirSync(dir, { recursive: true, encoding: "utf8" })
    .filter((path) => path.endsWith(".ts") && !/\.(test|fixture)\.ts$/.test(path))
    .filter((path) => !(name === "lab" && path.startsWith("node")))
    .map((path) => join(dir, path));
}
