import { expect, it } from "vitest";
import { assemble, catchErrorMessage, useEdition, writeEdition } from "../editions/edition.fixture.ts";

useEdition();

const page = (key: string): string => `---\na:\n${"- ".repeat(20_000)}x\n${key}\n---\n\n# A\n`;

it("names a page whose front matter overflows the YAML parser's stack", () => {
  writeEdition("", { "pages/a.md": page("owner: Ann") });
  expect(catchErrorMessage()).toContain("pages/a.md:1: The YAML is nested too deeply: the limit is 200 levels.");
});

it("still leaves out such a page if it's private", () => {
  writeEdition("", { "pages/a.md": page("private: true"), "pages/b.md": "# B\n" });
  expect(assemble().pages.map(({ id }) => id)).toEqual(["pages/b"]);
});
