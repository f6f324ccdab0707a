/** Replaces `runProgram` in a release's tests, and logs each call with its files and output. */
import { appendFileSync, existsSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "vitest";
import { runProgram as runReleased } from "../../../packages/cli/src/program.ts";
import type { Call } from "./collect-calls.ts";
import { dirPlaceholder, isReplayed } from "./invocation.ts";
import { readInputs } from "./read-inputs.ts";

const log = (call: Call): void => appendFileSync(process.env["CAPTURE_LOG"]!, `${JSON.stringify(call)}\n`);

export const runProgram: typeof runReleased = async (args, terminal, environment) => {
  const source = expect.getState().currentTestName ?? "a test file's setup";
  if (!isReplayed(args)) {
    log({ skipped: "belongs to a command that isn't replayed" });
    return runReleased(args, terminal, environment);
  }
  const testDir = /fieldbook-cli-\w+/.exec(args.join(" "))?.[0];
  const dir = testDir !== undefined && existsSync(join(tmpdir(), testDir)) ? join(tmpdir(), testDir) : undefined;
  const inputs = readInputs(args, process.cwd(), dir);
  let stderr = "";
  const err = (text: string): void => {
    stderr += text;
    terminal.err(text);
  };
  const exit = await runReleased(args, { ...terminal, err }, environment);
  const error = (dir === undefined ? stderr : stderr.replaceAll(dir, dirPlaceholder)).replaceAll(
    `${process.cwd()}/`,
    "",
  );
  log("skipped" in inputs ? inputs : { ...inputs, source, seen: { exit, stderr: error } });
  return exit;
};
