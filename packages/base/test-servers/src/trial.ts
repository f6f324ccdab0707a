import { AssertionError } from "node:assert";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ToolName } from "./tools.ts";

/** The result of one test case, as shown to readers. */
export interface TrialFinding {
  readonly name: string;
  /** A short description of the outcome. */
  readonly saw: string;
  /** Set for a control, which removes part of the blocks and is expected to fail. */
  readonly control?: true;
}

/** The context passed to a test. */
export interface TrialContext {
  /** The blocks' text, by file name. */
  readonly blocks: Readonly<Record<string, string>>;
  /** A temporary directory containing the blocks, with scripts made executable. */
  readonly dir: string;
  /**
   * Runs a test case. `attempt` throws if the blocks don't behave as the chapter says, and otherwise returns a short
   * description of what happened.
   */
  testCase(name: string, attempt: () => string | Promise<string>): Promise<void>;
  /** Runs a control: a test case without the essential part, which must fail an assertion. */
  control(name: string, attempt: () => unknown): Promise<void>;
}

/** An integration test for the code blocks in a chapter that refer to it. */
export interface Trial {
  readonly tools: readonly ToolName[];
  /** Set if the test runs a simulation in this thread, which would stall the timers of any test running alongside it. */
  readonly blocksEventLoop?: true;
  run(context: TrialContext): Promise<void>;
}

/** An identity function that provides type checking. */
export const trial = (definition: Trial): Trial => definition;

const getErrorMessage = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Returns the first line of an assertion message, which is shown to readers. */
const getFirstLine = (error: AssertionError): string => error.message.split("\n")[0]!.trim();

/**
 * Runs a test in a temporary directory.
 *
 * @throws Error listing every test case that failed
 */
export async function runTrial(
  { run }: Trial,
  blocks: Readonly<Record<string, string>>,
): Promise<readonly TrialFinding[]> {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-trial-"));
  const findings: TrialFinding[] = [];
  const failures: string[] = [];
  const testCase: TrialContext["testCase"] = async (name, attempt) => {
    try {
      findings.push({ name, saw: await attempt() });
    } catch (error) {
      failures.push(`${name}: ${getErrorMessage(error)}`);
    }
  };
  const control: TrialContext["control"] = async (name, attempt) => {
    try {
      await attempt();
      failures.push(`${name}: this control should have failed, but it passed`);
    } catch (error) {
      if (error instanceof AssertionError) findings.push({ name, saw: getFirstLine(error), control: true });
      else failures.push(`${name}: ${getErrorMessage(error)}`);
    }
  };
  try {
    for (const [file, text] of Object.entries(blocks)) {
      writeFileSync(join(dir, file), text, { mode: text.startsWith("#!") || file.endsWith(".sh") ? 0o755 : 0o644 });
    }
    await run({ blocks, dir, testCase, control });
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
  if (failures.length > 0) throw new Error(failures.join("\n"));
  if (findings.length === 0) throw new Error("The test has no test cases.");
  return findings;
}
