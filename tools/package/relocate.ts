import { posix } from "node:path";
import { getWorkspaceDir } from "../shared/workspaces.mjs";

const importMeta = /(?:"([^"]+\.ts)",\s*)?import\.meta\.(url|dirname|resolve\("@fieldbook\/([a-z]+)"\))/g;

const toSourceUrl = (path: string): string => `new URL(${JSON.stringify(`../source/${path}`)}, import.meta.url).href`;

/**
 * Rewrites a module for the package's `lib` directory. A program's URL points to its bundle, and any other use of
 * `import.meta` to the module's place in `source`. Lines don't move, so the source map stays usable.
 *
 * @param file The module's path in the repository.
 * @param programs The bundles' names, by their entry point's path in the repository.
 */
export const relocate = (code: string, file: string, programs: ReadonlyMap<string, string>): string =>
  code.replaceAll(importMeta, (match, target: string | undefined, property: string, workspace: string | undefined) => {
    const program = target && programs.get(posix.join(file, "..", target));
    if (program) return match.replace(target, `./${program}.js`);
    const replacement =
      property === "dirname"
        ? `decodeURIComponent(new URL(${toSourceUrl(posix.dirname(file))}).pathname)`
        : toSourceUrl(workspace === undefined ? file : `${getWorkspaceDir(workspace)}/src/index.ts`);
    return match.replace(`import.meta.${property}`, replacement);
  });
