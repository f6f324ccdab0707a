import { setTimeout as sleep } from "node:timers/promises";
import type { Supervisor } from "@fieldbook/processes";
import type { Client, QueryResult } from "pg";
import { buildFrame, frameType, maskFrame, splitFrames } from "@fieldbook/processes/traffic";
import type { PostgresDatabase } from "../api.ts";
import { abandon, storage } from "../context.ts";
import { NoVerdictError } from "../errors.ts";
import type { Delivery, Rollback } from "../model.ts";
import { Lockstep } from "./lockstep.ts";
import type { Link } from "./lockstep.ts";
import { saveRows } from "./postgres-rows.ts";

/** A running server with a migrated snapshot. */
export interface Cluster {
  readonly supervisor: Supervisor;
  readonly socketPath: string;
  /** A real connection to the database `postgres`. */
  readonly control: Client;
  connect(database: string): Promise<Client>;
  /** Replaces the database `app` with a copy of the snapshot. Nothing may be connected to it. */
  reset(): Promise<void>;
}

const [cancelRequest, sslRequest] = [80_877_102, 80_877_103];

export async function disconnectAll(control: Client, database: string): Promise<void> {
  const sql = "select pg_terminate_backend(pid) from pg_stat_activity where datname = $1";
  while ((await control.query(sql, [database])).rowCount) await sleep(1);
}

/** Sets up connections and restores the database. A subclass keeps each connection's backend in virtual time. */
export abstract class PostgresServer<Backend extends { readonly pid: number }>
  extends Lockstep
  implements PostgresDatabase
{
  protected readonly protocol = "postgres";
  protected readonly port = 5432;
  protected readonly tickIntervalMicros = 250_000;
  protected readonly cluster: Cluster;
  protected readonly backends = new Map<Link, Backend>();
  /** The start of an incomplete startup message. */
  readonly #startup = new WeakMap<Link, Buffer>();
  /** The start of an incomplete message from the server. */
  readonly #output = new WeakMap<Link, Buffer>();
  /** Every backend of this run. Clients see a backend's position here, from 1, instead of its PID. */
  #pids: number[] = [];
  #client: Promise<Client> | undefined;

  constructor(cluster: Cluster) {
    super(cluster.supervisor);
    this.cluster = cluster;
  }

  /** @param parameters The client's startup parameters, before `rewriteParameters`. */
  protected abstract addBackend(link: Link, pid: number, parameters: string): Promise<void>;
  /** Frees what's left of the previous run's backends, which have exited. */
  protected abstract releaseBackends(pids: readonly number[]): void;
  protected abstract send(link: Link, backend: Backend, delivery: Delivery): Promise<void>;
  protected abstract cancel(backend: Backend | undefined): Promise<void>;

  protected rewriteParameters(parameters: string): string {
    return parameters;
  }

  async query<Row>(sql: string, values: readonly unknown[] = []): Promise<Row[]> {
    if (this.attachment === undefined) {
      throw abandon(
        new NoVerdictError('db.query() only works after sim.attach(). To add rows once, use the "schema" option.'),
      );
    }
    const { test, host } = this.attachment;
    const connect = async (): Promise<Client> => {
      const options = { host: host.name, port: this.port, user: "postgres", ssl: false };
      const client = new (this.cluster.control.constructor as typeof Client)(options);
      await client.connect();
      return client;
    };
    return storage.run(test, async () => {
      const result: QueryResult | QueryResult[] = await (await (this.#client ??= connect())).query(sql, [...values]);
      return [result].flat().at(-1)!.rows as Row[];
    });
  }

  protected async restore(): Promise<void> {
    // DROP DATABASE would end these too, but it only checks on them every 100 ms.
    await disconnectAll(this.cluster.control, "app");
    this.releaseBackends(this.#pids);
    this.backends.clear();
    this.#pids = [];
    this.#client = undefined;
    await this.cluster.reset();
  }

  async save(): Promise<Rollback> {
    const client = await this.cluster.connect("app");
    this.attachment!.test.world.defer(() => client.end());
    const rollBack = await saveRows(client);
    // An open transaction would block the rollback, or outlive it.
    return async () => !this.needsTicks() && (await rollBack());
  }

  protected async deliver(link: Link, delivery: Delivery): Promise<void> {
    const backend = this.backends.get(link);
    if (backend !== undefined) return this.send(link, backend, delivery);
    if (typeof delivery === "string") return void (link.isClosed = true);
    const bytes = Buffer.concat([this.#startup.get(link) ?? Buffer.alloc(0), delivery]);
    if (bytes.length < 8 || bytes.length < bytes.readUInt32BE(0)) return void this.#startup.set(link, bytes);
    this.#startup.delete(link);
    // The client's TLS handshake is skipped, so it continues in plain text.
    if (bytes.readInt32BE(4) === sslRequest) return link.endpoint.write(Buffer.from("S"));
    if (bytes.readInt32BE(4) !== cancelRequest) return this.#startBackend(link, bytes);
    link.isClosed = true;
    return this.cancel([...this.backends.values()].find(({ pid }) => pid === this.#pids[bytes.readInt32BE(8) - 1]));
  }

  async #startBackend(link: Link, startup: Buffer): Promise<void> {
    await this.open(link, this.cluster.socketPath);
    const given = startup.toString("latin1", 4, startup.length - 1);
    // Later parameters win, so every user and database name reaches this run's copy.
    const parameters = `${this.rewriteParameters(given)}user\0postgres\0database\0app\0\0`;
    const greeting = await this.#exchange(link, buildFrame("", parameters));
    if (!link.isClosed) {
      await this.#exchange(link, buildFrame("Q", `select setseed(${this.attachment!.test.random()})\0`));
      const pid = splitFrames(greeting)
        .frames.find((frame) => frameType(frame) === "K")!
        .readInt32BE(5);
      this.#pids.push(pid);
      await this.addBackend(link, pid, given);
    }
    link.output.push(greeting);
  }

  /** Sends a message and returns the response, up to ReadyForQuery. */
  async #exchange(link: Link, message: Buffer): Promise<Buffer> {
    await this.forward(link, message);
    while (!link.isClosed && !Buffer.concat(link.output).includes("Z\0\0\0\x05")) await this.nextRead();
    return Buffer.concat(link.output.splice(0));
  }

  /** Returns the whole messages in the server's output, and keeps the rest for the next call. */
  protected takeFrames(link: Link, bytes: Buffer): Buffer[] {
    const { frames, rest } = splitFrames(Buffer.concat([this.#output.get(link) ?? Buffer.alloc(0), bytes]));
    this.#output.set(link, rest);
    return frames;
  }

  protected maskFrames(frames: readonly Buffer[]): Buffer {
    return Buffer.concat(frames.map((frame) => maskFrame(frame, (pid) => this.#pids.indexOf(pid) + 1)));
  }

  protected mask(link: Link, bytes: Buffer): Buffer {
    return this.maskFrames(this.takeFrames(link, bytes));
  }
}
