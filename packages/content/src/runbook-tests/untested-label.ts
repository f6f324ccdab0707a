import type { Code, RootContent } from "mdast";
import { readRunbookBlocks } from "../extract/runbook-steps.ts";
import { isSession } from "../extract/terminal-session.ts";
import { isSkippedStep } from "./runbook-test.ts";

/** Returns the label that goes above a block that a test never runs. As a paragraph, it's in every export too. */
export function labelIfUntested(code: Code): readonly RootContent[] {
  const block = readRunbookBlocks([code]).blocks[0]!;
  if (!isSkippedStep(block) && (block.kind !== "other" || isSession(block))) return [];
  const { position } = code;
  const label = { type: "text", value: "Not tested.", position } as const;
  const data = { hProperties: { className: ["code-title", "untested-step"] } };
  return [{ type: "paragraph", children: [{ type: "strong", children: [label], position }], data, position }];
}
