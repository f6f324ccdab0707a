import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseSync } from "rolldown/utils";
import { describe, expect, it } from "vitest";
import manifest from "../../package.json" with { type: "json" };
import { repoPath } from "../../tools/shared/paths.mjs";

const page = "docs/reference/exports.md";
const readFile = (path: string): string => readFileSync(repoPath(path), "utf8");

/** The source file of each subpath, such as `fieldbook/check`. */
const entryPoints = new Map(
  Object.entries(manifest.exports).flatMap(([subpath, target]) =>
    typeof target === "string"
      ? []
      : [[`fieldbook${subpath.slice(1)}`, target.types.replace("./dist/types", "packages").replace(".d.ts", ".ts")]],
  ),
);

/** The page's sections, by subpath. The promised names are the code spans in a section's list. */
const sections = new Map(
  readFile(page)
    .split(/^## /m)
    .slice(1)
    .map((text) => {
      const list = text.match(/^- .*/gm)!.join("\n");
      const names = [...list.matchAll(/`(\w+)`/g)].map(([, name]) => name!);
      return [text.split("`")[1]!, { names, hasOthers: text.includes("also exports internal names") }];
    }),
);

/** Lists a module's exports from its source, because types don't exist at run time. It follows `export *`. */
function listExports(path: string): readonly string[] {
  return parseSync(path, readFile(path))
    .module.staticExports.flatMap(({ entries }) => entries)
    .flatMap(({ exportName, moduleRequest }) => {
      if (exportName.name !== null) return [exportName.name];
      return moduleRequest === null ? ["default"] : listExports(join(dirname(path), moduleRequest.value));
    });
}

describe(page, () => {
  it("has a section for each subpath of the package", () => {
    expect([...sections.keys()].toSorted()).toEqual([...entryPoints.keys()].toSorted());
  });

  it.each([...sections])("matches the exports of %s", (subpath, { names, hasOthers }) => {
    const exported = listExports(entryPoints.get(subpath)!);
    const missing = names.filter((name) => !exported.includes(name));
    const unlisted = exported.filter((name) => !names.includes(name));
    expect(missing, "promised, but not exported").toEqual([]);
    if (hasOthers) expect(unlisted, "the section says that there are internal names").not.toEqual([]);
    else expect(unlisted, "exported, but not listed").toEqual([]);
  });

  it("lists every name that a manual, an example, or an exercise imports", () => {
    const files = globSync(
      ["README.md", "docs/**/*.md", "docs/examples/**/*.{ts,mjs}", "packages/simulation/exercises/code/**/*.ts"],
      { cwd: repoPath(""), exclude: ["**/node_modules"] },
    );
    const imports = files.flatMap((file) =>
      [...readFile(file).matchAll(/^import (?:type )?\{([^}]*)\} from "@?(fieldbook\/[a-z/]+)"/gm)].flatMap(
        ([, names, subpath]) => names!.match(/\w+/g)!.map((name) => ({ file, subpath: subpath!, name })),
      ),
    );
    expect(imports).not.toEqual([]);
    expect(imports.filter(({ subpath, name }) => sections.get(subpath)?.names.includes(name) !== true)).toEqual([]);
  });
});
