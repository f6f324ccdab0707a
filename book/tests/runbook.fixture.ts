import type { TrialContext } from "@fieldbook/test-servers";

/**
 * Returns a function that passes a command through only if the runbook under this heading prints it, so that a test
 * can't keep running a step that the page has lost.
 */
export const quoteRunbook =
  ({ blocks }: Pick<TrialContext, "blocks">, heading: string) =>
  (command: string): string => {
    // A long command is wrapped with backslashes, to fit a phone.
    const text = blocks[`${heading}.runbook`]?.replaceAll(/\\\n */gu, "");
    // Not an AssertionError, which a control would count as its expected failure.
    if (text?.includes(command) !== true) {
      throw new Error(`The runbook #${heading} doesn't say "${command}". Restore the step, or update its test.`);
    }
    return command;
  };
