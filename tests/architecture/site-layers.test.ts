import { readFileSync } from "node:fs";
import { posix } from "node:path";
import { expect, it } from "vitest";
import { repoPath } from "../../tools/shared/paths.mjs";
import { sourceFiles } from "../../tools/shared/source-files.mjs";
import type { SourceFile } from "./architecture-rules.ts";
import { listImports } from "./imports.ts";

const src = "packages/site/src/";

/** A file may import from its own layer and from earlier ones. */
const layers = ["shared", "drawing", "features", "build"];

/** Deprecated aliases and the stylesheet entries, which gather files from any layer. */
const unlayered = /^(?:released\/|[^/]+\.css$)/;

const getLayer = (path: string): number => layers.indexOf(path.split("/")[0]!);

const getFeature = (path: string): string | undefined => /^features\/([^/]+)\//.exec(path)?.[1];

/** @param files With paths relative to `src`. */
function findProblems(files: readonly SourceFile[]): readonly string[] {
  const problems: string[] = [];
  const featureImports = new Map<string, Set<string>>();
  for (const file of files.filter(({ path }) => !unlayered.test(path))) {
    if (getLayer(file.path) < 0) problems.push(`${file.path} isn't in a layer`);
    for (const specifier of listImports(file).filter((name) => name.startsWith("."))) {
      const target = posix.join(posix.dirname(file.path), specifier);
      if (getLayer(target) > getLayer(file.path)) problems.push(`${file.path} imports ${target} from a later layer`);
      const [from, to] = [getFeature(file.path), getFeature(target)];
      if (from === undefined || to === undefined || from === to) continue;
      featureImports.set(from, (featureImports.get(from) ?? new Set<string>()).add(to));
    }
  }
  for (const [feature, direct] of featureImports) {
    const reached = new Set(direct);
    for (const next of reached) for (const imported of featureImports.get(next) ?? []) reached.add(imported);
    if (reached.has(feature)) problems.push(`features/${feature} is on an import cycle`);
  }
  return problems;
}

const readSiteFiles = (): readonly SourceFile[] =>
  sourceFiles()
    .filter((path) => path.startsWith(src) && /(?<!\.test|\.fixture)\.(?:ts|css)$/.test(path))
    .map((path) => ({ path: path.slice(src.length), text: readFileSync(repoPath(path), "utf8") }));

it("a feature wraps each lazy import in trackImport", () => {
  const untracked = readSiteFiles().filter(
    ({ path, text }) => getFeature(path) !== undefined && /(?<!trackImport\(\s*)\bimport\(/.test(text),
  );
  expect(untracked.map(({ path }) => path)).toEqual([]);
});

it("the site's imports follow its layers", () => {
  const files = readSiteFiles();
  expect(files.length).toBeGreaterThan(100);
  expect(findProblems(files)).toEqual([]);
});

it("reports a file outside the layers, an import from a later layer, and a cycle between features", () => {
  const files = [
    { path: "utils/a.ts", text: "" },
    { path: "drawing/a.ts", text: 'import type { B } from "../features/claim/b.ts";' },
    { path: "features/claim/b.ts", text: 'import "../threads/c.ts"; import "../../shared/dom.ts";' },
    { path: "features/threads/d.ts", text: 'await import("../claim/e.ts");' },
  ];
  expect(findProblems(files)).toEqual([
    "utils/a.ts isn't in a layer",
    "drawing/a.ts imports features/claim/b.ts from a later layer",
    "features/claim is on an import cycle",
    "features/threads is on an import cycle",
  ]);
});
