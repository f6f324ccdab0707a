// The service's processes: its instances, and then its workers.
import type { SupervisedProcess } from "@fieldbook/processes";
import { openProxies } from "./proxy/proxies.ts";
import type { Proxies } from "./proxy/proxies.ts";
import type { Stubs } from "./proxy/stubs.ts";
import type { Wire } from "./proxy/wire.ts";
import type { Sandbox } from "./sandbox.ts";
import { isAlive } from "./threads.ts";

/** An instance or a worker. It keeps its name and proxies across restarts. */
export interface Member {
  readonly name: string;
  readonly index: number;
  readonly isWorker: boolean;
  proxies?: Proxies;
  process?: SupervisedProcess;
  port: number;
  /** Its processes once it had started, including those whose parent has exited. */
  pids: readonly number[];
  /** Whether it has done anything for a request. If not, it's as good as restarted. */
  isUsed: boolean;
}

/** One of the service's processes died on its own. */
export class Crash extends Error {
  constructor(summary: string, process: SupervisedProcess) {
    super(`${summary}\n${process.log(15)}`.trim());
  }
}

const createMembers = (length: number, prefix: string): Member[] =>
  Array.from({ length }, (_item, index) => {
    return { name: `${prefix}${index + 1}`, index, isWorker: prefix === "worker", port: 0, pids: [], isUsed: false };
  });

export class ServiceProcesses {
  readonly members: readonly Member[];
  readonly #sandbox: Sandbox;
  readonly #wire: Wire;
  readonly #stubs: Stubs;
  readonly #onCrash: (crash: Crash) => void;
  /** The starts and stops that are under way. */
  readonly #changes = new Set<Promise<unknown>>();

  constructor(sandbox: Sandbox, wire: Wire, stubs: Stubs, onCrash: (crash: Crash) => void) {
    this.members = [...createMembers(sandbox.instanceCount, "app"), ...createMembers(sandbox.workerCount, "worker")];
    this.#sandbox = sandbox;
    this.#wire = wire;
    this.#stubs = stubs;
    this.#onCrash = onCrash;
    for (const { name, isWorker } of this.members) if (isWorker) wire.workers.add(name);
  }

  get log(): string {
    return this.members
      .toReversed()
      .map(({ process, isUsed }) => (isUsed ? (process?.log() ?? "") : ""))
      .join("");
  }

  /** Returns `undefined` while a process is starting or dying. */
  listPids(): number[] | undefined {
    const running = this.members.filter(({ process }) => process !== undefined);
    if (this.#changes.size > 0 || running.some(({ process }) => !isAlive(process!.pid!))) return undefined;
    return running.flatMap(({ process, pids }) => [process!.pid!, ...pids]);
  }

  start(member: Member): Promise<void> {
    return this.#track(this.#start(member));
  }

  async stop(members = this.members): Promise<void> {
    await Promise.allSettled(this.#changes);
    await this.#track(Promise.all(members.map((member) => this.#kill(member))));
  }

  async close(): Promise<void> {
    await this.stop();
    for (const { proxies } of this.members) proxies?.close();
  }

  async #track(change: Promise<unknown>): Promise<void> {
    this.#changes.add(change);
    await change.finally(() => this.#changes.delete(change));
  }

  async #start(member: Member): Promise<void> {
    const [sandbox, { name, index, isWorker }] = [this.#sandbox, member];
    const { ports } = (member.proxies ??= await openProxies(this.#wire, this.#stubs, name, sandbox));
    const { process, port } = isWorker
      ? { process: sandbox.startWorker(index, ports), port: 0 }
      : await sandbox.startInstance(index, ports);
    Object.assign(member, { process, port, pids: process.pids(), isUsed: false });
    void this.#watch(member, process);
  }

  async #watch(member: Member, process: SupervisedProcess): Promise<void> {
    const { description } = await process.exited;
    if (member.process !== process) return;
    member.process = undefined;
    this.#onCrash(new Crash(`${member.name} ${description}`, process));
  }

  async #kill(member: Member): Promise<void> {
    const { process, name } = member;
    member.process = undefined;
    // The signal goes first, so that the process never sees its connections close.
    const exited = process?.stop("SIGKILL");
    for (const link of this.#wire.links) if (link.sender === name) link.cut();
    await exited;
  }
}
