import { build } from "vite";
import { repoPath } from "../../tools/shared/paths.mjs";

/**
 * Bundles and minifies a module like the site's own scripts. Its exports are assigned to a global variable.
 *
 * @param entry A path relative to the project root.
 */
export async function bundle(entry: string, globalName: string): Promise<string> {
  const result = await build({
    configFile: false,
    logLevel: "warn",
    root: repoPath(),
    build: { write: false, minify: true, lib: { entry: repoPath(entry), formats: ["iife"], name: globalName } },
  });
  const chunks = [result].flat().flatMap((output) => ("output" in output ? output.output : []));
  const script = chunks.find((chunk) => chunk.type === "chunk" && chunk.isEntry);
  if (script?.type !== "chunk") throw new Error(`Couldn't bundle ${entry}.`);
  return script.code;
}
