import { describeMissingTool, runProgram } from "@fieldbook/test-servers";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { runFieldbook, useTempDir } from "../../packages/cli/src/fieldbook.fixture.ts";
import { root } from "../../tools/shared/paths.mjs";

const { dir, writeTempFile } = useTempDir();
const missing = describeMissingTool(["actionlint"]);

it.skipIf(missing !== undefined)(`the GitHub Actions workflows pass actionlint ${missing ?? ""}`.trim(), async () => {
  const result = await runProgram("actionlint", globSync(".github/workflows/*.yml", { cwd: root }), { cwd: root });
  expect(result).toMatchObject({ exitCode: 0, stdout: "", stderr: "" });
});

it.skipIf(missing !== undefined)(`the probe guide's CI job passes actionlint ${missing ?? ""}`.trim(), async () => {
  const input = /```yaml\n(name: probe\n.*?)```/s.exec(readFileSync(join(root, "docs/guides/probe.md"), "utf8"))![1];
  expect(await runProgram("actionlint", ["-"], { input })).toMatchObject({ exitCode: 0, stdout: "" });
});

it.skipIf(missing !== undefined)(`a new edition's workflows pass actionlint ${missing ?? ""}`.trim(), async () => {
  await runFieldbook("edition", "new", join(dir, "ours"));
  const files = globSync(join(dir, "ours/.github/workflows/*.yml"));
  expect(files).toHaveLength(2);
  expect(await runProgram("actionlint", files)).toMatchObject({ exitCode: 0, stdout: "" });
});

it.each([
  { viewExitCode: 1, action: "create" },
  { viewExitCode: 0, action: "upload" },
])("a release has gh $action the tarball, and doesn't use npm", async ({ viewExitCode, action }) => {
  const workflow = readFileSync(join(root, ".github/workflows/release.yml"), "utf8");
  expect(workflow).not.toContain("npm publish");
  const { jobs } = parse(workflow) as { jobs: { publish: { steps: { run?: string }[] } } };
  writeTempFile("fieldbook-1.2.3.tgz", "");
  const fakeGh = `gh() { if [ "$2" = view ]; then return ${viewExitCode}; fi; echo "$@"; }`;
  const script = [fakeGh, ...jobs.publish.steps.flatMap(({ run }) => run ?? [])].join("\n");
  const { stdout } = await runProgram("bash", ["-ec", script], { cwd: dir, env: { GITHUB_REF_NAME: "v1.2.3" } });
  expect(stdout).toContain(`release ${action} v1.2.3 ./fieldbook-1.2.3.tgz`);
});
