import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";
import { fieldbookScript, useTempDir } from "../../fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();

const runDocs = (...flags: string[]) =>
  spawnSync(process.execPath, [fieldbookScript, "docs", "guides/edition", ...flags], { cwd: dir, encoding: "utf8" });

it("warns inside a broken edition, and only fails if that edition was named", { timeout: 180_000 }, () => {
  writeTempFile("edition.yaml", "title: [unclosed\n");
  const { status, stdout } = runDocs();
  expect(stdout).toMatch(/^Warning: this is the stock handbook.*edition\.yaml:\d.*# Customize the handbook/s);
  expect(status).toBe(0);
  expect(JSON.parse(runDocs("--json").stdout)).toHaveProperty("editionError", expect.stringContaining("Invalid YAML"));
  expect(runDocs("--from", ".")).toMatchObject({ status: 2, stdout: "" });
  writeTempFile(".fieldbook.yaml", "edition: .\n");
  expect(runDocs()).toMatchObject({ status: 2, stdout: "" });
});
