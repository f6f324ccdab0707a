// Records the commands that fail in a shell, without changing its output. Bash runs an ERR trap wherever `set -e` would
// exit, so a command that's tested with `if` or `||` doesn't count. Nor does one inside a function, a subshell, or ssh.
import type { Rehearsal } from "../rehearsal.ts";

export interface FailedCommand {
  /** Its first line. For a pipeline, that's the last command's. */
  readonly command: string;
  readonly exitCode: number;
}

type Operator = Pick<Rehearsal, "type">;

export async function trackFailedCommands(operator: Operator): Promise<void> {
  await operator.type(`rehearsal_failures=(); trap 'rehearsal_failures+=("$? $BASH_COMMAND")' ERR`);
}

/** Returns the distinct commands that have failed since the last call. */
export async function takeFailedCommands(operator: Operator): Promise<readonly FailedCommand[]> {
  const { output } = await operator.type(
    `printf '\\nfailed-command %s' "\${rehearsal_failures[@]-}"; rehearsal_failures=()`,
  );
  const failures = [...output.matchAll(/^failed-command (\d+) (.*)/gmu)]
    // The shell runs each block with eval, which fails too if the block's last command does.
    .filter(([, , command]) => !command!.startsWith("eval '"))
    .map(([line, exitCode, command]) => [line, { command: command!, exitCode: Number(exitCode) }] as const);
  return [...new Map(failures).values()];
}
