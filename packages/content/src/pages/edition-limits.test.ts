import { expect, it } from "vitest";
import { assertEditionFits } from "./edition-limits.ts";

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
