import { expect, it } from "vitest";
import type { Chapter } from "../chapter.ts";
import { assemble, useEdition, writeEdition } from "../editions/edition.fixture.ts";
import { fixtureOptions } from "../small-book.fixture.ts";
import { renderOrdinaryPage } from "./render-chapter-tabs.ts";

useEdition();

function read(markdown: string): Chapter {
  writeEdition("", { "pages/a.md": `# A\n\n${markdown}` });
  return assemble().pages.find(({ id }) => id === "pages/a")!;
}

/** Leaves out the blocks' generated IDs. */
const render = (page: Chapter): string =>
  renderOrdinaryPage(page, { ...fixtureOptions, renderClaim: (id) => id }).html.replaceAll(
    / id="b-[\da-f-]+"| data-lenses="[^"]*"/g,
    "",
  );

it.each([
  ["a heading", "## נוהל הפעלה", /<h2 [^>]*dir="auto"/],
  ["a paragraph", "`nginx -t` בודק את התצורה.", /<p dir="auto"><code dir="ltr">nginx/],
  ["a list", "- أعد تشغيل web1\n\n  ```sh\n  reboot\n  ```", /<ul dir="auto">.*<pre [^>]*dir="ltr"/s],
  ["a quote", "> تحقق من السجلات!", /<blockquote dir="auto">/],
  ["a table", "| שרת |\n| --- |\n| web1 |", /<div [^>]*dir="auto"><table>/],
  ["HTML with its own direction", '<div dir="rtl">web1 נפל</div>', /^<div dir="rtl">/],
])("sets the direction of %s", (_name, markdown, expected) => {
  expect(render(read(markdown))).toMatch(expected);
});

it("leaves English text and code blocks alone", () => {
  expect(render(read("Run `this`:\n\n```sh\n# נקה\nrm cache\n```"))).not.toContain("dir=");
});

it("doesn't change the blocks, which threads are anchored to", () => {
  const page = read("<details><summary>הפעילו את <code>nginx</code></summary>עכשיו</details>\n\n- أعد تشغيل `web1`");
  const before = structuredClone(page.blocks);
  expect(render(page)).toMatch(/<details [^>]*dir="auto"/);
  expect(page.blocks).toEqual(before);
});
