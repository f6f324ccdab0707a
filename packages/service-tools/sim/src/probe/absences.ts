// Commands and Unix sockets can't be simulated, but many services try one at startup and do without it.
import { basename } from "node:path";
import { runAdvice } from "./run-advice.ts";

/** A version lookup, or a process manager's socket. */
const harmless = /^(\S*\/)?git (rev-parse|describe|log|show)\b[^;&|]*$|pm2\/\w+\.sock$/;

/** The commands and Unix sockets that failed with ENOENT. */
export class Absences {
  readonly names = new Set<string>();
  isStarting = false;

  /** Returns whether it may fail. A new one can't after startup, because its error could look like a finding. */
  allow(name: string): boolean {
    if (this.isStarting) this.names.add(name);
    return this.names.has(name);
  }

  /** Lists the reasons for no verdict. The service may have turned off a feature or a database without them. */
  listUnknown(ignored: readonly string[]): string[] {
    return [...this.names].flatMap((name) => {
      const file = basename(/[^\s("'{]+/.exec(name)?.[0] ?? name);
      if (harmless.test(name) || ignored.includes(file)) return [];
      const advice = `Use --env to disable or replace it, or add --ignore ${file} if your requests don't need it.`;
      return [
        `"${name}" failed at startup, because commands and Unix sockets can't be simulated. ${advice} ${runAdvice}`,
      ];
    });
  }
}
