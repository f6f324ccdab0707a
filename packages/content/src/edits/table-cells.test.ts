import fc from "fast-check";
import { expect, it } from "vitest";
import { extractSuggestionWithTabs } from "../discussion.ts";
import { assemble, paths, useEdition, writeEdition } from "../editions/edition.fixture.ts";
import { applyEdit, planEdit } from "./plan-edit.ts";
import { findTargets } from "./suggest.fixture.ts";

useEdition();

const toPage = (row: readonly string[]): string =>
  `# On call\n\n| A | B | C | D |\n| - | - | - | - |\n| ${row.join(" | ")} |\n| e | f | g | h |\n`;

it("puts each typed cell in its own column, unless that cell was empty", () => {
  const cell = fc.record({ isEmpty: fc.boolean(), change: fc.constantFrom("keep", "clear", "write") });
  const options = fc.constantFrom({ rejectsMarkup: true }, { allowsMarkup: true });
  const property = fc.property(fc.tuple(cell, cell, cell, cell), options, (cells, editOptions) => {
    const before = cells.map(({ isEmpty }, index) => (isEmpty ? "" : `old${index}`));
    const after = cells.map(
      ({ change }, index) => ({ keep: before[index]!, clear: "", write: `new ${index}` })[change],
    );
    fc.pre(before.join("") !== "" && after.join("") !== "" && before.join() !== after.join());
    const page = toPage(before);
    writeEdition("", { "pages/on-call.md": page });
    const target = findTargets(assemble(), paths.book, before.filter(Boolean).join(" "))[0]!;
    const suggestion = extractSuggestionWithTabs(`\`\`\`suggestion\n${after.join("\t")}\n\`\`\``)!;
    const apply = () => applyEdit(planEdit(target, suggestion, editOptions).edit, page).get("pages/on-call.md");
    if (after.some((text, index) => text !== "" && before[index] === "")) expect(apply).toThrow("empty cell");
    else expect(apply()).toBe(toPage(after));
  });
  fc.assert(property, { numRuns: Number(process.env["FIELDBOOK_CASES"] ?? 40), seed: 1 });
});
