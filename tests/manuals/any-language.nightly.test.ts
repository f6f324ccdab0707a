/** Runs every example in docs/guides/test.md through `fieldbook test`. First attempts fail and solutions pass. */
import { describeMissingTool } from "@fieldbook/test-servers";
import { execFile } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { fieldbookScript } from "../../packages/cli/src/fieldbook.fixture.ts";
import { repoPath } from "../../tools/shared/paths.mjs";

const exec = promisify(execFile);
const examples = repoPath("docs", "examples", "any-language");
const dir = mkdtempSync(join(tmpdir(), "fieldbook-examples-"));
afterAll(() => rmSync(dir, { recursive: true }));

/** `bug` matches the failure that the manual describes for the first attempt. */
const challenges = [
  { name: "echo", options: "-w echo", bug: /isn't a message/ },
  { name: "unique-ids", options: "-w unique-ids", bug: /unique/ },
  { name: "broadcast", options: "-w broadcast --nemesis partition --nemesis-interval 1", bug: /never/ },
  { name: "counter", options: "-w g-counter --rate 60", bug: /total/ },
  { name: "kafka", options: "-w kafka --rate 30", bug: /two messages/ },
  {
    name: "transactions",
    options: "-w txn-rw-register --rate 60 --concurrency 6 --key-count 2 --consistency-models read-committed",
    bug: /read committed/,
  },
];

interface Language {
  readonly name: string;
  readonly tool: Parameters<typeof describeMissingTool>[0][number];
  /** The arguments that make `tool` compile every example. */
  readonly build?: readonly string[];
  /** The directory with one source file or directory per example. */
  readonly sources: string;
  readonly bin: (example: string) => string;
}

const languages: readonly Language[] = [
  {
    name: "python",
    tool: "python3",
    sources: ".",
    bin: (name) => join(examples, "python", `${name.replaceAll("-", "_")}.py`),
  },
  { name: "javascript", tool: "node", sources: ".", bin: (name) => join(examples, "javascript", `${name}.mjs`) },
  {
    name: "go",
    tool: "go",
    sources: ".",
    build: ["build", "-buildvcs=false", "-o", `${dir}/go/`, "./..."],
    bin: (name) => join(dir, "go", name),
  },
  {
    name: "rust",
    tool: "cargo",
    sources: "src/bin",
    build: ["build", "--locked", "--quiet", "--target-dir", join(dir, "rust")],
    bin: (name) => join(dir, "rust", "debug", name),
  },
];

const noPython = describeMissingTool(["python3"]);

/** Shrinking starts hundreds of processes, so bypass any version manager's slow `python3` wrapper. */
const pythonDir =
  noPython === undefined
    ? [dirname((await exec("python3", ["-c", "import sys; print(sys.executable)"])).stdout.trim())]
    : [];
const env = { ...process.env, PATH: [dirname(process.execPath), ...pythonDir, process.env["PATH"]].join(delimiter) };

/** Runs the CLI and returns its exit code and the first line of its report. */
async function runFieldbookTest(bin: string, options: string): Promise<string> {
  const common = ["--bin", bin, "--node-count", "3", "--time-limit", "2", "--rate", "20"];
  const args = [fieldbookScript, "test", ...common, ...options.split(" ")];
  const {
    code = 0,
    stdout,
    stderr,
  } = await exec(process.execPath, args, { env }).then(
    (output) => ({ ...output, code: 0 }),
    (error: unknown) => error as { code?: number; stdout: string; stderr: string },
  );
  return `${code} ${stdout.split("\n")[0] || stderr}`;
}

const passed = "0 ✓ Passed: All properties hold.";

it.skipIf(noPython !== undefined)(`the manual's first node passes ${noPython ?? ""}`.trim(), async () => {
  const [, code = ""] = /```py\n(.*?)```/s.exec(readFileSync(repoPath("docs", "guides/test.md"), "utf8")) ?? [];
  const bin = join(dir, "node.py");
  writeFileSync(bin, code, { mode: 0o755 });
  expect(await runFieldbookTest(bin, "-w echo")).toBe(passed);
});

for (const { name: language, tool, build, sources, bin } of languages) {
  const missing = describeMissingTool([tool]);

  describe.skipIf(missing !== undefined)(`${language} ${missing ?? ""}`.trim(), () => {
    beforeAll(async () => {
      if (build !== undefined) await exec(tool, build, { cwd: join(examples, language) });
    }, 600_000);

    it("covers every example", () => {
      const names = readdirSync(join(examples, language, sources))
        .map((file) => file.replace(/\.(?:py|mjs|rs)$/, "").replaceAll("_", "-"))
        .filter((file) => !["node", "go.mod", "bin", "--pycache--"].includes(file));
      expect(names.toSorted()).toEqual(challenges.flatMap(({ name }) => [name, `${name}-first-try`]).toSorted());
    });

    it.each(challenges)(
      "$name: the first attempt fails and the solution passes",
      { timeout: 300_000 },
      async ({ name, options, bug }) => {
        const failure = await runFieldbookTest(bin(`${name}-first-try`), options);
        expect(failure).toMatch(/^1 ✗ Failed/);
        expect(failure).toMatch(bug);
        expect(await runFieldbookTest(bin(name), options)).toBe(passed);
      },
    );
  });
}
