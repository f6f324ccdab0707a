// Rewritten modules read their imports as properties, so a missing export would be `undefined` instead of an error.
import { readFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { initSync, parse } from "cjs-module-lexer";
import { compile, resolveRequest } from "./compile.ts";
import { memoize } from "./memoize.ts";
import { isTypeScript } from "./typescript.ts";

/** Finds a CommonJS module's exports as Node does. It returns `undefined` if that can't be done. */
const scanScript = memoize((file: string): { exports: string[]; reexports: string[] } | undefined => {
  if (isTypeScript(file)) return undefined;
  initSync();
  try {
    const { exports, reexports } = parse(readFileSync(file, "utf8"));
    return { exports, reexports: reexports.map((request) => resolveRequest(request, file, "require")) };
  } catch {
    // Running the module reports any real problem.
    return undefined;
  }
});

/** @param isLenient Whether any name counts for CommonJS and JSON, as it does in TypeScript that's compiled to CommonJS. */
function hasExport(file: string, name: string, isLenient: boolean, seen = new Set<string>()): boolean {
  if (seen.has(file)) return false;
  seen.add(file);
  const isInAny = (files: readonly string[]): boolean => files.some((next) => hasExport(next, name, isLenient, seen));
  const compiled = compile(file);
  if (compiled.format === "module") {
    const { exportedNames, starExports, requests } = compiled;
    if (exportedNames.has(name) || name === "default") return exportedNames.has(name);
    return isInAny(starExports.map((index) => resolveRequest(requests[index]!, file, "import")));
  }
  if (name === "default") return true;
  if (isBuiltin(file)) return name in process.getBuiltinModule(file)!;
  if (isLenient || name === "module.exports" || compiled.format === "native") return true;
  if (compiled.format === "json") return false;
  const script = scanScript(file);
  return script === undefined || script.exports.includes(name) || isInAny(script.reexports);
}

/** Counts the ES modules that declare a name which `file` exports. With `export *`, there may be several. */
function countDeclarations(file: string, name: string, seen = new Set<string>()): number {
  const compiled = compile(file);
  if (seen.has(file) || compiled.format !== "module") return 0;
  seen.add(file);
  if (compiled.exportedNames.has(name)) return Number(compiled.declaredNames.has(name));
  return compiled.starExports
    .map((index) => resolveRequest(compiled.requests[index]!, file, "import"))
    .reduce((count, next) => count + countDeclarations(next, name, seen), 0);
}

/** Returns Node's message for the first name that an ES module imports but its source doesn't export. */
export const findMissingImport = memoize((file: string): string | undefined => {
  const compiled = compile(file);
  if (compiled.format !== "module" || compiled.mayImportTypes) return undefined;
  const isLenient = isTypeScript(file);
  for (const { request, name, isReexport } of compiled.importedNames) {
    const specifier = compiled.requests[request]!;
    // TypeScript may re-export a type.
    if (isLenient && (isReexport || compiled.exportedNames.has(name))) continue;
    const source = resolveRequest(specifier, file, "import");
    const isMissing = !hasExport(source, name, isLenient);
    if (!isMissing && (isLenient || countDeclarations(source, name) <= 1)) continue;
    const problem = isMissing ? "does not provide an export named" : "contains conflicting star exports for name";
    return `The requested module '${specifier}' ${problem} '${name}' (imported by ${file})`;
  }
  return undefined;
});
