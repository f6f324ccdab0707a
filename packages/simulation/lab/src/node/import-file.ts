import { UserError } from "@fieldbook/kernel";

// Older Node versions lack `registerHooks`, so a named import would fail.
import * as nodeModule from "node:module";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { placeOf } from "./error-location.ts";
import { engineImports } from "@fieldbook/installation";

/** Thrown when a file can't be imported or lacks the expected export. */
export class LoadError extends UserError {
  override readonly name = "LoadError";
}

/** User files can import either "@fieldbook/engine" or "fieldbook/engine". */
const engineModule = /^@?fieldbook\/(?=[a-z]+$)/;

/** Whether this Node version runs TypeScript natively, as 22.18 and 24 do. */
const runsTypeScript = process.features.typescript !== undefined && process.features.typescript !== false;

/** An import or export that's left after types are stripped. */
const moduleSyntax = /^(?:import|export) (?!type |interface )/m;

const readSource = (url: string): string => readFileSync(new URL(url), "utf8");

let hooksRegistered = false;

/**
 * Imports a user file, resolving its Fieldbook imports to the running engine regardless of where the file is.
 *
 * @throws LoadError with the line number, if the file can't be imported.
 */
export async function importFile(path: string, query = ""): Promise<Record<string, unknown>> {
  try {
    return await importWithEngineHooks(resolve(path), query);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new LoadError(`${path} can't be loaded: ${reason}${placeOf(error)}${getHint(reason)}`, { cause: error });
  }
}

/** Returns a hint for mistakes that the compiler accepts but Node doesn't. */
function getHint(reason: string): string {
  if (reason.includes("does not provide an export named")) return ". Import types with `import type`";
  return /^Cannot find module '[^']*\/[^'./]+'/.test(reason) ? '. Include the file extension: "./helper.ts"' : "";
}

async function importWithEngineHooks(file: string, query: string): Promise<Record<string, unknown>> {
  const load = async (): Promise<Record<string, unknown>> =>
    (await import(/* @vite-ignore */ pathToFileURL(file).href + query)) as Record<string, unknown>;
  if (!runsTypeScript) {
    // oxlint-disable-next-line typescript/no-deprecated -- Node 20 has no registerHooks
    if (!hooksRegistered) nodeModule.register("./typescript-hooks.ts", import.meta.url, { data: engineImports });
    hooksRegistered = true;
    return load();
  }
  const hooks = nodeModule.registerHooks({
    resolve: (name, context, next) =>
      engineModule.test(name)
        ? next(name.replace(engineModule, engineImports.enginePrefix), {
            ...context,
            parentURL: engineImports.importer,
          })
        : next(name, context),
    load(url, context, next) {
      const loaded = next(url, context);
      // `npm init` writes "type": "commonjs", where Node would reject a TypeScript file's imports and exports.
      const isMislabeled = loaded.format === "commonjs-typescript" && moduleSyntax.test(readSource(url));
      return isMislabeled ? { ...loaded, format: "module-typescript", source: readSource(url) } : loaded;
    },
  });
  try {
    return await load();
  } finally {
    hooks.deregister();
  }
}
