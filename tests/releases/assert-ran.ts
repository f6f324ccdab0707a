import type { Case } from "./case.ts";
import type { Run } from "./run-case.ts";
import type { Summary } from "./summary.ts";

/** The argument parser's errors for a command or flag that a release doesn't have. */
const unknownArgument = /^error: (?:unknown command|unknown option).*/m;

/** A missing module, Node's report of an uncaught error, or the CLI's report of its own bug. */
const crash =
  /MODULE_NOT_FOUND|Cannot find (?:module|package)|^Node\.js v\d|^fieldbook: failed to start|^ {4}at .+:\d+/m;

/** A broken install would otherwise be recorded as the release's behavior. */
export function assertNoCrash(stderr: string): void {
  if (crash.test(stderr)) throw new Error(`The release crashed. Check its installation.\n${stderr}`);
}

/** @throws if the release crashed. */
export function toEntry(
  { summary, stderr }: Run,
  { unsupportedIf }: Pick<Case, "unsupportedIf">,
): Summary | { unsupported: string } {
  assertNoCrash(stderr);
  const error = unknownArgument.exec(stderr) ?? unsupportedIf?.exec(stderr);
  return error ? { unsupported: error[0] } : summary;
}
