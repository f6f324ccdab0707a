import { spawn } from "node:child_process";
import { expect, it, onTestFinished, vi } from "vitest";
import { useTempDir } from "../../fieldbook.fixture.ts";
import { getBuilderEnvironment, runWithBuilderMemory } from "./build-pages.ts";
import { explainMemoryFailure, relayPreviewLog } from "./builder-memory.ts";

const { dir } = useTempDir();

const fillHeap = `process.chdir(${JSON.stringify(dir)}); for (const all = []; ; ) all.push(new Array(10_000).fill(0));`;

const run = (script: string) =>
  runWithBuilderMemory("check", ["--eval", script], dir, { signal: new AbortController().signal });

function setMemory(nodeOptions: string, containerMegabytes: number): void {
  vi.stubEnv("NODE_OPTIONS", nodeOptions);
  const spy = vi.spyOn(process, "constrainedMemory").mockReturnValue(containerMegabytes * 2 ** 20);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    spy.mockRestore();
  });
}

it.each([
  [1024, 768],
  [512, 640],
])("in a container with %i MB, limits the heap to %i MB", (memory, limit) => {
  setMemory("", memory);
  expect(getBuilderEnvironment(dir)["NODE_OPTIONS"]).toMatch(new RegExp(` --max-old-space-size=${limit}$`));
});

it("replaces V8's crash dump with the limit that applied, which is the user's own", async () => {
  setMemory("--max-old-space-size=16 --max-semi-space-size=1", 1024);
  await expect(run(fillHeap)).rejects.toThrow(/^The check ran out of memory .* 16 MB\. .*NODE_OPTIONS.*$/);
});

it("prints a preview's warnings, but not the dump", async () => {
  const options = "--max-old-space-size=16 --max-semi-space-size=1";
  const script = `console.error("a.md:1: Bad."); ${fillHeap}`;
  const child = spawn(process.execPath, ["--eval", script], { env: { NODE_OPTIONS: options } });
  let printed = "";
  expect(await relayPreviewLog(child, options, (text) => (printed += text))).toMatch(/^The preview ran out .* 16 MB/);
  expect(printed.trim()).toBe("a.md:1: Bad.");
});

it("explains a kill, and passes other failures on", async () => {
  expect(explainMemoryFailure("build", "", "SIGKILL", "")).toMatch(/killed, probably because the system ran out/);
  await expect(run('console.error("pages/out of memory.md:1: Bad."); process.exitCode = 1;')).rejects.toThrow(
    /^pages\/out of memory\.md:1: Bad\.$/,
  );
});
