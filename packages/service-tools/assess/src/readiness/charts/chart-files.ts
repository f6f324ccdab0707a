import { existsSync, readdirSync, realpathSync, statSync } from "node:fs";
import { dirname, join, sep } from "node:path";

/** The paths that Helm reads for a chart. */
interface ChartFiles {
  /** Absolute paths, including directories, which change when a file is added. */
  readonly paths: readonly string[];
  /** A symbolic link out of the repository, which would let a template read any file on the machine. */
  readonly outsideLink: string | undefined;
}

function findRepository(dir: string): string | undefined {
  if (existsSync(join(dir, ".git"))) return dir;
  return dirname(dir) === dir ? undefined : findRepository(dirname(dir));
}

/** Lists a chart's files. Like Helm, it follows symbolic links. Without a Git repository, they can reach sibling charts. */
export function listChartFiles(chartDir: string): ChartFiles {
  const root = realpathSync(chartDir);
  const boundary = findRepository(root) ?? dirname(root);
  const paths = new Set([root]);
  for (const dir of paths) {
    if (!statSync(dir).isDirectory()) continue;
    for (const name of readdirSync(dir)) {
      if (name === ".git" || !existsSync(join(dir, name))) continue;
      const path = realpathSync(join(dir, name));
      if (!path.startsWith(boundary + sep) && path !== boundary) return { paths: [...paths], outsideLink: name };
      paths.add(path);
    }
  }
  return { paths: [...paths], outsideLink: undefined };
}
