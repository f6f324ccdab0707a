import { writeFileAtomically } from "@fieldbook/processes/atomic-write";
import { mkdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { lazy } from "./lazy.ts";
import type { SiteUpdate } from "./protocol.ts";

/** File contents by path, such as "lab/index.html". */
export type Files = Readonly<Record<string, string | Uint8Array>>;

/** A step of the build. */
export interface Job {
  /** The paths that it may write. One `*` in a path matches any text. */
  readonly outputs: readonly string[];
  /** The jobs that have to finish first. */
  readonly needs?: readonly Job[];
  /** A request for one of its files waits for the complete build, instead of getting ahead of other requests. */
  readonly isLast?: boolean;
  /** @param needed The paths that the needed jobs wrote. */
  run(needed: readonly string[]): Files | Promise<Files>;
}

function matches(pattern: string, path: string): boolean {
  const [start = "", end] = pattern.split("*");
  return end === undefined ? path === start : path.startsWith(start) && path.slice(start.length).endsWith(end);
}

const canWrite = ({ outputs }: Job, path: string): boolean => outputs.some((pattern) => matches(pattern, path));

/** Writes a site to a directory, either all at once or as its files are requested. Each job runs at most once. */
export class SiteBuild {
  readonly #dir: string;
  #getJobs: () => readonly Job[];
  readonly #started = new Map<Job, Promise<readonly string[]>>();
  readonly #written = new Set<string>();

  constructor(dir: string, jobs: readonly Job[]) {
    this.#dir = dir;
    this.#getJobs = () => jobs;
  }

  /**
   * Switches to the jobs for an edited book, once the files that were already built have been updated. No job may be
   * running.
   */
  followEdit(listJobs: () => readonly Job[], { written, removed }: SiteUpdate): void {
    this.#getJobs = lazy(listJobs);
    this.#started.clear();
    for (const path of written) this.#written.add(path);
    for (const path of removed) this.#written.delete(path);
  }

  /** Whether a file can only be built once everything else is. */
  isLast(path: string): boolean {
    return !this.#written.has(path) && this.#getJobs().some((job) => job.isLast === true && canWrite(job, path));
  }

  /** Builds a file if necessary, and reports whether the site has it. */
  async buildFile(path: string): Promise<boolean> {
    if (this.#written.has(path)) return true;
    for (const job of this.#getJobs()) {
      if (!this.#written.has(path) && canWrite(job, path)) await this.#run(job);
    }
    return this.#written.has(path);
  }

  /** @param waitForTurn Called before each job, so that requests can go first. */
  async buildAll(waitForTurn?: () => Promise<void>): Promise<void> {
    for (const job of this.#getJobs()) {
      await waitForTurn?.();
      await this.#run(job);
    }
  }

  #run(job: Job): Promise<readonly string[]> {
    const paths = this.#started.get(job) ?? this.#start(job);
    this.#started.set(job, paths);
    return paths;
  }

  async #start(job: Job): Promise<readonly string[]> {
    const needed: string[] = [];
    for (const dependency of job.needs ?? []) needed.push(...(await this.#run(dependency)));
    // Most jobs block the thread, so let requests in between them.
    await setImmediate();
    const files = await job.run(needed);
    for (const [path, content] of Object.entries(files)) {
      // Otherwise, the file would be in a complete build, but missing when it's requested early.
      if (!canWrite(job, path))
        throw new Error(
          `The job for ${job.outputs.join(", ")} also wrote ${path}. List it in all-pages.ts or site-jobs.ts.`,
        );
      const file = join(this.#dir, path);
      mkdirSync(dirname(file), { recursive: true });
      // The server sends a file as soon as it exists, so it has to appear complete.
      writeFileAtomically(file, content, { tempPath: join(this.#dir, ".partial"), isDurable: false });
      this.#written.add(path);
    }
    return Object.keys(files);
  }
}
