import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";
import { useTempDir } from "../../fieldbook.fixture.ts";
import { explainFailedBuild } from "./builder-memory.ts";

const { dir } = useTempDir();

it("replaces V8's crash dump with the limit that applied", () => {
  const options = "--max-old-space-size=640 --max-old-space-size=16";
  const script = "for (const all = []; ; ) all.push(new Array(10_000).fill(0));";
  const { stderr, signal } = spawnSync(process.execPath, ["--eval", script], {
    cwd: dir,
    env: { NODE_OPTIONS: options },
    encoding: "utf8",
  });
  expect(explainFailedBuild(stderr, signal, options)).toMatch(
    /^The build ran out of memory .* 16 MB\. .*NODE_OPTIONS.*$/,
  );
});

it("explains a kill, and passes other failures on", () => {
  expect(explainFailedBuild("", "SIGKILL", "")).toMatch(/killed, probably because the system ran out of memory/);
  expect(explainFailedBuild("pages/out of memory.md:1: Bad.\n", null, "")).toBe("pages/out of memory.md:1: Bad.");
});
