import { describeMissingTool, runProgram } from "@fieldbook/trials";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { root } from "../tools/paths.mjs";

const missing = describeMissingTool(["actionlint"]);

it.skipIf(missing !== undefined)(`the GitHub Actions workflows pass actionlint ${missing ?? ""}`.trim(), async () => {
  const result = await runProgram("actionlint", globSync(".github/workflows/*.yml", { cwd: root }), { cwd: root });
  expect(result).toMatchObject({ exitCode: 0, stdout: "", stderr: "" });
});

it.skipIf(missing !== undefined)(`the probe guide's CI job passes actionlint ${missing ?? ""}`.trim(), async () => {
  const input = /```yaml\n(name: probe\n.*?)```/s.exec(readFileSync(join(root, "docs/guides/probe.md"), "utf8"))![1];
  expect(await runProgram("actionlint", ["-"], { input })).toMatchObject({ exitCode: 0, stdout: "" });
});
