import Module from "node:module";
import { dirname } from "node:path";
import { currentProcess } from "../context.ts";
import { wrap } from "./patch.ts";

const loader = Module as unknown as {
  readonly _extensions: object;
  _nodeModulePaths(directory: string): string[];
  _resolveLookupPaths(request: string, parent: Module): string[] | null;
  _resolveFilename(request: string, parent: Module, isMain: boolean, options?: object): string;
};

export const createModule = (filename: string, parent?: Module): Module =>
  Object.assign(new Module(filename, parent), { filename, paths: loader._nodeModulePaths(dirname(filename)) });

/** Resolves as `require` does, including any aliases that the application registered. */
export const resolveFilename = (request: string, parent: Module, options?: object): string =>
  loader._resolveFilename(request, parent, false, options);

export function createRequire(module: Module, main: Module | undefined, cache: object): unknown {
  const resolve = (request: string, options?: object): string => resolveFilename(request, module, options);
  resolve.paths = (request: string) => loader._resolveLookupPaths(request, module);
  const require = (request: string): unknown => module.require(request);
  return Object.assign(require, { resolve, main, cache, extensions: loader._extensions });
}

/** Sends every `require` in a host to that host's modules, even one from `module.createRequire`. */
export function installRequire(): void {
  wrap(Module, "_load", (args: [string, Module?], original) => {
    const [request, parent] = args;
    const require = currentProcess()?.require;
    return require && parent?.filename && !Module.isBuiltin(request) ? require(request, parent) : original(...args);
  });
}
