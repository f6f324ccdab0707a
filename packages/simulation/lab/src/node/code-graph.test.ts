import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { CodeGraph } from "./code-graph.ts";

const scratch = mkdtempSync(join(tmpdir(), "fieldbook-digest-"));
afterAll(() => rmSync(scratch, { recursive: true }));

/** Writes the files, and returns the digest of the first one. */
function computeDigest(files: Readonly<Record<string, string>>): string {
  const packages = mkdtempSync(join(scratch, "packages-"));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(packages, path)), { recursive: true });
    writeFileSync(join(packages, path), text);
  }
  return new CodeGraph(packages).digest([join(packages, Object.keys(files)[0]!)]);
}

const fast = "export const delay = 1;";
const slow = "export const delay = 9;";
const importBoth = (first: string, second: string): string =>
  `import { delay } from "${first}"; import { delay as other } from "${second}"; export const run = delay - other;`;
const original = { "main.ts": importBoth("./a.ts", "./b.ts"), "a.ts": fast, "b.ts": slow };

it("keeps the digest when files are renamed or moved", () => {
  const moved = { "src/run.ts": importBoth("../z.ts", "./y/slow.ts"), "z.ts": fast, "src/y/slow.ts": slow };
  expect(computeDigest(moved)).toBe(computeDigest(original));
});

it("keeps the digest when a file moves to another package", () => {
  const moved = {
    "main.ts": importBoth("@fieldbook/kernel", "./b.ts"),
    "base/kernel/src/index.ts": 'export { delay } from "./delay.ts";',
    "base/kernel/src/delay.ts": fast,
    "b.ts": slow,
  };
  expect(computeDigest(moved)).toBe(computeDigest(original));
});

it.each([
  ["an imported file changes", { ...original, "b.ts": "export const delay = 8;" }],
  ["two files swap their code", { ...original, "a.ts": slow, "b.ts": fast }],
  ["two imports swap their files", { ...original, "main.ts": importBoth("./b.ts", "./a.ts") }],
])("changes the digest when %s", (_, files) => {
  expect(computeDigest(files)).not.toBe(computeDigest(original));
});

it("changes the digest when an import switches between two files that are imported anyway", () => {
  const withThird = (target: string) => ({
    ...original,
    "main.ts": `${original["main.ts"]} import "./c.ts";`,
    "c.ts": `import { delay } from "${target}"; wait(delay);`,
  });
  expect(computeDigest(withThird("./a.ts"))).not.toBe(computeDigest(withThird("./b.ts")));
});

it("changes the digest when a library is replaced", () => {
  const withLibrary = (name: string) => ({ "main.ts": `import { parse } from "${name}"; parse();` });
  expect(computeDigest(withLibrary("yaml"))).not.toBe(computeDigest(withLibrary("toml")));
});
