import { rmSync } from "node:fs";
import { dirname } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { buildFrame } from "@fieldbook/processes/traffic";
import { NoVerdictError } from "../../errors.ts";
import type { Delivery } from "../../model.ts";
import { signalBackend } from "../backend-process.ts";
import type { Link } from "../lockstep.ts";
import { PostgresServer } from "../postgres.ts";
import { Backend } from "./postgres-backend.ts";
import type { Interruption } from "./postgres-backend.ts";
import { parseTimeoutMicros, timeoutNames, writeClock } from "./postgres-clock.ts";

const deadlockTimeoutMicros = 1e6;
/** pg_locks is one snapshot. Separate calls to pg_blocking_pids could miss a backend that runs between them. */
const listWaits = `select pid, concat_ws(' ', locktype, relation, page, tuple, virtualxid, transactionid, classid, objid) as id
  from pg_locks where not granted`;
const findCycle = `with recursive blockers(pid) as (select unnest(pg_blocking_pids($1))
  union select unnest(pg_blocking_pids(pid)) from blockers) select from blockers where pid = $1`;
const startupTimeout = new RegExp(`(?<=\\0|-c ?|--)(${timeoutNames.join("|")})[\\0=]([^\\0 ]*)`, "g");

/** Emulates the clock and timeouts, and learns from the protocol and `pg_locks` when a backend is idle. */
export class PortablePostgres extends PostgresServer<Backend> {
  readonly mode = "portable";

  /** Renames timeouts, so that the server ignores them. */
  protected override rewriteParameters(parameters: string): string {
    return parameters.replaceAll(startupTimeout, "fieldbook.$&");
  }

  protected async addBackend(link: Link, pid: number, parameters: string): Promise<void> {
    const timeouts = [...parameters.matchAll(startupTimeout)].map(
      ([, name = "", value = ""]) => [name, parseTimeoutMicros(value)] as const,
    );
    this.backends.set(link, new Backend(pid, Object.fromEntries(timeouts)));
  }

  protected releaseBackends(pids: readonly number[]): void {
    for (const pid of pids) rmSync(`${dirname(this.cluster.socketPath)}/clock-${pid}`, { force: true });
  }

  protected async cancel(backend: Backend | undefined): Promise<void> {
    await this.#fireTimers();
    if (backend && backend.owes !== 0) await this.#interrupt(backend, { code: "", message: "" });
    await this.#run();
  }

  protected async send(_link: Link, backend: Backend, delivery: Delivery): Promise<void> {
    await this.#fireTimers();
    backend.enqueue(typeof delivery === "string" ? "close" : delivery);
    await this.#run();
  }

  /** Sends queued requests, one at a time, until every backend is idle, asleep, or waiting for a lock. */
  async #run(): Promise<void> {
    for (let hasSent = true; hasSent && this.attachment !== undefined;) {
      hasSent = false;
      for (const [link, backend] of this.backends) {
        const request = backend.takeRequest(this.nowMicros);
        if (request === undefined) continue;
        hasSent = true;
        this.#setClock(backend);
        await this.#runAlone(backend, () =>
          backend.owes === "exit" ? link.socket!.end() : link.socket!.write(request),
        );
      }
    }
    // Notifications arrive by signal. A backend handles that before it answers a Sync.
    for (const [link, backend] of this.backends) {
      if (backend.owes !== 0 || backend.isMidBatch || !backend.isListening) continue;
      if (backend.transactionStartMicros !== undefined && backend.idleSinceMicros === undefined) continue;
      backend.owes = "hidden-ready";
      link.socket!.write(buildFrame("S", ""));
      await this.#waitUntilIdle();
    }
    for (const [link, { output }] of this.backends) {
      if (output.length > 0) link.endpoint.write(this.maskFrames(output.splice(0)));
      if (link.isClosed) this.backends.delete(link);
    }
  }

  /** Backends that wait for a lock would race each other once it's released, so they resume one at a time. */
  async #runAlone(backend: Backend, start: () => unknown): Promise<void> {
    const waiting = [...this.backends.values()].filter((other) => other !== backend && other.lock !== undefined);
    const stopped = new Set(waiting.length < 2 ? [] : waiting);
    for (const { pid } of stopped) signalBackend(pid, "SIGSTOP");
    try {
      await start();
      await this.#waitUntilIdle(stopped);
      for (const next of stopped) {
        stopped.delete(next);
        signalBackend(next.pid, "SIGCONT");
        await this.#waitUntilIdle(stopped);
      }
    } finally {
      for (const { pid } of stopped) signalBackend(pid, "SIGCONT");
    }
  }

  async #waitUntilIdle(stopped?: ReadonlySet<Backend>): Promise<void> {
    for (let waitMs = 0; this.attachment !== undefined; waitMs = Math.min(2 * waitMs + 4, 30)) {
      const busy: Backend[] = [];
      for (const [{ output, isClosed }, backend] of this.backends) {
        if (output.length > 0) backend.read(Buffer.concat(output.splice(0)), this.nowMicros);
        if (isClosed) [backend.owes, backend.lock] = ["exit", undefined];
        else if (backend.owes !== 0 && backend.wakeAtMicros === undefined && !stopped?.has(backend)) busy.push(backend);
      }
      if (busy.length === 0) return;
      const isLikelyBlocked = waitMs === 0 && busy.every(({ lock }) => lock !== undefined);
      if (!isLikelyBlocked && (await Promise.race([this.nextRead().then(() => true), sleep(waitMs + 4)]))) continue;
      if (busy.some(({ interruption }) => interruption !== undefined)) continue;
      const { rows } = await this.cluster.control.query<{ pid: number; id: string }>(listWaits);
      const waits = new Map(rows.map(({ pid, id }) => [pid, id]));
      if (!busy.every(({ pid }) => waits.has(pid))) continue;
      for (const backend of busy) {
        const id = waits.get(backend.pid)!;
        if (backend.lock?.id !== id) backend.lock = { id, sinceMicros: this.nowMicros, isChecked: false };
      }
      await this.drain();
      if ([...this.backends.keys()].every(({ output }) => output.length === 0)) return;
    }
  }

  #setClock({ pid, transactionStartMicros, statementStartMicros }: Backend): void {
    writeClock(dirname(this.cluster.socketPath), pid, [
      transactionStartMicros ?? statementStartMicros,
      statementStartMicros,
      this.nowMicros,
    ]);
  }

  #interrupt(backend: Backend, interruption: Interruption, how = "cancel"): Promise<void> {
    Object.assign(backend, { interruption, wakeAtMicros: undefined });
    if (how === "terminate") backend.owes = "exit";
    return this.#runAlone(backend, () => this.cluster.control.query(`select pg_${how}_backend(${backend.pid})`));
  }

  /** The server's own timers are off, so this does their work at the virtual deadline. */
  async #fireTimers(): Promise<void> {
    const isDue = (sinceMicros: number | undefined, timeoutMicros = 0): boolean =>
      sinceMicros !== undefined && timeoutMicros > 0 && this.nowMicros >= sinceMicros + timeoutMicros;
    for (const backend of this.backends.values()) if (backend.lock !== undefined) this.#setClock(backend);
    for (const backend of this.backends.values()) {
      const { timeouts, lock, owes, wakeAtMicros } = backend;
      if (owes === "exit") continue;
      if (isDue(backend.idleSinceMicros, timeouts.idle_in_transaction_session_timeout)) {
        const message = "terminating connection due to idle-in-transaction timeout";
        await this.#interrupt(backend, { code: "25P03", message }, "terminate");
      } else if (isDue(lock?.sinceMicros, timeouts.lock_timeout)) {
        await this.#interrupt(backend, { code: "55P03", message: "canceling statement due to lock timeout" });
      } else if (owes !== 0 && isDue(backend.statementStartMicros, timeouts.statement_timeout)) {
        await this.#interrupt(backend, { code: "57014", message: "canceling statement due to statement timeout" });
      } else if (wakeAtMicros !== undefined && wakeAtMicros <= this.nowMicros) {
        backend.wakeAtMicros = undefined;
        await this.#runAlone(backend, () => this.#setClock(backend));
      } else if (lock?.isChecked === false && isDue(lock.sinceMicros, deadlockTimeoutMicros)) {
        lock.isChecked = true;
        if ((await this.cluster.control.query(findCycle, [backend.pid])).rowCount === 0) continue;
        if ([...this.backends.values()].some((other) => other.lock?.id.startsWith("relation")))
          throw new NoVerdictError("a cycle of table locks isn't simulated, because PostgreSQL might reorder them.");
        await this.#interrupt(backend, { code: "40P01", message: "deadlock detected" });
      }
    }
  }

  protected async tick(): Promise<void> {
    await this.#fireTimers();
    await this.#run();
  }

  protected needsTicks(): boolean {
    return [...this.backends.values()].some(({ transactionStartMicros }) => transactionStartMicros !== undefined);
  }
}
