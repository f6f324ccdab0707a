import { expect, it, onTestFinished } from "vitest";
import { formatWarning } from "../content-error.ts";
import { assemble, useEdition, writeEdition } from "../editions/edition.fixture.ts";
import { useResultStore } from "../reuse.ts";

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
