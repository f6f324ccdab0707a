import { spawn } from "node:child_process";
import { listProcessTree, sendSignal } from "./process-tree.ts";

export interface ProgramOptions {
  readonly cwd?: string;
  /** Added to this process's environment. */
  readonly env?: Readonly<Record<string, string>>;
  /** The program's standard input. Empty by default. */
  readonly input?: string;
  /** Seconds before the program and its children are killed. Defaults to 60, to allow for busy machines. */
  readonly timeout?: number;
}

export interface ProgramResult {
  /** `null` if the program was killed by a signal. */
  readonly exitCode: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly stdout: string;
  readonly stderr: string;
}

/**
 * Runs a program to completion.
 *
 * @throws Error if it can't start or times out; a timeout error includes its output
 */
export async function runProgram(
  command: string,
  args: readonly string[],
  { cwd, env, input = "", timeout = 60 }: ProgramOptions = {},
): Promise<ProgramResult> {
  // Use a separate process group so that the program's children can be killed with it.
  const child = spawn(command, args, { cwd, env: { ...process.env, ...env }, detached: true });
  let stdout = "";
  let stderr = "";
  child.stdout.setEncoding("utf8").on("data", (text: string) => (stdout += text));
  child.stderr.setEncoding("utf8").on("data", (text: string) => (stderr += text));
  // The program may exit without reading its input.
  child.stdin.on("error", () => {});
  child.stdin.end(input);
  let timeoutReason: string | undefined;
  const deadline = setTimeout(() => {
    const hasExited = child.exitCode !== null || child.signalCode !== null;
    timeoutReason = hasExited ? "exited, but its output was still open after" : "didn't exit within";
    if (child.pid !== undefined) {
      // List the descendants first, because killing their parents would orphan them.
      for (const pid of [...listProcessTree(child.pid), -child.pid]) sendSignal(pid, "SIGKILL");
    }
    // An orphaned daemon can hold the pipes open forever.
    child.stdout.destroy();
    child.stderr.destroy();
  }, timeout * 1000);
  try {
    const { exitCode, signal } = await new Promise<Pick<ProgramResult, "exitCode" | "signal">>((resolve, reject) => {
      child.on("error", reject);
      child.on("close", (code, signalName) => resolve({ exitCode: code, signal: signalName }));
    });
    if (timeoutReason !== undefined)
      throw new Error(`${command} ${timeoutReason} ${timeout} s. Output: ${stdout}${stderr}`);
    return { exitCode, signal, stdout, stderr };
  } finally {
    clearTimeout(deadline);
  }
}
