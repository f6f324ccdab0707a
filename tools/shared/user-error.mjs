/** A problem the user can fix. The message says how, and is printed without a stack trace. */
export class UserError extends Error {}

/**
 * Runs a command and sets the exit code. A `UserError` exits with 1. Any other error is a bug and keeps its stack trace.
 *
 * @param {() => Promise<number>} command returns the exit code
 */
export async function runCommand(command) {
  try {
    process.exitCode = await command();
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    process.stderr.write(`${error.message}\n`);
    process.exitCode = 1;
  }
}
