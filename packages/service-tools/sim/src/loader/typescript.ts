import { statSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, resolve } from "node:path";
import { createPathsMatcher, getTsconfig } from "get-tsconfig";
import { transform } from "sucrase";
import { abandon } from "../context.ts";
import { NoVerdictError } from "../errors.ts";
import { memoize } from "./memoize.ts";

interface Compiler {
  transpileModule?: (source: string, options: object) => { outputText: string };
}

export const isTypeScript = (file: string): boolean => /\.([cm]?ts|tsx)$/.test(file);

const findConfig = memoize((directory: string) => getTsconfig(directory));

/** Resolves the imports that only TypeScript allows: `paths` aliases, no extension, and `.js` for `.ts`. */
export function resolveTypeScript(request: string, importer: string): string | undefined {
  const config = findConfig(dirname(importer));
  const aliases = config && createPathsMatcher(config)?.(request);
  const bases = /^[./]/.test(request) ? [resolve(dirname(importer), request)] : (aliases ?? []);
  const suffixes = ["", ".ts", ".tsx", ".js", "/index.ts", "/index.js"];
  return bases
    .flatMap((base) => [base.replace(/\.([cm]?)js$/, ".$1ts"), ...suffixes.map((suffix) => base + suffix)])
    .find((file) => statSync(file, { throwIfNoEntry: false })?.isFile());
}

function loadProjectCompiler(file: string): Compiler {
  try {
    return createRequire(file)("typescript") as Compiler;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "MODULE_NOT_FOUND") return {};
    throw error;
  }
}

/** Sucrase is fast and preserves lines, but decorators, namespaces, and JSX need the project's own compiler. */
export function transpile(source: string, file: string, format: "commonjs" | "esnext"): string {
  const options = findConfig(dirname(file))?.config.compilerOptions ?? {};
  const code = source.replaceAll(/^\s*\/\*[^]*?\*\//gm, "");
  if (!file.endsWith("x") && !/^\s*@[\w.]+(\(|$)|^(export )?namespace \w/m.test(code)) {
    return transform(source, {
      filePath: file,
      transforms: format === "commonjs" ? ["typescript", "imports"] : ["typescript"],
      disableESTransforms: options.useDefineForClassFields ?? !/^es(\d|201\d|202[01])$/i.test(options.target ?? ""),
      keepUnusedImports: options.verbatimModuleSyntax,
      enableLegacyTypeScriptModuleInterop: options.module === "commonjs" && !options.esModuleInterop,
      preserveDynamicImport: options.module !== "commonjs",
    }).code;
  }
  const { transpileModule } = loadProjectCompiler(file);
  if (transpileModule === undefined) {
    const advice = "Build the service and start its compiled entry file, or install typescript 5 or 6.";
    throw abandon(new NoVerdictError(`${file} uses decorators, namespaces, or JSX. ${advice}`));
  }
  const compilerOptions = {
    target: "es2022",
    ...options,
    module: format,
    moduleResolution: undefined,
    sourceMap: false,
  };
  return transpileModule(source, { fileName: file, compilerOptions }).outputText;
}
