import { posix } from "node:path";
import { listImports } from "./imports.ts";
import { isLocked } from "./lock-file.ts";
import type { Lock } from "./lock-file.ts";
import { workspaces } from "./workspaces.ts";
import type { Workspace } from "./workspaces.ts";

/** A source file. The path is relative to the root and uses forward slashes. */
export interface SourceFile {
  readonly path: string;
  readonly text: string;
}

export interface Problem {
  readonly rule: string;
  readonly path: string;
  readonly message: string;
}

/** An allowed violation, with the reason. */
export interface Exception {
  readonly rule: string;
  readonly path: string;
  readonly reason: string;
}

/** Simulation packages. They must be deterministic, so they can't use Node's APIs. */
const isPure = ({ row, name }: Workspace): boolean => row === "simulation" || name === "@fieldbook/kernel";

/** The exceptions that may use Node's APIs. */
const canUseNode = (path: string): boolean =>
  path.startsWith("packages/simulation/lab/src/node/") || path === "book/dir.ts";

const isTest = (path: string): boolean => /\.(test|trial|fixture)\.ts$|\/testing\//.test(path);

/** Recipes run in the reader's project, with its dependencies. */
const isRecipe = (path: string): boolean => /^book\/[^/]+\/recipes\//.test(path);

const findWorkspace = (path: string): Workspace | undefined =>
  workspaces.find((workspace) => path.startsWith(`${workspace.dir}/`));

/** "@fieldbook/lab/node" → "@fieldbook/lab"; undefined for a relative path or a built-in module. */
function parsePackageName(specifier: string): string | undefined {
  // Sample code imports the published package name.
  if (/^([./]|fieldbook\/)/.test(specifier) || /^(node|virtual):/.test(specifier)) return undefined;
  return specifier
    .split("/")
    .slice(0, specifier.startsWith("@") ? 2 : 1)
    .join("/");
}

type FileRule = (file: SourceFile) => string[];

function checkLayering({ path, text }: SourceFile): string[] {
  const workspace = findWorkspace(path);
  if (workspace === undefined) return [];
  return listImports({ path, text }).flatMap((specifier) => {
    const target = workspaces.find(({ name }) => name === parsePackageName(specifier));
    if (target === undefined) return [];
    const entryPoint = `.${specifier.slice(target.name.length)}`;
    if (!Object.hasOwn(target.entryPoints, entryPoint)) return [`"${specifier}" isn't an entry point of ${target.dir}`];
    const allowedImports = isTest(path)
      ? workspaces.slice(0, workspaces.indexOf(workspace))
      : workspaces.filter(({ name }) => workspace.allowedImports.includes(name));
    if (target === workspace || allowedImports.includes(target)) return [];
    return [`${workspace.dir} may not import ${target.name}: imports go one way`];
  });
}

function checkPackageBoundary({ path, text }: SourceFile): string[] {
  const workspace = findWorkspace(path);
  if (workspace === undefined) return [];
  return listImports({ path, text })
    .filter((specifier) => specifier.startsWith("."))
    .filter((specifier) => !posix.join(posix.dirname(path), specifier).startsWith(`${workspace.dir}/`))
    .map((specifier) => `"${specifier}" reaches into another package's files: import its entry point`);
}

function checkDeterminism({ path, text }: SourceFile): string[] {
  const workspace = findWorkspace(path);
  const pure = workspace !== undefined && (isPure(workspace) || (workspace.dir === "book" && path.endsWith(".ts")));
  if (!pure || isTest(path) || canUseNode(path)) return [];
  return listImports({ path, text })
    .filter((specifier) => specifier.startsWith("node:") || /(^|\/)node(\/|$)|@fieldbook\/book\/dir/.test(specifier))
    .map((specifier) => `"${specifier}" isn't deterministic: pass the value to simulation code as an argument`);
}

// The brackets keep this line from matching itself. The lookahead skips ordinary prose.
const markers = /\bT[O]DO\b|\bF[I]XME\b|\bH[A]CK\b|@ts-(?:i[g]nore|n[o]check)|\bas a[n]y\b(?! [a-z]+ )/;

function checkMarkers({ text }: SourceFile): string[] {
  const marker = markers.exec(text);
  return marker === null ? [] : [`"${marker[0]}" marks unfinished work or a suppressed check`];
}

function checkOldNames({ path, text }: SourceFile): string[] {
  if (/(^|\/)released\//.test(path)) return ["a released/ directory: convert stored data in its reader instead"];
  const hasTag = /\.(ts|mjs)$/.test(path) && /@d[e]precated\b/.test(text);
  return hasTag ? ["a name is tagged as deprecated: update its callers, and delete it"] : [];
}

function checkSkippedTests({ path, text }: SourceFile): string[] {
  if (!isTest(path)) return [];
  const match = /\b(?:it|test|describe)\.(?:skip|only|todo)\(/.exec(text);
  return match === null ? [] : [`"${match[0]}…" skips tests: use skipIf, with the reason in the title`];
}

function checkLocalPaths({ text }: SourceFile): string[] {
  const match = /(?:^|["'`\s(])(\/(?:home|root|Users|work)\/[\w.-]+)/m.exec(text);
  return match === null ? [] : [`"${match[1] ?? ""}" is a machine-specific path`];
}

function checkPlainText({ text }: SourceFile): string[] {
  // Control characters other than newline, zero-width characters, and bidirectional overrides.
  const match = /(?!\n)[\p{Cc}\p{Cf}]/u.exec(text);
  if (match === null) return [];
  const code = match[0].codePointAt(0)?.toString(16).padStart(4, "0") ?? "";
  return [`the invisible character U+${code} is at offset ${match.index}`];
}

const maxLines = 400;

/** Applies the line limit to CSS files, which the linter doesn't read. */
function checkFileLength({ path, text }: SourceFile): string[] {
  const lines = text.split("\n").length - 1;
  if (!path.endsWith(".css") || lines <= maxLines) return [];
  return [`${lines} lines exceed the limit of ${maxLines}: split the file`];
}

const fileRules: Readonly<Record<string, FileRule>> = {
  "imports go one way": checkLayering,
  "a package stays in its own files": checkPackageBoundary,
  "simulation code is deterministic": checkDeterminism,
  "nothing is left unfinished": checkMarkers,
  "no old names are kept": checkOldNames,
  "no test is skipped": checkSkippedTests,
  "no machine-specific paths": checkLocalPaths,
  "text is plain": checkPlainText,
  "files are short": checkFileLength,
};

/** Finds import cycles, including the type-only ones that the linter ignores. */
function findCycles(files: readonly SourceFile[]): Problem[] {
  const modules = files.filter(({ path }) => path.endsWith(".ts") && !isTest(path));
  const imports = new Map(
    modules.map(({ path, text }) => [
      path,
      listImports({ path, text })
        .filter((specifier) => specifier.startsWith("."))
        .map((specifier) => posix.join(posix.dirname(path), specifier)),
    ]),
  );
  // Repeatedly drop modules with no remaining imports or importers. The rest are on cycles.
  let remaining = new Set(imports.keys());
  for (let before = Infinity; remaining.size < before;) {
    before = remaining.size;
    const imported = new Set([...remaining].flatMap((path) => imports.get(path)!));
    const isOnCycle = (path: string): boolean =>
      imported.has(path) && imports.get(path)!.some((dependency) => remaining.has(dependency));
    remaining = new Set([...remaining].filter(isOnCycle));
  }
  return [...remaining].map((path) => {
    const next = imports.get(path)!.find((dependency) => remaining.has(dependency))!;
    return { rule: "no import cycles", path, message: `it imports ${next}, which leads back to it` };
  });
}

interface Manifest {
  readonly name: string;
  readonly exports?: Readonly<Record<string, string>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly peerDependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
}

const parse = <Shape>(files: readonly SourceFile[], path: string): Shape | undefined => {
  const file = files.find((candidate) => candidate.path === path);
  return file === undefined ? undefined : (JSON.parse(file.text) as Shape);
};

function findEntryPointProblems(files: readonly SourceFile[]): Problem[] {
  const rule = "entry points match the package list";
  return workspaces.flatMap(({ dir, name, entryPoints }) => {
    const path = `${dir}/package.json`;
    const manifest = parse<Manifest>(files, path);
    const missing = Object.values(entryPoints).filter(
      (entryPoint) => !files.some((file) => file.path === posix.join(dir, entryPoint)),
    );
    const actual = JSON.stringify(manifest?.exports ?? {});
    return [
      ...(manifest?.name === name ? [] : [{ rule, path, message: `the name should be "${name}"` }]),
      ...(actual === JSON.stringify(entryPoints)
        ? []
        : [{ rule, path, message: `exports should be ${JSON.stringify(entryPoints)}` }]),
      ...missing.map((entryPoint) => ({ rule, path, message: `the entry point ${entryPoint} is missing` })),
    ];
  });
}

/** The publish package's largest dependencies. The root declares them, so that `npm start` doesn't install them. */
const pdfTools = ["@sparticuz/chromium", "pdfjs-dist", "playwright-core"];

function findDependencyProblems(files: readonly SourceFile[]): Problem[] {
  const rule = "each dependency is declared and used";
  const testDependencies = new Set([
    ...Object.keys(parse<Manifest>(files, "package.json")?.devDependencies ?? {}),
    ...workspaces.map(({ name }) => name),
  ]);
  return workspaces.flatMap((workspace) => {
    const path = `${workspace.dir}/package.json`;
    const manifest = parse<Manifest>(files, path);
    const declared = Object.keys({
      ...manifest?.dependencies,
      ...manifest?.peerDependencies,
      ...manifest?.devDependencies,
    });
    const used = new Set<string>();
    const problems: Problem[] = [];
    for (const file of files.filter((item) => findWorkspace(item.path) === workspace && !isRecipe(item.path))) {
      for (const name of listImports(file).flatMap((specifier) => parsePackageName(specifier) ?? [])) {
        const found = [name, `@types/${name}`].filter((candidate) => declared.includes(candidate));
        for (const dependency of found) used.add(dependency);
        const canUseRoot = isTest(file.path) || (workspace.name === "@fieldbook/publish" && pdfTools.includes(name));
        if (found.length === 0 && name !== workspace.name && !(canUseRoot && testDependencies.has(name))) {
          problems.push({ rule, path: file.path, message: `"${name}" is imported but not declared in ${path}` });
        }
      }
    }
    const unused = declared.filter((name) => !used.has(name));
    return [
      ...problems,
      ...unused.map((name) => ({ rule, path, message: `"${name}" is declared but never imported` })),
    ];
  });
}

function findLockFileProblems(files: readonly SourceFile[]): Problem[] {
  const rule = "the lock file works on every platform and registry";
  const path = "package-lock.json";
  const packages = parse<Lock>(files, path)?.packages ?? {};
  return Object.entries(packages).flatMap(([dir, { resolved, optionalDependencies }]) => [
    ...(resolved?.includes("://") === true ? [{ rule, path, message: `${dir} hardcodes a registry host` }] : []),
    ...Object.keys(optionalDependencies ?? {})
      .filter((name) => !isLocked(packages, dir, name))
      .map((name) => ({ rule, path, message: `${name}, which ${dir} needs on other platforms, is missing` })),
  ]);
}

/** Lists every rule violation in these files. */
export function findViolations(files: readonly SourceFile[]): Problem[] {
  const fileProblems = files
    .filter(({ path }) => path !== "package-lock.json")
    .flatMap((file) =>
      Object.entries(fileRules).flatMap(([rule, find]) =>
        find(file).map((message) => ({ rule, path: file.path, message })),
      ),
    );
  return [
    ...fileProblems,
    ...findCycles(files),
    ...findEntryPointProblems(files),
    ...findDependencyProblems(files),
    ...findLockFileProblems(files),
  ];
}

/** Returns the violations that have no exception, and the exceptions that match no violation. */
export function applyExceptions(
  problems: readonly Problem[],
  exceptions: readonly Exception[],
): { remaining: Problem[]; unused: Exception[] } {
  const allows = (exception: Exception, problem: Problem): boolean =>
    exception.rule === problem.rule && exception.path === problem.path;
  return {
    remaining: problems.filter((problem) => !exceptions.some((exception) => allows(exception, problem))),
    unused: exceptions.filter((exception) => !problems.some((problem) => allows(exception, problem))),
  };
}
