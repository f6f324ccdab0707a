// The errors that psql and redis-cli printed during a runbook's steps. scripts/watch-client.pl records them.
import { toPrintable } from "@fieldbook/kernel/printable";
import type { Sandbox } from "./sandbox.ts";

export interface ClientError {
  /** The line of the step that started the client. */
  readonly line: number;
  /** Whether the command wasn't understood, as after a typo, so that it couldn't work in any incident. */
  readonly isInvalid: boolean;
  readonly client: string;
  readonly message: string;
}

/**
 * Returns a command that makes each client started after it record its errors under this step. It also clears the mark
 * below, which outlasts a builtin in POSIX mode.
 */
export const watchClients = (line: number): string => `export REHEARSAL_STEP=${line} REHEARSAL_MAY_FAIL=`;

/** In front of a command, this stops its clients from recording any error but an invalid command. */
export const mayFailMark = "REHEARSAL_MAY_FAIL=1 ";

/** Returns each step's first error of each kind, and clears the record. */
export async function takeClientErrors(sandbox: Sandbox): Promise<readonly ClientError[]> {
  // A job that the last step left in the background gets three seconds to reach its server.
  const output = await sandbox.must(`cd /usr/local/lib
    for _ in {1..30}; do grep -qsz ^REHEARSAL_STEP= /proc/[0-9]*/environ || break; sleep 0.1; done
    touch client-errors; LC_ALL=C sort --stable --unique --key 1,2 client-errors; rm client-errors`);
  return Array.from(output.matchAll(/^(\d+) (invalid|rejected) (\S+) (.*)/gmu), ([, line, kind, client, message]) => ({
    line: Number(line),
    isInvalid: kind === "invalid",
    client: client!,
    message: toPrintable(message!),
  }));
}
