import { isUserError } from "@fieldbook/kernel";

export { isUserError, UserError } from "@fieldbook/kernel";

/** Returns the message for an error that's reported instead of thrown. A bug in Fieldbook comes with its stack. */
export const describeError = (error: unknown): string =>
  isUserError(error) ? error.message : `Internal error. ${(error as Error).stack}`;

/** A command's output streams. Results go to `out`, and progress and errors go to `err`. */
export interface Terminal {
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** Whether `err` is a terminal. */
  readonly interactive: boolean;
  /** Set for a terminal that has no escape codes (`TERM=dumb`). */
  readonly isDumb?: boolean;
}

/** Whether a line on `err` may be overwritten. */
export const canRedraw = ({ interactive, isDumb }: Terminal): boolean => interactive && isDumb !== true;

const marks = { holds: "✓", violated: "✕", unknown: "?" } as const;

/** Formats a verdict with the same symbol as the site: "✓ holds", "✕ violated", or "? unknown". */
export const formatVerdict = (verdict: keyof typeof marks): string => `${marks[verdict]} ${verdict}`;

/** A progress line that updates in place. Prints nothing if the terminal can't redraw it. */
export function createProgressLine(terminal: Terminal): { show(text: string): void; clear(): void } {
  let isVisible = false;
  return {
    show(text) {
      if (!canRedraw(terminal)) return;
      isVisible = true;
      terminal.err(`\r\u001b[2K${text}`);
    },
    clear() {
      if (isVisible) terminal.err("\r\u001b[2K");
      isVisible = false;
    },
  };
}
