import { execFileSync, spawnSync } from "node:child_process";
import { chmodSync, linkSync, mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { useTempDir } from "../../fieldbook.fixture.ts";
import { packInstalled } from "./pack-installed.ts";

const { dir, writeTempFile } = useTempDir();
const installed = join(dir, "installed");
writeTempFile("installed/package.json", '{ "name": "fieldbook", "version": "1.2.3" }');
// pnpm installs identical files this way.
linkSync(writeTempFile("installed/lib/a.js", "same"), join(installed, "lib/b.js"));
writeTempFile("installed/lab/.venv/bin/python", "");
writeTempFile("installed/fieldbook-1.2.3.tgz", "");

it("packs hard links as ordinary files, and leaves out the lab's downloads and old archives", () => {
  const tarball = join(dir, packInstalled(installed, dir));
  const listing = execFileSync("tar", ["-tvzf", tarball], { encoding: "utf8" }).trim().split("\n");
  const files = listing.filter((line) => !line.startsWith("d"));
  expect(files.map((line) => `${line[0]} ${line.split(" ").at(-1)}`).toSorted()).toEqual([
    "- package/lib/a.js",
    "- package/lib/b.js",
    "- package/package.json",
  ]);
});

it("packs a read-only install, and deletes only its own temporary files", () => {
  const tmp = join(dir, "tmp");
  mkdirSync(tmp);
  writeTempFile("tmp/bystander", "");
  chmodSync(dir, 0o755);
  chmodSync(tmp, 0o777);
  chmodSync(join(installed, "lib"), 0o555);
  onTestFinished(() => chmodSync(join(installed, "lib"), 0o755));
  const script = `
    import { packInstalled } from ${JSON.stringify(new URL("pack-installed.ts", import.meta.url))};
    // Root can write everywhere.
    if (process.getuid() === 0) process.setuid("nobody");
    packInstalled(${JSON.stringify(installed)}, ".");`;
  const { status, stderr } = spawnSync(process.execPath, ["--input-type=module", "--eval", script], {
    cwd: tmp,
    env: { PATH: process.env["PATH"], HOME: tmp, TMPDIR: tmp, NODE_DISABLE_COMPILE_CACHE: "1" },
    encoding: "utf8",
  });
  expect(status, stderr).toBe(0);
  expect(readdirSync(tmp)).toEqual(["bystander", "fieldbook-1.2.3.tgz"]);
});

it("reports an unusable temporary directory as the user's problem", () => {
  vi.stubEnv("TMPDIR", join(dir, "missing"));
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(() => packInstalled(installed, dir)).toThrow(/^this copy couldn't be packed \(ENOENT.*missing/);
});
