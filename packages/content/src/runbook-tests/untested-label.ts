import type { Code, RootContent } from "mdast";
import { readRunbookBlocks } from "../extract/runbook-steps.ts";
import type { RunbookStep } from "../extract/runbook-steps.ts";
import { isSession } from "../extract/terminal-session.ts";
import { isSkippedStep } from "./runbook-test.ts";
import type { RunbookTest } from "./runbook-test.ts";

const canNeverRun = (block: RunbookStep): boolean =>
  isSkippedStep(block) || (block.kind === "other" && !isSession(block));

/** Whether a step could have run, but didn't in the pass that counts. */
const wasSkipped = ({ line }: RunbookStep, test: RunbookTest): boolean =>
  test.state === "passed" &&
  test.steps.some((step, index) => step.line === line && !step.isManual && test.pass!.skipped.includes(index + 1));

/** Returns the label that goes above a block that the test doesn't run. As a paragraph, it's in every export too. */
export function labelIfUntested(code: Code, test: RunbookTest): readonly RootContent[] {
  const block = readRunbookBlocks([code]).blocks[0]!;
  if (!canNeverRun(block) && !wasSkipped(block, test)) return [];
  const { position } = code;
  const label = { type: "text", value: "Not tested.", position } as const;
  const data = { hProperties: { className: ["code-title", "untested-step"] } };
  return [{ type: "paragraph", children: [{ type: "strong", children: [label], position }], data, position }];
}
