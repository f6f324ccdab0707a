import { readFileSync } from "node:fs";
import { parseSync } from "vite";
import { expect, it } from "vitest";
import manifest from "../../package.json" with { type: "json" };
import released from "./types.json" with { type: "json" };

// Types don't exist at runtime, so this test reads them from the source. A renamed type needs a deprecated alias.

/** Lists a module's exported names, following `export *`. */
function listExports(file: URL): string[] {
  const { staticExports } = parseSync(file.pathname, readFileSync(file, "utf8")).module;
  return staticExports
    .flatMap(({ entries }) => entries)
    .flatMap(({ exportName, moduleRequest }) => exportName.name ?? listExports(new URL(moduleRequest!.value, file)));
}

it.each(Object.entries(released))("the package's %s entry point keeps its released types", (entry, names) => {
  const target = manifest.exports[entry as keyof typeof manifest.exports];
  const path =
    typeof target === "string" ? target : target.types.replace("dist/types", "packages").replace(/\.d\.ts$/, ".ts");
  const current = new Set(listExports(new URL(`../../${path}`, import.meta.url)));
  expect(names.filter((name) => !current.has(name))).toEqual([]);
});
