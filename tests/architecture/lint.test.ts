import { execFile } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { binPath, repoPath } from "../../tools/shared/paths.mjs";

/** Code that the linter must reject: the rule, the file's location, the code, and the expected message. */
const rejected: readonly [rule: string, path: string, code: string, hint: string][] = [
  ["no-restricted-globals", "packages/simulation/engine/src/date.ts", "export const now = new Date();", "ctx.now()"],
  [
    "no-restricted-globals",
    "packages/simulation/engine/src/nodes/clock.ts",
    "export const now = performance.now();",
    "ctx.monotonic()",
  ],
  [
    "no-restricted-globals",
    "packages/simulation/engine/src/timer.ts",
    "setTimeout(() => undefined, 1);",
    "ctx.timer()",
  ],
  ["no-restricted-globals", "packages/simulation/load/src/log.ts", 'console.log("here");', "ctx.log()"],
  [
    "no-restricted-globals",
    "packages/simulation/lab/src/host.ts",
    "export const home = process.env;",
    "as an argument",
  ],
  [
    "no-restricted-properties",
    "packages/simulation/systems/src/chance.ts",
    "export const x = Math.random();",
    "keyedRandom",
  ],
  ["no-restricted-properties", "packages/base/kernel/src/log.ts", "export const x = Math.log(2);", "naturalLogarithm"],
  ["no-restricted-properties", "book/power.ts", "export const x = Math.pow(0.999, 20);", "Use integers"],
  ["no-explicit-any", "packages/simulation/check/src/any.ts", "export const x = (y: any): unknown => y;", ""],
  ["no-floating-promises", "packages/server/src/promise.ts", "Promise.resolve(1);", ""],
  ["no-default-export", "packages/content/src/default.ts", "export default 1;", ""],
  ["no-cycle", "packages/simulation/check/src/one.ts", 'export { two } from "./two.ts";\nexport const one = 1;', ""],
  ["filename-case", "packages/simulation/check/src/CamelCase.ts", "export const x = 1;", ""],
  ["max-lines", "packages/simulation/check/src/long-file.ts", `export const x = [\n${"  1,\n".repeat(400)}];`, ""],
  [
    "max-lines-per-function",
    "tools/long-function.ts",
    `export function f(): number {\n${"f();\n".repeat(71)}return 1;\n}`,
    "",
  ],
];

/** Code that the linter must accept at its location. */
const accepted: readonly [path: string, code: string][] = [
  ["packages/simulation/lab/src/node/clock.ts", "export const startedAt = Date.now();"],
  ["packages/simulation/engine/src/root.ts", "export const x = Math.sqrt(2) + Math.floor(2.5);"],
  ["packages/simulation/engine/src/clock.test.ts", "export const before = performance.now();"],
  ["packages/simulation/check/src/two.ts", 'export { one } from "./one.ts";\nexport const two = 2;'],
  ["packages/simulation/engine/src/entry.ts", "export const x = (list: Int32Array): number => list[0]!;"],
];

interface LintDiagnostic {
  readonly code: string;
  readonly filename: string;
  readonly message: string;
  readonly help?: string;
}

describe("the linter, as configured in .oxlintrc.json", () => {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-lint-"));
  const findings = lint(dir);

  afterAll(() => rmSync(dir, { recursive: true }));

  it.each(rejected)("rejects a violation of %s in %s", async (rule, path, _, hint) => {
    const matches = (await findings).filter(({ filename, code }) => filename === path && code.includes(`(${rule})`));
    expect(matches.length).toBeGreaterThan(0);
    expect(matches.map(({ message, help }) => `${message} ${help ?? ""}`).join("\n")).toContain(hint);
  });

  it.each(accepted)("accepts %s", async (path) => {
    const matches = (await findings).filter(({ filename, code }) => filename === path && !code.includes("(no-cycle)"));
    expect(matches).toEqual([]);
  });
});

async function lint(dir: string): Promise<LintDiagnostic[]> {
  copyFileSync(repoPath(".oxlintrc.json"), join(dir, ".oxlintrc.json"));
  copyFileSync(repoPath("tsconfig.base.json"), join(dir, "tsconfig.base.json"));
  writeFileSync(
    join(dir, "tsconfig.json"),
    '{ "extends": "./tsconfig.base.json", "compilerOptions": { "lib": ["esnext", "dom"] } }',
  );
  const cases = [...rejected.map(([, path, code]) => [path, code] as const), ...accepted];
  for (const [path, code] of cases) {
    mkdirSync(dirname(join(dir, path)), { recursive: true });
    writeFileSync(join(dir, path), `${code}\n`);
  }
  const output = await new Promise<string>((resolve) => {
    execFile(process.execPath, [binPath("oxlint"), "--type-aware", "--format=json"], { cwd: dir }, (_, stdout) =>
      resolve(stdout),
    );
  });
  return (JSON.parse(output) as { diagnostics: LintDiagnostic[] }).diagnostics;
}
