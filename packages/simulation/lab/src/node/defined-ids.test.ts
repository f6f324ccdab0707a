import { expect, it } from "vitest";
import { listDefinedIds, listMentionedIds } from "./defined-ids.ts";

it.each([
  'export const a = define({ id: "queue" });',
  "export const a: System<{ size: number }> = {\n\tid:\n\t\t'queue'\n};",
  'const build = (): Experiment => define({ title: `${1}`, id: "queue", parts: [{ id: "part" }] });',
  'function build(): Experiment {\n  return define({ chart: { id: "chart" }, id: "queue" });\n}',
])("finds an ID however it's formatted: %j", (text) => {
  expect(listMentionedIds(text)).toContain("queue");
  expect(listDefinedIds(text, "a.ts")).toEqual(["queue"]);
});

it.each([
  '/*\n  id: "queue",\n*/',
  'const template = `\n  id: "queue",\n`;',
  'interface Queue {\n  id: "queue",\n}',
  'const scenes = [{\n  id: "queue",\n}];',
])("ignores text that only looks like a definition: %j", (text) => {
  expect(listDefinedIds(text, "a.ts")).toEqual([]);
});
