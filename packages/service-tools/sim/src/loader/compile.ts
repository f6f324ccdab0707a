import { existsSync, readFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { basename, dirname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import vm from "node:vm";
import { moduleResolve } from "import-meta-resolve";
import { abandon } from "../context.ts";
import { NoVerdictError } from "../errors.ts";
import { createModule, resolveFilename } from "../internals/commonjs.ts";
import { assertOfflineAddon } from "../internals/guards.ts";
import type { Callable } from "../internals/patch.ts";
import { heartbeat } from "../internals/stall-watchdog.ts";
import { memoize } from "./memoize.ts";
import { rewriteModule, rewriteScript } from "./rewrite-module.ts";
import type { RewrittenModule } from "./rewrite-module.ts";
import { isTypeScript, resolveTypeScript, transpile } from "./typescript.ts";

export interface CompiledEsModule extends Omit<RewrittenModule, "code"> {
  readonly format: "module";
  /** Whether TypeScript kept imports of types, because decorator metadata mentions them. */
  readonly mayImportTypes: boolean;
  readonly instantiate: (runtime: object) => Generator | AsyncGenerator;
}

type Compiled =
  | CompiledEsModule
  | { readonly format: "native" }
  | { readonly format: "json"; readonly text: string }
  | { readonly format: "commonjs"; readonly run: Callable };

const importConditions = new Set(["node", "import", "module-sync", "node-addons"]);

/** Returns a file's path, or the name of a built-in module. */
export const resolveRequest = memoize((request: string, importer: string, via: "import" | "require"): string => {
  if (isBuiltin(request)) return request;
  const source = isTypeScript(importer) ? resolveTypeScript(request, importer) : undefined;
  if (source !== undefined) return source;
  if (via === "require") return resolveFilename(request, createModule(importer));
  const url = moduleResolve(request, pathToFileURL(importer), importConditions);
  if (url.protocol === "file:") return fileURLToPath(url);
  if (url.protocol === "node:") return url.href;
  throw abandon(new NoVerdictError(`${importer} imports a ${url.protocol} URL. Hosts can only import files.`));
});

const findPackageType: (directory: string) => string | undefined = memoize((directory: string) => {
  const manifest = join(directory, "package.json");
  if (existsSync(manifest)) return (JSON.parse(readFileSync(manifest, "utf8").trim()) as { type?: string }).type;
  return ["", "node_modules"].includes(basename(directory)) ? undefined : findPackageType(dirname(directory));
});

function compileScript(source: string, filename: string): Compiled {
  const code = rewriteScript(isTypeScript(filename) ? transpile(source, filename, "commonjs") : source);
  const parameters = ["exports", "require", "module", "__filename", "__dirname", "__sim"];
  // Some packages hide `import()` from compilers in a string, as in `new Function("m", "return import(m)")`.
  const exposed = code.replaceAll(
    /\b(?:new )?Function\((?:(["'])\w+\1, ?)?(["'`])return (\(?\w+\)? => )?import\(\w+\);?\2\)/g,
    (_match, _quote, _outerQuote, arrow) => `__sim.unbound(${arrow ? "() => " : ""}__sim.import)`,
  );
  const options = { filename, importModuleDynamically: vm.constants.USE_MAIN_CONTEXT_DEFAULT_LOADER };
  return { format: "commonjs", run: vm.compileFunction(exposed, parameters, options) as Callable };
}

function compileModule(source: string, filename: string): Compiled {
  const { code, ...module } = rewriteModule(isTypeScript(filename) ? transpile(source, filename, "esnext") : source);
  const wrapper = `(${module.hasTopLevelAwait ? "async " : ""}function* (__sim) { ${code}\n})`;
  const instantiate = vm.runInThisContext(wrapper, { filename }) as CompiledEsModule["instantiate"];
  return {
    ...module,
    format: "module",
    instantiate,
    mayImportTypes: isTypeScript(filename) && code.includes("__metadata"),
  };
}

function compileSource(source: string, file: string): Compiled {
  if (/\.c[jt]s$/.test(file)) return compileScript(source, file);
  if (/\.m[jt]s$/.test(file) || findPackageType(dirname(file)) === "module") return compileModule(source, file);
  try {
    return compileScript(source, file);
  } catch (error) {
    // Like Node, retry an ambiguous file as an ES module.
    if (error instanceof SyntaxError) return compileModule(source, file);
    throw error;
  }
}

/** Compiles a file once per process. */
export const compile = memoize((file: string): Compiled => {
  heartbeat();
  if (file.endsWith(".node")) assertOfflineAddon(file);
  if (file.endsWith(".node") || isBuiltin(file)) return { format: "native" };
  const source = readFileSync(file, "utf8")
    .replace(/^\uFEFF/, "")
    .replace(/^#!/, "//");
  if (file.endsWith(".json")) return { format: "json", text: source };
  try {
    return compileSource(source, file);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw abandon(error);
    const advice = "If it needs a build step, start the compiled entry file.";
    throw abandon(new NoVerdictError(`${file} can't be compiled: ${error.message}. ${advice}`));
  }
});
