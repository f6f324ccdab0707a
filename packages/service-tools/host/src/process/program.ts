import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, readSync, writeSync } from "node:fs";
import { StringDecoder } from "node:string_decoder";
import { listDescendants } from "../clock/processes.ts";
import { readLogTail } from "./log-tail.ts";
import type { Problem } from "./problem.ts";
import type { WorkDir } from "./work-dir.ts";

export interface Command {
  readonly file: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
}

/** A program that prints more than this at once is flooding. */
export const maxUnreadMiB = 64;
const maxUnread = maxUnreadMiB * 1024 * 1024;

const chunk = Buffer.alloc(64 * 1024);

/** One process of a node, with nonblocking access to its stdin and stdout. */
export class Program {
  readonly name: string;
  readonly command: Command;
  /** 0 if the process couldn't be started. */
  readonly pid: number;
  /** The path of the file that receives its stderr. */
  readonly log: string;
  /** Complete lines of output that haven't been consumed yet. */
  lines: string[] = [];
  /** Output after the last newline. */
  partialLine = "";
  isFlooding = false;
  /** Whether its stdout is closed, usually because it exited. */
  closed = false;
  readonly #child: ChildProcess;
  readonly #dir: WorkDir;
  readonly #stdin: number;
  readonly #stdout: number;
  readonly #decoder = new StringDecoder("utf8");
  #queued = "";
  /** Input that didn't fit in the pipe. */
  #unsent: Buffer = Buffer.alloc(0);
  #isKilled = false;

  /** @param startStopped Whether to stop the process right after spawning it, until it gets SIGCONT. */
  constructor(name: string, command: Command, dir: WorkDir, startStopped = false) {
    const { file, args, env } = command;
    this.name = name;
    this.command = command;
    this.#dir = dir;
    this.log = dir.newLog();
    const stdin = dir.openPipe("write");
    const stdout = dir.openPipe("read");
    const stderr = openSync(this.log, "a");
    this.#stdin = stdin.ours;
    this.#stdout = stdout.ours;
    // A separate process group lets us kill its children along with it.
    this.#child = spawn(file, args, {
      stdio: [stdin.theirs, stdout.theirs, stderr],
      cwd: dir.getNodeDir(name),
      env,
      detached: true,
    });
    this.pid = this.#child.pid ?? 0;
    if (startStopped) this.signal("SIGSTOP");
    // A failed spawn is reported through `pid` and `closed`.
    this.#child.on("error", () => {});
    for (const end of [stdin.theirs, stdout.theirs, stderr]) closeSync(end);
    if (this.pid > 0) dir.watch(this.pid);
  }

  /** Queues a line for the next `flush`. */
  enqueue(line: string): void {
    this.#queued += `${line}\n`;
  }

  /** Writes as much queued input as fits in the pipe. Returns `true` if some is left. */
  flush(): boolean {
    while (this.#unsent.length > 0 || this.#queued !== "") {
      if (this.#unsent.length === 0) [this.#unsent, this.#queued] = [Buffer.from(this.#queued), ""];
      try {
        this.#unsent = this.#unsent.subarray(writeSync(this.#stdin, this.#unsent));
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== "EAGAIN") throw error;
        return true;
      }
    }
    return false;
  }

  /** Reads the available output into `lines` and returns the number of bytes. */
  read(): number {
    let bytes = 0;
    while (!this.closed) {
      let count: number;
      try {
        count = readSync(this.#stdout, chunk);
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== "EAGAIN") throw error;
        break;
      }
      if (count === 0) {
        this.closed = true;
        break;
      }
      bytes += count;
      const [first = "", ...parts] = this.#decoder.write(chunk.subarray(0, count)).split("\n");
      this.partialLine += first;
      for (const part of parts) {
        this.lines.push(this.partialLine);
        this.partialLine = part;
      }
      if (bytes > maxUnread || this.partialLine.length > maxUnread) {
        this.isFlooding = true;
        break;
      }
      // Reading an empty pipe costs more than reading a message.
      if (count < chunk.length) break;
    }
    return bytes;
  }

  /** Describes how the process ended, such as "exited with code 1". Call this after `kill`. */
  async describeExit(): Promise<string> {
    const child = this.#child;
    if (child.exitCode === null && child.signalCode === null) await once(child, "exit");
    if (child.exitCode !== null) return `exited with code ${child.exitCode}`;
    // We send SIGKILL too, so it may have still been running.
    return child.signalCode === "SIGKILL" ? "closed its stdout or was killed" : `was killed by ${child.signalCode}`;
  }

  /** Creates a problem that includes the end of this program's log. */
  problem(kind: Problem["kind"], message: string): Problem {
    return { kind, message, log: readLogTail(this.log) };
  }

  /** Kills the process and its descendants. */
  kill(): void {
    if (this.#isKilled) return;
    this.#isKilled = true;
    // Descendants that have left the process group need their own signal.
    const descendants = this.pid > 0 ? listDescendants(this.pid) : [];
    this.signal("SIGKILL");
    for (const pid of descendants) sendSignal(pid, "SIGKILL");
    if (this.pid > 0) this.#dir.unwatch(this.pid);
    closeSync(this.#stdin);
    closeSync(this.#stdout);
  }

  signal(signal: NodeJS.Signals): void {
    if (this.pid > 0) sendSignal(-this.pid, signal);
  }
}

/** @param target A PID, or a negated process group ID. */
function sendSignal(target: number, signal: NodeJS.Signals): void {
  try {
    process.kill(target, signal);
  } catch (error) {
    // The process has already exited. macOS reports EPERM for a group that contains only zombies.
    const { code } = error as NodeJS.ErrnoException;
    if (code !== "ESRCH" && code !== "EPERM") throw error;
  }
}
