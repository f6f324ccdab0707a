// Collects the events that blocks report from any host, and adds probes to the scripts that a step starts.
import { quoteForShell } from "@fieldbook/kernel/internal";
import type { ChildProcess } from "node:child_process";
import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { postgresPaths } from "../sandbox/postgres-paths.ts";
import type { Sandbox } from "../sandbox/sandbox.ts";
import { writeFile } from "../sandbox/write-file.ts";
import { addProbes } from "./add-probes.ts";
import { parseEvent } from "./events.ts";
import type { BlockEvent, Stack } from "./events.ts";
import { listSites, parseSites } from "./sites.ts";
import type { Site } from "./sites.ts";
import { findBashError } from "./syntax-errors.ts";

export type Machine = Pick<Sandbox, "spawn" | "must">;

/** Every host can see this directory. */
const sharedDir = "/usr/local/lib/watch";

/** A loop can report without end, so a block that reports more than this gets no verdict. */
const maxEvents = 500_000;

const readScript = (name: string): string => readFileSync(new URL(`scripts/${name}`, import.meta.url), "utf8");

/** Returns a script that creates the watcher's files. `step` and `strict` go at the front of a block's PATH. */
const buildInstaller = (dir: string): string => `mkdir -p ${quoteForShell(dir)}/{step,strict}
  cd ${quoteForShell(dir)}
  mkfifo events
  ${writeFile("probes", readScript("probes.sh"))}
  ${["relay", "request-probes", "watch-client"].map((name) => writeFile(name, readScript(`${name}.pl`))).join("\n")}
  ${writeFile("step/bash", readScript("shell.sh"))}
  ln -s bash step/sh
  chmod +x step/bash watch-client
  ${writeFile("psqlrc", "\\set ON_ERROR_STOP on\n\\set VERBOSITY terse\n")}
  # A team's own system may not need PostgreSQL, so it may not be installed.
  set -- /usr/lib/postgresql/*/bin/postgres
  if [ -e "$1" ]; then
    ${writeFile("strict/psql", readScript("strict-psql.sh"))}
    chmod +x strict/psql
    ${postgresPaths}
    ln -s "$BIN" strict/postgres
  fi`;

/** The events of one block. They keep arriving for as long as it has a background job. */
export interface Recording {
  /** The value of REHEARSAL_AT that the block starts with. */
  readonly at: string;
  readonly events: BlockEvent[];
}

/** Only the latest line matters, and so does the latest round of a loop in which nothing else happens. */
const replaces = (event: BlockEvent, previous: BlockEvent | undefined): boolean =>
  event.kind === previous?.kind &&
  (event.kind === "line" || (event.kind === "round" && event.stack.at(-1) === previous.stack.at(-1)));

let lastRecording = 0;

export class Watcher {
  readonly dir: string;
  readonly #machine: Machine;
  readonly #recordings = new Map<string, Recording>();
  readonly #sites = new Map<string, Site>();
  /** Each line that has probes, with the line as it was written. */
  readonly #originalLines = new Map<string, string>();
  /** The callers of `sync` that are still waiting, oldest first. */
  readonly #syncs: (() => void)[] = [];
  #relay: ChildProcess | undefined;

  private constructor(machine: Machine, dir: string) {
    this.#machine = machine;
    this.dir = dir;
  }

  static async install(machine: Machine, dir = sharedDir): Promise<Watcher> {
    await machine.must(buildInstaller(dir));
    return new Watcher(machine, dir);
  }

  /** Starts collecting a block's events. Call `stopRecording` afterward. */
  async startRecording(): Promise<Recording> {
    // The grade's reboot kills every process on app, including the relay. If it has only just died, this waits
    // for its exit, which would otherwise count against the new block.
    await this.sync();
    this.#relay ??= this.#startRelay();
    const recording = { at: `/${++lastRecording}`, events: [] };
    this.#recordings.set(recording.at, recording);
    await this.sync();
    return recording;
  }

  stopRecording({ at }: Recording): void {
    this.#recordings.delete(at);
  }

  /** Waits until every event that was reported before now has arrived. */
  async sync(): Promise<void> {
    if (this.#relay === undefined) return;
    this.#relay.stdin!.write("sync\n");
    await new Promise<void>((resolve) => this.#syncs.push(resolve));
  }

  /** Returns a script with probes. If it can't have any, this records why, and returns it as it is. */
  addProbes(code: string, { events }: Recording, stack: Stack = []): string {
    const error = findBashError(code);
    // Without a line break, a backslash at the very end would escape the probe after it.
    const root = error === undefined ? parseSites(code.replace(/\\$/u, "\\\n")) : undefined;
    if (root === undefined) {
      if (error !== undefined) events.push({ kind: "syntax", stack, text: error.message, line: error.line });
      else events.push({ kind: "unwatched", stack, text: "has syntax that we can't follow" });
      return code;
    }
    for (const site of listSites(root)) this.#sites.set(String(site.id), site);
    // A nested `sh` doesn't read $BASH_ENV.
    const prelude = stack.length === 0 ? "" : `{ . "$REHEARSAL_WATCH/probes"; } 2>&-; `;
    const watched = prelude + addProbes(root, `${this.dir}/probes`);
    const lines = code.split("\n");
    for (const [index, line] of watched.split("\n").entries()) this.#originalLines.set(line, lines[index]!);
    return watched;
  }

  /** Removes the probes from the code that `set -v`, `set -x`, or a job's status printed. */
  hideProbes(output: string): string {
    if (!/_probe_|REHEARSAL_AT=/u.test(output)) return output;
    return output
      .split("\n")
      .flatMap((line) => (line.includes("_probe_") ? (this.#originalLines.get(line) ?? []) : line))
      .filter((line) => !/^\++ (?:REHEARSAL_AT=\S*|unset REHEARSAL_CODE|exit)$/u.test(line))
      .join("\n")
      .replaceAll(/REHEARSAL_AT=\S*\/\d+ /gu, "");
  }

  #startRelay(): ChildProcess {
    const relay = this.#machine.spawn(["perl", `${this.dir}/relay`, this.dir], ["pipe", "pipe", "ignore"]);
    // A write to a relay that has just died is reported as its exit.
    relay.stdin!.on("error", () => relay.kill());
    createInterface({ input: relay.stdout! })
      .on("line", (line) => this.#receive(line))
      .on("close", () => {
        this.#relay = undefined;
        const text = "ran while the rehearsal's own rehearsal-relay process was killed";
        for (const { events } of this.#recordings.values()) events.push({ kind: "unwatched", stack: [], text });
        for (const resolve of this.#syncs.splice(0)) resolve();
      });
    return relay;
  }

  #receive(line: string): void {
    if (line === "sync") return this.#syncs.shift()?.();
    const [, kind = "", at = "", ids = "", value = ""] = /^(\w+) (\/\d+)((?:\/\d+)*) (.*)$/su.exec(line) ?? [];
    const recording = this.#recordings.get(at);
    const stack = ids.split("/").flatMap((id) => this.#sites.get(id) ?? []);
    if (kind === "script") return this.#reply(value, recording, stack);
    const event = parseEvent(kind, stack, value);
    if (recording === undefined || event === undefined) return;
    const { events } = recording;
    if (replaces(event, events.at(-1))) events.pop();
    if (events.length < maxEvents) events.push(event);
    if (events.length === maxEvents) events.push({ kind: "unwatched", stack, text: "ran too many commands to follow" });
  }

  #reply(request: string, recording: Recording | undefined, stack: Stack): void {
    const [number, hex = ""] = request.split(" ");
    // Latin-1 keeps every byte, even if the script isn't UTF-8.
    const code = Buffer.from(hex, "hex").toString("latin1");
    const watched = recording === undefined ? code : this.addProbes(code, recording, stack);
    this.#relay?.stdin!.write(`reply ${number} ${Buffer.from(watched, "latin1").toString("hex")}\n`);
  }
}

const watchers = new WeakMap<Machine, Promise<Watcher>>();

/** Returns a sandbox's watcher, and installs it the first time. Its relay ends with the sandbox. */
export function getWatcher(sandbox: Machine): Promise<Watcher> {
  const watcher = watchers.get(sandbox) ?? Watcher.install(sandbox);
  watchers.set(sandbox, watcher);
  return watcher;
}
