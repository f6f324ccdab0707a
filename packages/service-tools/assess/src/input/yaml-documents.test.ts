import { expect, it } from "vitest";
import { readDocuments } from "./yaml-documents.ts";

const nested = Array.from({ length: 8 }, (_, index) => {
  const value = index === 0 ? "x" : `*a${index - 1}`;
  return `a${index}: &a${index} [${Array.from({ length: 9 }, () => value).join(", ")}]`;
});

it.each([
  ["a: 1\nb: *team\n", "file.yaml:2: The anchor &team must be defined before this alias."],
  [nested.join("\n"), "file.yaml:1: The aliases expand to too much data."],
  ["a: 1\nb: [\n", "This isn't valid YAML"],
])("reports the invalid line in %j", (text, message) => {
  expect(() => readDocuments(text, "file.yaml")).toThrow(message);
});

it("resolves aliases", () => {
  expect(readDocuments("a: &team web\nb: *team\n", "file.yaml")[0]!.data).toEqual({ a: "web", b: "web" });
});
