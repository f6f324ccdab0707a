/** Runs one Fieldbook program, and reports what each command cost. It needs Linux and GNU time. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";

export interface Cost {
  /** CPU time, including child processes. */
  readonly seconds: number;
  /** The peak memory of the largest process. Absent for work in a browser. */
  readonly megabytes?: number;
}

/** By the name of the table's row. */
export type Costs = Readonly<Record<string, Cost>>;

interface RunOptions {
  readonly cwd: string;
  readonly env?: Readonly<Record<string, string>>;
  /** Text that the command has to print, so that a command that stopped early can't look fast. */
  readonly prints?: string;
  readonly exitCode?: number;
}

export class Cli {
  readonly program: string;
  /** Its `PATH` has no Podman or Docker, so `--container` stops where a rehearsal would start. */
  readonly env: { readonly PATH: string; readonly HOME: string };
  readonly #timesFile: string;

  /** @param dir An empty directory for the program's caches and state. */
  constructor(program: string, dir: string) {
    this.program = program;
    this.env = { PATH: join(dir, "bin"), HOME: join(dir, "home") };
    this.#timesFile = join(dir, "times");
    for (const path of Object.values(this.env)) mkdirSync(path, { recursive: true });
    symlinkSync(process.execPath, join(this.env.PATH, "node"));
    for (const name of ["bash", "sh", "git"])
      symlinkSync(execFileSync("which", [name], { encoding: "utf8" }).trim(), join(this.env.PATH, name));
  }

  /** @throws Error if the command doesn't end as expected */
  run(
    args: readonly string[],
    { cwd, env, prints = "", exitCode = 0 }: RunOptions,
  ): Cost & { readonly output: string } {
    const command = ["-q", "-f", "%U %S %M", "-o", this.#timesFile, process.execPath, this.program, ...args];
    const options = { cwd, env: { ...this.env, ...env }, encoding: "utf8", maxBuffer: 1e8 } as const;
    const { error, status, stdout, stderr } = spawnSync("/usr/bin/time", command, options);
    if (error !== undefined) throw error;
    const output = stdout + stderr;
    if (status !== exitCode || !output.includes(prints))
      throw new Error(`"${args.join(" ")}" in ${cwd} exited with ${status}:\n${output.slice(-2_000)}`);
    const [user, system, kilobytes] = readFileSync(this.#timesFile, "utf8").split(" ").map(Number);
    return { seconds: user! + system!, megabytes: kilobytes! / 1_000, output };
  }
}
