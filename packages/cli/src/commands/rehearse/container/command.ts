// The `--container` command that's offered wherever a rehearsal can't run natively.
import { quoteForShell } from "@fieldbook/kernel/internal";
import type { UnsupportedMachineError } from "@fieldbook/rehearse";
import type { Environment } from "../../../command-line.ts";
import { UserError } from "../../../terminal.ts";

/** Returns the words that start a rehearsal in a container. After a local install, `fieldbook` isn't on the PATH. */
export const getContainerCommand = (environment: Environment): string =>
  `${environment["npm_command"] === "exec" ? "npx --no-install " : ""}fieldbook rehearse --container`;

/** Double quotes work in both cmd.exe and PowerShell. Text that either would expand gets PowerShell's single quotes. */
function quoteForWindows(text: string): string {
  if (/^[\w./\\:-]+$/u.test(text) && !text.startsWith("-")) return text;
  return /[$`%"“”„]|\\$/u.test(text) ? `'${text.replaceAll(/['‘’‚‛]/gu, "$&$&")}'` : `"${text}"`;
}

/** Returns the user's own command line with `--container`, and without `--detach`, which can't go with it. */
export function formatContainerCommand(
  incident: string,
  options: object,
  environment: Environment,
  platform = process.platform,
): string {
  const quote = platform === "win32" ? quoteForWindows : quoteForShell;
  // Without the prefix, a file named -notes.md would be read as a flag.
  const formatValue = (value: string): string => quote(value.startsWith("-") ? `./${value}` : value);
  const flags = Object.entries(options)
    .filter(([name]) => name !== "detach")
    .map(([name, value]) => (typeof value === "string" ? `--${name} ${formatValue(value)}` : `--${name}`));
  return [getContainerCommand(environment), formatValue(incident), ...flags].join(" ");
}

export const manualCommandsAdvice =
  "To play one command at a time, start the container yourself: see `fieldbook docs reference/rehearse`.";

/** Puts the command first, on its own line, so that it can be copied. */
export function offerContainer(error: UnsupportedMachineError, command: string, isDetached: boolean): UserError {
  const notes = [...(isDetached ? [`That needs a terminal. ${manualCommandsAdvice}`] : []), error.message];
  return new UserError(
    `This rehearsal can't run directly on this machine. To run it in Podman or Docker:\n\n  ${command}\n\n${notes.join("\n\n")}`,
  );
}
