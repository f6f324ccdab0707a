import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();

it("builds an edition that has a warning, but not with --strict", { timeout: 600_000 }, async () => {
  const [edition, site] = [join(dir, "ours"), join(dir, "site")];
  await runFieldbook("edition", "new", edition);
  writeTempFile("ours/pages/failover.md", "# Fail over\n\nPromote the Lisbon [replica](gone.md).\n");

  const strict = await runFieldbook("edition", "build", edition, "-o", site, "--strict");
  expect([strict.code, strict.out + strict.err]).toEqual([2, expect.stringContaining("failover.md:3: warning")]);
  expect(existsSync(site)).toBe(false);

  const { code, err } = await runFieldbook("edition", "build", edition, "-o", site);
  expect(code, err).toBe(0);
  expect(readFileSync(join(site, "pages/failover/index.html"), "utf8")).toContain("Promote the Lisbon");
});
