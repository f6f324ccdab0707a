import { expect, it } from "vitest";
import { assemble, useEdition, writeEdition } from "../editions/edition.fixture.ts";
import { renderOrdinaryPage } from "../render/render-chapter-tabs.ts";
import { fixtureOptions } from "../small-book.fixture.ts";

useEdition();

const options = { ...fixtureOptions, renderClaim: (id: string) => id };

it.each([
  ["a numbered heading", "## foo\n## foo\n## foo 1\n[x](#foo-1)", "#foo-2", 1],
  ["that heading itself", "## foo\n## foo\n## foo 1\n[x](#foo-1-1)", "#foo-1", 0],
  ["a third repeat", "## foo\n## foo\n## foo\n[x](a.md#foo-2)", "#foo-3", 1],
  ["a repeat of the title", "# foo\n## foo\n[x](#foo-1)", "#foo", 0],
  ["a title that's only in the front matter", "---\ntitle: foo\n---\n## foo\n## foo\n[x](#foo-1)", "#foo-2", 0],
  ["a repeat of a nested heading", "> ## foo\n\n## foo\n## foo\n[x](#foo-1)", "#foo", 0],
  ["a URL that was copied from the site", "## foo\n## foo\n## foo\n[x](/pages/a/#foo-2)", "#foo-2", 0],
])("finds the heading that a link means, with %s", (_, markdown, fragment, noticeCount) => {
  writeEdition("", { "pages/a.md": markdown });
  const book = assemble();
  expect(renderOrdinaryPage(book.pages[0]!, options).html).toContain(`${fragment}">x`);
  expect(book.warnings).toEqual([]);
  expect(book.notices?.filter((notice) => notice.includes("matches two headings"))).toHaveLength(noticeCount);
});
