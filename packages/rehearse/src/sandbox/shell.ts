import { quoteForShell } from "@fieldbook/kernel/internal";
import { spawnSync } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { randomUUID } from "node:crypto";

export interface CommandResult {
  /** Whether the last command exited with 0. */
  readonly ok: boolean;
  /** Standard output and standard error, in order. */
  readonly output: string;
  /** Set if the commands didn't return to the prompt. The shell is gone afterward. */
  readonly ended?: "timed out" | "exited";
  /** Set if the last command exited with 127, as it does when it isn't found. */
  readonly isExit127?: true;
  /** The commands that Bash couldn't find, once the shell has run `trackMissingCommands`. */
  readonly notFound?: readonly string[];
  /** The reports from an ERR trap, which writes "\0failed: TEXT\0" to descriptor 119. */
  readonly failures?: readonly string[];
}

/**
 * Makes a shell and its child shells report each missing command on descriptor 119, where `2> /dev/null` and `$(...)`
 * can't hide it. The `ssh` stand-in passes the function on, and the `sudo` stand-in calls it.
 */
export const trackMissingCommands = String.raw`command_not_found_handle() {
  { printf '\0not found: %s\0' "$1" >&119 || true; } 2> /dev/null
  echo "bash: $1: command not found" >&2
  return 127
}
export -f command_not_found_handle`;

const reportPattern = /\0(not found|failed): ([^\0]*)\0/gu;
const maxKeptReports = 100;

/** Drops the start of a long output, but keeps its first reports, so that printing a lot can't hide a failure. */
function shorten(output: string): string {
  const reports = output.slice(0, -maxOutput).match(reportPattern) ?? [];
  return [...new Set(reports)].slice(0, maxKeptReports).join("") + output.slice(-maxOutput);
}

/** The number of characters kept from the end of a command's output. */
const maxOutput = 4_000_000;

/** A Bash process in the sandbox. Variables, functions, and the directory carry over from one command to the next. */
export class Shell {
  readonly #process: ChildProcess;
  readonly #marker = randomUUID();
  #output = "";
  #isClosed = false;
  #onChange = (): void => undefined;

  /** @param bash A Bash process that reads commands from a pipe and leads its own session. */
  constructor(bash: ChildProcess) {
    this.#process = bash;
    const append = (text: string): void => {
      this.#output += text;
      if (this.#output.length > 2 * maxOutput) this.#output = shorten(this.#output);
      this.#onChange();
    };
    const markClosed = (): void => {
      this.#isClosed = true;
      this.#onChange();
    };
    bash.stdout!.setEncoding("utf8").on("data", append);
    bash.stderr!.setEncoding("utf8").on("data", append);
    // Writing to a shell that has just exited is reported as its exit.
    bash.stdin!.on("error", markClosed);
    // A background job can hold the output open, so there may never be a "close" event.
    bash.on("error", markClosed).on("exit", () => setTimeout(markClosed, 200));
    // Node connects a child through sockets, which can't be opened as /dev/stdout. Descriptor 19 survives `exec > FILE`.
    // The subshell leaves `cat` behind and exits, because a plain `wait` also waits for a process substitution.
    bash.stdin!.write("exec > >(cat <&0 &) 2>&1; exec 19>&1\n");
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Runs commands with no input. As in a paste, a failed command doesn't stop the next one. */
  type(commands: string, timeoutSeconds: number): Promise<CommandResult> {
    const end = new RegExp(`\\n${this.#marker} (\\d+)\\n`, "u");
    return new Promise((resolve) => {
      const finish = (length: number, rest: Omit<CommandResult, "output">): void => {
        clearTimeout(timer);
        this.#onChange = () => undefined;
        const text = this.#output.slice(0, length);
        const reports = [...text.matchAll(reportPattern)];
        const list = (kind: string): string[] => reports.flatMap((match) => (match[1] === kind ? match[2]! : []));
        const [notFound, failures] = [list("not found"), list("failed")];
        const output = text.replaceAll(reportPattern, "").trimEnd();
        resolve({
          ...rest,
          output,
          ...(notFound.length > 0 && { notFound }),
          ...(failures.length > 0 && { failures }),
        });
        this.#output = "";
      };
      const timer = setTimeout(() => {
        this.#kill();
        finish(Infinity, { ok: false, ended: "timed out" });
      }, timeoutSeconds * 1000);
      this.#onChange = () => {
        const match = end.exec(this.#output);
        if (match !== null)
          finish(match.index, { ok: match[1] === "0", ...(match[1] === "127" && { isExit127: true }) });
        else if (this.#isClosed) finish(Infinity, { ok: false, ended: "exited" });
      };
      // The marker is on its own line, because an error such as an unset ${NAME:?} discards the rest of a line.
      // Descriptor 119 is for the stand-ins' warnings, which a command's own redirections must not capture.
      this.#process.stdin!.write(
        `eval ${quoteForShell(commands)} < /dev/null 119>&19 19>&-\nprintf '\\n%s %d\\n' ${this.#marker} $? >&19\n`,
      );
      this.#onChange();
    });
  }

  /** Ends the shell, and leaves its background jobs running. */
  close(): void {
    this.#process.stdin!.end();
  }

  #kill(): void {
    this.#isClosed = true;
    if (this.#process.exitCode === null && this.#process.signalCode === null) {
      // In the sandbox, an interactive Bash moves to a new process group, but it stays in the session.
      spawnSync("pkill", ["-KILL", "-s", String(this.#process.pid)]);
      process.kill(-this.#process.pid!, "SIGKILL");
    }
  }
}
