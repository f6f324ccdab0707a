import { runInNewContext } from "node:vm";
import { expect, it } from "vitest";
import { relocate } from "./relocate.ts";

const programs = new Map([["packages/a/src/b-worker.ts", "b-worker"]]);

it.each([
  ['new URL("./b-worker.ts", import.meta.url).href', "file:///my%20project/lib/b-worker.js"],
  ['new URL(\n"../src/b-worker.ts",\nimport.meta.url).href', "file:///my%20project/lib/b-worker.js"],
  ['new URL("./data.ts", import.meta.url).href', "file:///my%20project/source/packages/a/src/data.ts"],
  ["import.meta.dirname", "/my project/source/packages/a/src"],
  ['import.meta.resolve("@fieldbook/check")', "file:///my%20project/source/packages/simulation/check/src/index.ts"],
])("resolves %j in the package", (code, expected) => {
  const relocated = relocate(code, "packages/a/src/main.ts", programs);
  expect(relocated.split("\n")).toHaveLength(code.split("\n").length);
  const script = relocated.replaceAll("import.meta.url", '"file:///my%20project/lib/shared.js"');
  expect(runInNewContext(script, { URL })).toBe(expected);
});
