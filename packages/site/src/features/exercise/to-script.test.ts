import { readdirSync, readFileSync } from "node:fs";
import { stripTypeScriptTypes } from "node:module";
import { fileURLToPath } from "node:url";
import { runInNewContext } from "node:vm";
import { expect, it } from "vitest";
import { toScript } from "./to-script.ts";

const codeDir = fileURLToPath(new URL("../../../../simulation/exercises/code/", import.meta.url));

/** Strips the imports, exports, and loop counters, which only the sandbox needs. */
const normalize = (code: string): string =>
  code
    .replaceAll(/fieldbookRound\(\);/g, "")
    .replaceAll(/^export |^import .*$/gm, "")
    .replaceAll(/[\s{}]+/g, " ");

it("strips types like Node does, without moving any line", () => {
  const types = `import { exercise, type Read } from "fieldbook/exercises";
interface Own { readonly a: number }
type Pair = [one: string, other?: number];
const first = <T extends object>(given: T, key: keyof T): T[keyof T] => given[key]!;
class Box<T> { private readonly inner: T; declare kind: string; constructor(inner: T) { this.inner = inner; } }
function twice(value: number, times?: number): number { return (value as number) * (times ?? 2); }
export const pair = ["a", 1] satisfies Pair;
const list = new Map<string, Own>();
for (const [name, { a }] of list) { first({ name, a }, "a"); }`;
  const sourceFiles = readdirSync(codeDir, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".ts"))
    .map((name) => readFileSync(codeDir + name, "utf8"));
  for (const text of [types, ...sourceFiles]) {
    const { code, errorLine } = toScript(text);
    expect(errorLine).toBeUndefined();
    expect(code.split("\n").length).toBe(text.split("\n").length);
    expect(normalize(code)).toBe(normalize(stripTypeScriptTypes(text)));
  }
});

it("lists the imports and the first line with a syntax error", () => {
  const text = 'import { exercise, type Read, finish } from "fieldbook/exercises";\nconst a = 1;\nconst = ;\n';
  expect(toScript(text)).toMatchObject({ names: ["exercise", "finish"], errorLine: 3 });
});

it.each([
  "while (true) {}",
  "while (true);",
  "for (;;) n += 1;",
  "do { n += 1; } while (true);",
  "do n += 1; while (true);",
])("stops an infinite loop: %s", (loop) => {
  let iterations = 0;
  const fieldbookRound = (): void => {
    iterations += 1;
    if (iterations > 10) throw new Error("infinite loop");
  };
  const run = (): unknown => runInNewContext(`let n = 0; ${toScript(loop).code}`, { fieldbookRound });
  expect(run).toThrow("infinite loop");
});
