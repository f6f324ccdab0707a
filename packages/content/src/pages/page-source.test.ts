import { expect, it, onTestFinished } from "vitest";
import { formatWarning } from "../content-error.ts";
import type { ContentError } from "../content-error.ts";
import { assemble, useEdition, writeEdition } from "../editions/edition.fixture.ts";
import { useResultStore } from "../reuse.ts";
import { PageSource } from "./page-source.ts";

useEdition();

/** Stores the results of reading pages until the test ends, and returns them. */
function storePages(): ReadonlyMap<string, unknown> {
  const results = new Map<string, unknown>();
  onTestFinished(() => useResultStore(undefined));
  useResultStore({
    reuse(group, inputs, compute) {
      if (group !== "pages") return compute();
      const key = JSON.stringify(inputs);
      if (!results.has(key)) results.set(key, compute());
      return structuredClone(results.get(key)) as ReturnType<typeof compute>;
    },
  });
  return results;
}

const listWarnings = (): readonly string[] => assemble().warnings.map(formatWarning);

it("reports each warning once, whether a page is parsed or reused", () => {
  writeEdition("", { "pages/a.md": "# A\n\n<script>run()</script>\n\n| A |\n| - |\n| one | dropped cell |\n" });
  const expected = listWarnings();
  expect(expected).toHaveLength(2);
  storePages();
  expect([listWarnings(), listWarnings()]).toEqual([expected, expected]);
});

it("doesn't store a page's comments with the built site", () => {
  writeEdition("", { "pages/a.md": "# A\n\n<!-- private note -->\n\nPublished <!-- private aside --> text.\n" });
  const results = storePages();
  assemble();
  const stored = JSON.stringify([...results.values()]);
  expect(stored).toContain("Published");
  expect(stored).not.toContain("private");
});

it("lists only a page's own ungrouped lines, including the warnings that others added since", () => {
  const warnings: ContentError[] = [];
  const sources = Array.from({ length: 10 }, (_, index) => new PageSource("", `${index}.md`, warnings));
  for (const source of sources) {
    source.warnGrouped(1, "Shared.", "Fix it.");
    source.warnGrouped(2, "Shared.", "Fix it.");
    source.warn(3, "Own.", "Fix it.");
    expect([...source.listWarnedLines()]).toEqual([3]);
  }
  new PageSource("", "0.md", warnings).warn(4, "Later.", "Fix it.");
  expect([...sources[0]!.listWarnedLines()]).toEqual([3, 4]);
  expect(warnings.filter(({ line }) => line === 1).map(({ problem }) => problem)).toEqual([
    "Shared.",
    "Shared.",
    "Shared. The same goes for 3.md:1, 4.md:1, 5.md:1, 6.md:1, 7.md:1, and 2 more.",
  ]);
});
