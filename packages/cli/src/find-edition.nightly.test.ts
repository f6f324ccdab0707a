import { spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { fieldbookScript, useTempDir } from "./fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();

function runInside(edition: string, command: string) {
  const cwd = dirname(writeTempFile(`${edition}/pages/oncall.md`, "# On call\n\nPage the zebra team.\n"));
  const env = { ...process.env, FIELDBOOK_DATA: join(dir, "data"), XDG_CACHE_HOME: join(dir, "cache") };
  const options = { cwd, env, encoding: "utf8", timeout: 120_000 } as const;
  return spawnSync(process.execPath, [fieldbookScript, ...command.split(" ")], options);
}

it.each([
  "docs answers/a-manual-failover",
  "docs --skill",
  "publish html -o book.html",
  "publish zip -o book.zip",
  "open --port 43871",
  "serve --port 43872",
  "doctor",
  "edition check",
  "list",
  "rehearse failover --runbook",
])("`%s` exits with 2 in a broken edition's subdirectory", { timeout: 180_000 }, (command) => {
  writeTempFile("broken/edition.yaml", "title: [unclosed\n");
  const { status, stderr } = runInside("broken", command);
  expect([status, stderr]).toEqual([2, expect.stringMatching(/edition\.yaml:\d/)]);
  expect(readdirSync(join(dir, "broken/pages"))).toEqual(["oncall.md"]);
});

it("checks the enclosing edition", { timeout: 180_000 }, () => {
  writeTempFile("ours/edition.yaml", "title: Ours\nowner: Us\nbase: fieldbook\n");
  expect(runInside("ours", "edition check")).toMatchObject({ status: 0, stdout: "1 page, 0 warnings.\n" });
});
