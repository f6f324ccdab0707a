import { createHash } from "node:crypto";

/** Stands for an invocation's temporary directory, in its arguments and files. */
export const dirPlaceholder = "{invocation-dir}";

/** File contents by relative path, in Latin-1 so that any byte survives. A directory's path ends with a slash. */
export type Files = Readonly<Record<string, string>>;

/** A command line with all the files that it needs. */
export interface Invocation {
  readonly args: readonly string[];
  /** A command line that prepares the directory. */
  readonly before?: readonly string[] | undefined;
  readonly files: Files;
  /** The time at which the clock is stopped, in ISO 8601. */
  readonly now: string;
}

export interface Output {
  readonly exit: number;
  readonly stdout: string;
  readonly stderr: string;
}

/**
 * The commands whose result only depends on their arguments, their files, and the date. Searches, such as `campaign` and
 * `simulate --weak-spots`, would take minutes to replay.
 */
export const replayedCommands = ["check", "delivery", "import", "ready", "simulate", "slo", "whatif"];

export const isReplayed = (args: readonly string[]): boolean =>
  replayedCommands.includes(args[0] ?? "") && !args.includes("--weak-spots");

/** Returns the name that accepted.json uses, such as `slo-1a2b3c4d`. */
export const nameInvocation = ({ args, before, files }: Omit<Invocation, "now">): string =>
  `${args[0]}-${createHash("sha256")
    .update(JSON.stringify([args, before, files]))
    .digest("hex")
    .slice(0, 8)}`;
