/** Finds the command lines in a release's own tests and manuals. */
import { spawnSync } from "node:child_process";
import { createReadStream, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { splitArguments } from "../case.ts";
import { isReplayed, replayedCommands } from "./invocation.ts";
import type { Output } from "./invocation.ts";
import { readInputs } from "./read-inputs.ts";
import type { Inputs } from "./read-inputs.ts";

export interface CapturedCall extends Inputs {
  /** The test's title, or the manual's path. */
  readonly source: string;
  /** The exit code and error output in the test's own run. Absent for a manual's example. */
  readonly seen?: Pick<Output, "exit" | "stderr">;
}

export type Call = CapturedCall | { readonly skipped: string };

const commandFiles = [...replayedCommands, "what-if"].join(",");

/** Lists the CLI's test files, and those among them that test a replayed command, in any tier. */
export function listTestFiles(checkout: string): { all: string[]; chosen: string[] } {
  const list = (pattern: string): string[] => globSync(`packages/cli/src/${pattern}.test.ts`, { cwd: checkout });
  const files = new Set([...list(`**/{${commandFiles}}{,.slow,.nightly}`), ...list(`commands/{${commandFiles}}/*`)]);
  // A recording holds a copy of each input, and outside data must stay out of the repository.
  const readsOutsideData = (file: string): boolean => readFileSync(join(checkout, file), "utf8").includes("../shared/");
  return { all: list("**/*"), chosen: [...files].filter((file) => !readsOutsideData(file)).toSorted() };
}

/** Runs a release's tests, and yields their calls. They're streamed, because each one has a copy of its directory. */
export async function* captureTests(checkout: string, files: readonly string[]): AsyncGenerator<Call> {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-capture-"));
  try {
    const [config, log] = [join(dir, "vitest.config.mjs"), join(dir, "calls.jsonl")];
    // One worker keeps the calls in order. Node has to load the modules itself for the hooks to apply.
    const experimental = { viteModuleRunner: false, nodeLoader: false };
    const test = { include: files, cache: false, maxWorkers: 1, isolate: false, testTimeout: 600_000, experimental };
    writeFileSync(config, `export default ${JSON.stringify({ test })};`);
    const hooks = new URL("capture-hooks.ts", import.meta.url);
    const { status } = spawnSync(process.execPath, ["node_modules/vitest/vitest.mjs", "run", "--config", config], {
      cwd: checkout,
      env: { ...process.env, TZ: "UTC", CAPTURE_LOG: log, NODE_OPTIONS: `--import=${hooks.href}` },
      stdio: "inherit",
    });
    if (status !== 0) throw new Error(`The tests in ${checkout} failed, so some of their calls would be missing.`);
    for await (const line of createInterface(createReadStream(log))) yield JSON.parse(line) as Call;
  } finally {
    rmSync(dir, { recursive: true });
  }
}

/** Returns the manuals' command lines that use a file in docs/examples. */
export const listExamples = (checkout: string): Call[] =>
  globSync("docs/**/*.md", { cwd: checkout })
    .toSorted()
    .flatMap((source) =>
      [...readFileSync(join(checkout, source), "utf8").matchAll(/^(?:npx )?fieldbook (.*docs\/examples\/.*)/gm)].map(
        ([, line]) => {
          const args = splitArguments(line!.replaceAll('"', "'"));
          if (!isReplayed(args)) return { skipped: "belongs to a command that isn't replayed" };
          const inputs = readInputs(args, checkout);
          return "skipped" in inputs ? inputs : { ...inputs, source };
        },
      ),
    );
