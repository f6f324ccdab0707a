import { dirname, join } from "node:path";
import type { Project } from "./project.ts";
import { findReferences } from "./references.ts";
import type { References } from "./references.ts";
import { baseDirs, commandTable, declaredPaths, isBookTest, isTestCode } from "./rules.ts";

/** The inputs that one file refers to. */
export interface DirectInputs {
  /** The files that it may read or run. */
  readonly files: readonly string[];
  /** The files that it can only read, so that their own inputs don't count. */
  readonly dataFiles?: readonly string[];
  readonly strings?: readonly string[];
  readonly startsPrograms?: boolean;
  /** The reason that it may have other inputs, if there is one. */
  readonly incompleteReason?: string;
}

const isModule = (file: string): boolean => /\.[cm]?[jt]sx?$/.test(file);

/** The lock file stands for `node_modules`, and a cache only holds results of the other inputs. */
const isInstalledOrCached = (path: string): boolean => /(^|\/)(node_modules|\.cache)(\/|$)/.test(path);

/** Lists the files that the words in a string name, such as a dynamic import's, or a path in a command line. */
function resolveString(project: Project, file: string, text: string): string[] {
  const words = text.split(/[\s"'`=:,;()]+/);
  const paths = words.filter((word) => word.includes("/"));
  const fromModule = paths.filter((path) => /^\.\.?\/.*\w/.test(path)).map((path) => join(dirname(file), path));
  // Tests run in the project's root, so they can also name a path from there.
  const fromRoot = isTestCode(file) ? [text, ...paths].map((path) => join(path)) : [];
  return [
    ...paths.flatMap((path) => project.resolve(file, path)),
    ...[...fromModule, ...fromRoot].flatMap((path) => project.list(path.replace(/\/$/, ""))),
  ];
}

function describeMissingPath(file: string, path: string): string {
  return `${file} reads ${path === "." ? "from the project's root" : `${path}, which isn't in the project`}`;
}

/** Lists the paths that a module builds from its own location or a base directory, unless it has a declaration. */
const listBuiltPaths = (file: string, { paths }: References): readonly string[] =>
  file in declaredPaths ? [] : paths.filter((path) => !isInstalledOrCached(path));

function resolveReferences(project: Project, file: string, references: References): DirectInputs {
  const { imports, strings } = references;
  const { reads = [], runs = [] } = declaredPaths[file] ?? {};
  const builtPaths = listBuiltPaths(file, references);
  const missingPath = builtPaths.find((path) => project.list(path).length === 0);
  const mentionedFiles = [
    ...builtPaths.flatMap((path) => project.list(path)),
    // The command table's dynamic imports only count for the commands that a suite runs.
    ...(file === commandTable ? [] : strings.flatMap((text) => resolveString(project, file, text))),
  ];
  const exactPaths = new Set([...builtPaths, ...strings.flatMap((text) => project.resolve(file, text))]);
  const isData = (input: string): boolean => isBookTest(input) && !exactPaths.has(input);
  return {
    files: [
      ...imports.flatMap((specifier) => project.resolve(file, specifier)),
      ...mentionedFiles.filter((input) => !isData(input)),
      ...runs.flatMap((pattern) => project.match(pattern)),
    ],
    dataFiles: [
      ...mentionedFiles.filter(isData),
      ...reads.flatMap((pattern) => project.match(pattern)),
      ...project.listManifests(file),
    ],
    strings,
    startsPrograms: [...imports, ...strings].some((text) => /^(node:)?child_process$/.test(text)),
    ...(missingPath !== undefined && { incompleteReason: describeMissingPath(file, missingPath) }),
  };
}

export function findDirectInputs(project: Project, file: string): DirectInputs {
  if (!isModule(file)) {
    // Other languages aren't parsed, so a script counts as reading the other scripts and data beside it.
    const dir = dirname(file);
    return { files: project.list(dir).filter((other) => dirname(other) === dir && !isModule(other)) };
  }
  try {
    return resolveReferences(project, file, findReferences(file, project.read(file), baseDirs));
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return { files: [], incompleteReason: `${file} doesn't parse` };
  }
}
