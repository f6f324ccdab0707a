import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { findInstalledChrome } from "./installed-chrome.ts";

const home = mkdtempSync(join(tmpdir(), "fieldbook-chrome-"));
afterAll(() => rmSync(home, { recursive: true }));

function install(path: string, mode = 0o755): string {
  const file = join(home, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, "", { mode });
  return file;
}

test("finds Chrome in a macOS Applications folder", () => {
  const chrome = install("Applications/Google Chrome.app/Contents/MacOS/Google Chrome");
  expect(findInstalledChrome("darwin", { HOME: home })).toBe(chrome);
  expect(findInstalledChrome("linux", { HOME: home })).toBeUndefined();
});

test("finds Chromium on PATH, skipping files that aren't executable", () => {
  install("bin/google-chrome", 0o644);
  const chromium = install("bin/chromium");
  expect(findInstalledChrome("linux", { PATH: join(home, "bin") })).toBe(chromium);
});

test("needs an installed browser on Linux arm64 and says how to get one", () => {
  const script = `
    Object.defineProperties(process, { platform: { value: "linux" }, arch: { value: "arm64" } });
    console.log((await import("./chromium.ts")).whyNoChromium);`;
  const getFailureReason = (path: string): string =>
    execFileSync(process.execPath, ["--input-type=module", "--eval", script], {
      cwd: import.meta.dirname,
      env: { PATH: path },
      encoding: "utf8",
    });
  expect(getFailureReason(home)).toContain("install Chrome or Chromium");
  expect(getFailureReason(dirname(install("arm/chromium")))).toBe("undefined\n");
});
