import { readServiceGraph } from "@fieldbook/load";
import { fixChapters, formatServiceGraph } from "@fieldbook/playground";
import { globSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { repoPath, root } from "../../tools/shared/paths.mjs";
import { chapters } from "../../tools/book/snippets.ts";

const read = (path: string): string => readFileSync(repoPath(path), "utf8");

const graphs = globSync(["docs/examples/*.yaml", "bench/graphs/*.yaml", "tests/weak-spots/*.yaml"], { cwd: root })
  .flatMap((path) => read(path).split(/^---\n/m))
  .filter((text) => /^sources:/m.test(text))
  .map((text) => readServiceGraph(text, "graph.yaml"));

it.each(graphs)("writes a graph that reads back unchanged: $name", (graph) => {
  expect(readServiceGraph(formatServiceGraph(graph), "written.yaml")).toEqual(graph);
});

it.each(Object.values(fixChapters))("links a fix to a section that exists: $path", ({ title, path }) => {
  const [page, anchor] = path.split("/#");
  const chapter = chapters.find(({ id }) => id === page)!;
  expect(chapter.title).toBe(title);
  expect(chapter.blocks.map(({ id }) => id)).toContain(anchor);
});
