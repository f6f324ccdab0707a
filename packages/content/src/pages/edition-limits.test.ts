import { expect, it, onTestFinished, vi } from "vitest";
import { EditionDir } from "../editions/edition-dir.ts";
import { catchErrorMessage, useEdition, writeEdition } from "../editions/edition.fixture.ts";
import { assertEditionFits } from "./edition-limits.ts";

useEdition();

function check(count: number, bytes: number): void {
  const dir = { getSize: () => bytes, resolvePath: (file: string) => `ours/${file}` };
  assertEditionFits(Array.from({ length: count }, (_, index) => [`pages/${index + 1}.md`, dir] as const));
}

it("accepts an edition that's exactly at both limits", () => {
  expect(() => check(10_000, 6_000)).not.toThrow();
});

it("names the first page over a limit", () => {
  expect(() => check(10_005, 10)).toThrow(/ours\/pages\/10001\.md.*limit of 10,000 pages/);
  expect(() => check(70, 1_000_000)).toThrow(/ours\/pages\/61\.md.*limit of 60 MB of Markdown/);
});

it("stops a build at the limit, and doesn't count drafts", () => {
  const pages = Array.from({ length: 62 }, (_, index) => [`pages/${101 + index}.md`, "# A\n"] as const);
  writeEdition("", { ...Object.fromEntries(pages), "pages/101.md": "---\ndraft: true\n---\n" });
  const getSize = vi.spyOn(EditionDir.prototype, "getSize").mockReturnValue(1_000_000);
  onTestFinished(() => getSize.mockRestore());
  expect(catchErrorMessage()).toContain("ours/pages/162.md:1: With this page, the edition is over the limit");
});
