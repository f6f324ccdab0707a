import { startGit } from "@fieldbook/processes/git";
import { once } from "node:events";
import { buffer, text } from "node:stream/consumers";
import { maskPasswords } from "./mask-passwords.ts";

/** Git failed. The message is its output, with passwords masked. It belongs in the log, never in a thread. */
export class GitError extends Error {
  override readonly name = "GitError";
  /** Null if Git was stopped. */
  readonly exitCode: number | null;

  constructor(message: string, exitCode: number | null) {
    super(message);
    this.exitCode = exitCode;
  }
}

export interface GitOptions {
  readonly signal: AbortSignal;
  readonly input?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** The URL whose password has to be masked, wherever it appears. */
  readonly remoteUrl?: string;
}

const timeoutMs = 5 * 60_000;

/**
 * Runs Git without blocking the server, and stops it after five minutes.
 *
 * @throws GitError
 */
export async function runGit(
  dir: string,
  args: readonly string[],
  { signal, input, env, remoteUrl }: GitOptions,
): Promise<Buffer> {
  signal.throwIfAborted();
  const child = startGit(dir, ["--literal-pathspecs", ...args], env);
  // Stop the whole process group, because ssh would otherwise keep the pipes open.
  const stop = (): void => {
    if (child.pid !== undefined && child.exitCode === null && child.signalCode === null) process.kill(-child.pid);
  };
  const timer = setTimeout(stop, timeoutMs);
  signal.addEventListener("abort", stop);
  // Git may exit without reading its input, and its exit code says why.
  child.stdin.on("error", () => {}).end(input);
  try {
    const [output, errors] = await Promise.all([buffer(child.stdout), text(child.stderr), once(child, "close")]);
    signal.throwIfAborted();
    if (child.exitCode === 0) return output;
    const message = child.signalCode === null ? errors.trim() : `git ${args[0]} didn't finish in five minutes.`;
    throw new GitError(maskPasswords(message, remoteUrl), child.exitCode);
  } finally {
    clearTimeout(timer);
    signal.removeEventListener("abort", stop);
  }
}
