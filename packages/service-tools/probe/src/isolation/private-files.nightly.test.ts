import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";

const asRoot = process.getuid?.() === 0 ? [] : ["--map-root-user"];
const asUser = ["--map-user=65534", "--map-group=65534", "--keep-caps"];
const canIsolate = spawnSync("unshare", [...asUser, "--mount", "true"]).status === 0;

function isolate(userFlags: readonly string[], project: string) {
  // The tests' usual directory is in /dev/shm, which a service doesn't see at all.
  const root = mkdtempSync("/var/tmp/fieldbook-mounts-");
  onTestFinished(() => rmdirSync(root));
  const program = [process.execPath, join(import.meta.dirname, "private-files.fixture.ts"), root, project];
  const output = execFileSync("unshare", [...userFlags, "--mount", "--net", ...program], { encoding: "utf8" });
  return JSON.parse(output) as Record<"visible" | "copied" | "reachable" | "reachableOutside" | "changed", string[]>;
}

describe.skipIf(!canIsolate).each([
  ["root", asRoot],
  ["an ordinary user", asUser],
])("as %s (needs Linux namespaces)", (_, userFlags) => {
  it("protects the sockets and files on every mount, and hides a mount that it can't overlay", () => {
    const result = isolate(userFlags, "project");
    expect(result).toMatchObject({ reachable: [], changed: [] });
    expect(result.reachableOutside).toHaveLength(6);
    expect(result.copied).toEqual(["run/user/1000/env/db", "run/user/1000/doc", "project/volume"]);
    expect(result.visible).toEqual(result.reachableOutside.filter((dir) => dir !== "stacked/db"));
  });

  it("keeps a project that it can't overlay readable, without its sockets", () => {
    const result = isolate(userFlags, "stacked");
    expect(result).toMatchObject({ reachable: [], changed: [] });
    expect(result.visible).toContain("stacked/db");
  });
});
