// Answers the commands that only ask about the machine or the version. Many callers don't expect them to fail.
import childProcess from "node:child_process";
import { EventEmitter } from "node:events";
import { Readable } from "node:stream";
import { patch } from "../internals/patch.ts";

const id = "0123456789abcdef".repeat(2);
const outputs: readonly (readonly [command: RegExp, output: string])[] = [
  [/^\(? ?cat [\w/ -]*\/machine-id\b[^;&]*$/, id],
  [/^ioreg -rd1 -c IOPlatformExpertDevice$/, `"IOPlatformUUID" = "${id}"`],
  [/^(hostname( -[fs])?|whoami)$/, "app"],
  [/^git rev-parse (--short(=\d+)? |--verify )?HEAD$/, id.padEnd(40, "0")],
  [/^git (rev-parse --abbrev-ref HEAD|branch --show-current)$/, "main"],
  [/^node (-v|--version)$/, process.version],
];

function lookUp([file, args]: readonly unknown[]): string | undefined {
  const command = [file, ...(Array.isArray(args) ? (args as unknown[]) : [])].join(" ");
  return outputs.find(([pattern]) => pattern.test(command))?.[1].concat("\n");
}

export function answerLookups(): void {
  for (const key of ["execSync", "execFileSync"]) {
    patch(childProcess, key, (_proc, args, original) => {
      const output = lookUp(args);
      if (output === undefined) return original(...args);
      const { encoding = "buffer" } = Object(args.at(-1)) as { encoding?: string };
      return encoding === "buffer" ? Buffer.from(output) : output;
    });
  }
  // exec() calls this too.
  patch(childProcess, "execFile", (_proc, args, original) => {
    const [output, done] = [lookUp(args), args.at(-1)];
    if (output === undefined || typeof done !== "function") return original(...args);
    process.nextTick(done, null, output, "");
    return Object.assign(new EventEmitter(), { stdout: Readable.from([output]), stderr: Readable.from([]) });
  });
}
