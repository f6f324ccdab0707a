/**
 * Module hooks for Node versions that can't run TypeScript natively. They run in a separate thread. Only the published
 * package needs them, because a clone includes its own Node.
 */
import { readFile } from "node:fs/promises";
import type { InitializeHook, LoadHook, ResolveHook } from "node:module";
import { fileURLToPath } from "node:url";
import { transform } from "sucrase";

interface HookData {
  readonly enginePrefix: string;
  readonly importer: string;
}

let hookData: HookData;

export const initialize: InitializeHook<HookData> = (data) => {
  hookData = data;
};

export const resolve: ResolveHook = (name, context, next) =>
  /^@?fieldbook\/[a-z]+$/.test(name)
    ? next(name.replace(/^@?fieldbook\//, hookData.enginePrefix), { ...context, parentURL: hookData.importer })
    : next(name, context);

export const load: LoadHook = async (url, context, next) => {
  if (!/^file:.*\.m?ts(?:\?|$)/.test(url)) return next(url, context);
  const path = fileURLToPath(url);
  // Strip types as Node does, preserving line numbers and imports that lack `type`.
  const { code } = transform(await readFile(path, "utf8"), {
    transforms: ["typescript"],
    disableESTransforms: true,
    keepUnusedImports: true,
    filePath: path,
  });
  return { format: "module", source: code, shortCircuit: true };
};
