// A runner in a child process, because a running process can't enter all the namespaces.
import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { fileURLToPath } from "node:url";
import type { Watchdog } from "@fieldbook/processes";
import { NoVerdict } from "../backend.ts";
import { readNamespaceIds } from "../isolation/namespaces.ts";
import type { PooledRunner } from "../search/runner-pool.ts";
import type { ProgressListener } from "../types.ts";
import type { RunPlan } from "./settings.ts";

export interface RunnerCall {
  readonly id: number;
  readonly method: keyof PooledRunner;
  readonly argument: unknown;
}

export type RunnerMessage =
  | { readonly progress: string }
  | { readonly id: number; readonly value?: unknown; readonly problem?: string };

export class RemoteRunner implements PooledRunner {
  readonly #plan: RunPlan;
  readonly #child: ChildProcess;
  readonly #pending = new Map<number, (value: unknown, problem?: string) => void>();
  readonly #exited: Promise<NoVerdict>;
  #nextId = 0;
  #isClosed = false;

  /** @param prefix The words that start a command in new namespaces. */
  constructor(plan: RunPlan, prefix: readonly string[], watchdog: Watchdog, onProgress?: ProgressListener) {
    const worker = fileURLToPath(new URL("./run-worker.ts", import.meta.url));
    const words = [...prefix, process.execPath, worker, ...readNamespaceIds()];
    const child = spawn(words[0]!, words.slice(1), {
      cwd: plan.cwd,
      detached: true,
      stdio: ["ignore", "ignore", "pipe", "ipc"],
      serialization: "advanced",
    });
    this.#plan = plan;
    this.#child = child;
    // Without a PID namespace, the child's own watchdogs have to outlive it.
    if (plan.isIsolated) watchdog.watch(child.pid!);
    let errors = "";
    const addError = (text: unknown): void => void (errors = (errors + String(text)).slice(-4000));
    child.stderr!.setEncoding("utf8").on("data", addError);
    child.on("error", addError).on("message", (message: RunnerMessage) => {
      if (this.#isClosed) return;
      if ("progress" in message) return onProgress?.(message.progress);
      this.#pending.get(message.id)!(message.value, message.problem);
      this.#pending.delete(message.id);
    });
    this.#exited = new Promise((resolve) => {
      child.on("close", (code, signal) => {
        watchdog.unwatch(child.pid!);
        resolve(new NoVerdict(`the probing process ended early (${signal ?? code}).\n${errors}`.trim()));
      });
    });
  }

  start: PooledRunner["start"] = () => this.#call("start", this.#plan);
  runFirstPass: PooledRunner["runFirstPass"] = (isBrief) => this.#call("runFirstPass", isBrief);
  list: PooledRunner["list"] = (job) => this.#call("list", job);
  run: PooledRunner["run"] = (job) => this.#call("run", job);
  leave: PooledRunner["leave"] = (request) => this.#call("leave", request);
  summarize: PooledRunner["summarize"] = () => this.#call("summarize");

  async close(): Promise<void> {
    if (this.#pending.size > 0) this.#child.kill("SIGKILL");
    else void this.#call("close");
    this.#isClosed = true;
    await this.#exited;
  }

  #call<Value>(method: keyof PooledRunner, argument?: unknown): Promise<Value> {
    return new Promise((resolve, reject) => {
      if (this.#isClosed) return;
      const id = this.#nextId++;
      this.#pending.set(id, (value, problem) =>
        problem === undefined ? resolve(value as Value) : reject(new NoVerdict(problem)),
      );
      this.#child.send({ id, method, argument } satisfies RunnerCall);
      void this.#exited.then((exit) => this.#isClosed || reject(exit));
    });
  }
}
