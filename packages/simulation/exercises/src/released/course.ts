import type { Task, TestCase } from "../exercise.ts";
import { judge as judgeCurrent, listTestCases } from "../judge.ts";
import type { JudgeOptions as CurrentOptions, Verdict } from "../verdict.ts";

/** @deprecated Use `FailingRun`. */
export type { FailingRun as Story } from "../verdict.ts";

/** @deprecated Use `findCode`. */
export { findCode as codeIn } from "../with-code.ts";

/** @deprecated Use `listTestCases`. */
export const trapsOf = (task: Task): readonly (TestCase & { readonly harm?: TestCase["describeViolation"] })[] =>
  listTestCases(task).map((testCase) => ({ ...testCase, harm: testCase.describeViolation }));

export interface JudgeOptions extends CurrentOptions {
  /** @deprecated Use `freshInstance`. */
  readonly again?: object;
  /** @deprecated Use `heartbeat`. */
  alive?(): void;
}

/** Tests the reader's code. */
export const judge = (task: Task, code: object, options: JudgeOptions = {}): Verdict =>
  judgeCurrent(task, code, { freshInstance: options.again, heartbeat: options.alive, ...options });
