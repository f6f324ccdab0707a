/** A step's number changes whenever its page is edited, so other pages have to refer to it by name. */
import { bookDir } from "@fieldbook/book/dir";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";

const numbered = String.raw`steps? \d+(?:(?:,|,? and| to| through) \d+)*`;
const counted = String.raw`(?:first|last) (?:two|three|four|five|\d+) steps`;
const steps = `(?:${numbered}|${counted})`;
const target = String.raw`\]\([^)#]+\.md[^)]*\)`;
const otherPage = String.raw`(?:\[[^\]]+${target}|\b(?:that|the) (?:[\w-]+ ){0,2}(?:runbook|page|answer))`;
const reference = new RegExp(
  [
    String.raw`\b(?:its|their) ${steps}`,
    `${otherPage}(?:'s|,|,? (?:starting )?(?:at|from|through|up to)) ${steps}`,
    `${steps} (?:of|in|on|from) ${otherPage}`,
    String.raw`\[[^\][]*${steps}[^\][]*${target}`,
  ].join("|"),
  "giu",
);

const findReferences = (markdown: string): readonly string[] => markdown.match(reference) ?? [];

it.each([
  "Evict them with [the runbook](a.md#b), starting at its step 4.",
  "Finish that runbook's steps 6 to 8.",
  "Do the first two steps of [recovering an account](a.md#b).",
  "Repeat steps 1, 2, and 3 in the failover runbook.",
  "Follow [the restore](a.md#b) through step 3.",
  "See [the restore's step 3](a.md#b).",
])("finds the reference in: %s", (text) => {
  expect(findReferences(text)).toHaveLength(1);
});

it("allows a page to cite its own steps beside a link", () => {
  expect(findReferences("[New name servers](a.md#b) can take a day, so do step 5 meanwhile.")).toEqual([]);
});

it("no page cites another page's step by number", () => {
  const files = globSync("*/*.md", { cwd: bookDir });
  expect(files).not.toEqual([]);
  const found = files.flatMap((file) =>
    findReferences(readFileSync(join(bookDir, file), "utf8")).map((text) => `${file}: ${text}`),
  );
  expect(found).toEqual([]);
});
