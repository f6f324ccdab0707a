/** The argument parser's errors for a command or flag that doesn't exist. */
const unknownArgument = /^error: (?:unknown command|unknown option).*/m;

/** A missing module, Node's report of an uncaught error, or the CLI's report of its own bug. */
const crash =
  /MODULE_NOT_FOUND|Cannot find (?:module|package)|^Node\.js v\d|^fieldbook: failed to start|^ {4}at .+:\d+/m;

/** A broken install would otherwise be recorded as the release's behavior. */
export function assertNoCrash(stderr: string): void {
  if (crash.test(stderr)) throw new Error(`The release crashed. Check its installation.\n${stderr}`);
}

/** A crash or an unknown flag also exits with 2, so it could pass for the error that a case expects. */
export function assertRan(stderr: string): void {
  assertNoCrash(stderr);
  if (unknownArgument.test(stderr)) throw new Error(`The CLI doesn't have the case's command or flag.\n${stderr}`);
}
