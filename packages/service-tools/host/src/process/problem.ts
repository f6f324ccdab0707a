/** The reason a run ended early. */
export interface Problem {
  /**
   * - `failed`: the program did something no correct program does
   * - `error`: the program can't be tested
   * - `needs-real-time`: the program can be tested, but not in virtual time
   */
  readonly kind: "failed" | "error" | "needs-real-time";
  /** One sentence, using the engine's node names. */
  readonly message: string;
  /** The last lines of the program's log. */
  readonly log: readonly string[];
  /** Returns `message` with the program's exit status, which Node.js only learns once the event loop runs again. */
  readonly withExitStatus?: () => Promise<string>;
}

/** Aborts the engine's run. The cluster stores the problem. */
export class ProblemError extends Error {
  override readonly name = "ProblemError";
  readonly problem: Problem;

  constructor(problem: Problem) {
    super(problem.message);
    this.problem = problem;
  }
}

const maxQuoteLength = 160;

/** Quotes a program's output for use in a sentence. */
export const quote = (text: string): string =>
  `“${text.length <= maxQuoteLength ? text : `${text.slice(0, maxQuoteLength)}…`}”`;

/** Converts an expected error to a problem. Running out of file descriptors isn't the program's fault. */
export function toProblem(error: unknown): Problem | undefined {
  if (error instanceof ProblemError) return error.problem;
  const { code } = error as NodeJS.ErrnoException;
  if (code !== "EMFILE" && code !== "ENFILE") return undefined;
  const message = "Too many open files. Test fewer nodes, or raise the limit first: ulimit -n 65536.";
  return { kind: "error", message, log: [] };
}
