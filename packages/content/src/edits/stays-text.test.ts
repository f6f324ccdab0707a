import { readFileSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { expect, it } from "vitest";
import { assemble, paths, useEdition, write, writeEdition } from "../editions/edition.fixture.ts";
import { EditError } from "./edit-error.ts";
import { applyEdit, getEditedFile, planEdit } from "./plan-edit.ts";
import { findTargets, listPages } from "./suggest.fixture.ts";

useEdition();

const page = `# Gateway

Wait for **all** MARK [nodes](gateway.md).

## Restart MARK now

- Drain \`zctl MARK\` first.

  \`\`\`sh
  zctl MARK
  \`\`\`

| Step | Owner |
| ---- | ----- |
| Stop MARK now | Data |

!!! warning
    Never MARK twice.

~~~sh
zctl MARK
~~~

[name]: https://example.org/
`;
const passages = `blocks:
  - after: operate/series#limits
    why: Plain.
    text: At most MARK requests.
  - after: operate/series#limits
    why: A block.
    text: |
      At least MARK nodes.
`;

const syntax = [
  '\n \t * ** _ ` ``` ~~~ # > - 1. | \\ [ ] ( ) < & " : ::: --- === word 7'.split(" "),
  [" ", "\n\n", "    ", "[name]", "[a](b)", "<b>", "<!--", "&amp;", "{#id}", "{% hint %}", "!!! note", "[^1]"],
  ['::claim{id="twenty"}', ":term[x]{key=x}", ":::brief", "\nwhy: x", "\n  - hide: a/b#c", "&anchor", "*alias"],
].flat();

const collapse = (text: string): string => text.replaceAll(/\s+/g, " ");
const readAllText = (): string =>
  collapse(
    listPages(assemble())
      .flatMap(({ blocks }) => blocks.map(({ text }) => text))
      .join(" "),
  );

it("shows any suggestion as it was typed and changes nothing else, or rejects it", () => {
  const reset = (): void => writeEdition(passages, { "pages/gateway.md": page });
  reset();
  const original = readAllText();
  const book = assemble();
  const targets = [...findTargets(book, paths.book, "MARK"), ...findTargets(book, paths.book, "independent")];
  let appliedCount = 0;
  const typed = fc
    .array(fc.constantFrom(...syntax), { minLength: 1, maxLength: 5 })
    .map((parts) => `Q${parts.join("")}Q`);
  const property = fc.property(fc.constantFrom(...targets), typed, (target, suggestion) => {
    reset();
    try {
      const { edit } = planEdit(target, suggestion);
      for (const [file, text] of applyEdit(edit, readFileSync(join(paths.dir, getEditedFile(edit)), "utf8")))
        write(file, text);
    } catch (error) {
      if (error instanceof EditError) return;
      throw error;
    }
    appliedCount += 1;
    const quote = target.block.text.slice(target.quote.start, target.quote.end);
    expect(readAllText().replace(collapse(suggestion), quote)).toBe(original);
  });
  const numRuns = Number(process.env["FIELDBOOK_CASES"] ?? 60);
  fc.assert(property, { numRuns, seed: 1 });
  expect(appliedCount).toBeGreaterThan(numRuns / 2);
});
