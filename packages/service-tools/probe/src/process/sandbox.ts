// What the process back end needs from its surroundings: private servers, and a way to start the service.
import type { SecureContext } from "node:tls";
import type { SupervisedProcess } from "@fieldbook/processes";
import type { Summary } from "../backend.ts";
import type { CatalogEntry } from "../catalog.ts";
import type { Row } from "../data/effects.ts";
import type { RedisCommands } from "../servers/redis-commands.ts";

export type StoreKind = "postgres" | "mysql" | "redis";

/** A store's committed data at one time. */
export interface StoreSnapshot {
  readonly rows: readonly Row[];
  /** The Redis keys that expire, if there's also a database. */
  readonly expiring: readonly Row[];
  /** Puts this data back while the service stays connected. Serial IDs never go back. */
  restore(): Promise<void>;
}

/** A session that's waiting for a lock. The IDs are PostgreSQL's backend PIDs, or MySQL's connection IDs. */
export interface LockWait {
  readonly session: number;
  /** It's empty if the server doesn't report the lock's holder. */
  readonly blockers: readonly number[];
}

/** A private server on 127.0.0.1, without TLS. Its methods use their own connection, which bypasses the proxy. */
export interface Store {
  readonly kind: StoreKind;
  readonly port: number;
  /** Only Redis has them. */
  readonly commands?: RedisCommands;
  /** Only a SQL database has one. */
  readCatalog?(): Promise<CatalogEntry[]>;
  /** It includes the tables that were created since the last snapshot. */
  snapshot(): Promise<StoreSnapshot>;
  /** Returns each table's primary key, or its serial columns if it has none. */
  readKeyColumns(): Promise<[table: string, columns: string[]][]>;
  /** Makes the next serial IDs differ from those of other tables. */
  skipIds(): Promise<void>;
  listLockWaits(): Promise<LockWait[]>;
  /** Counts open transactions and advisory locks. */
  countHeld(): Promise<number>;
}

/** The proxy ports on 127.0.0.1 for one process. No other process gets them, so a port identifies the sender. */
export interface ProxyPorts extends Readonly<Partial<Record<StoreKind, number>>> {
  /** For outside services. It accepts plain HTTP, TLS, and proxy requests, including CONNECT. */
  readonly http: number;
  readonly smtp: number;
}

export interface Instance {
  readonly process: SupervisedProcess;
  /** The port on 127.0.0.1 that accepts requests. */
  readonly port: number;
}

export interface Sandbox {
  /** They already have the schema and the migrations. */
  readonly stores: readonly Store[];
  readonly instanceCount: number;
  readonly workerCount: number;
  /** The values of the service's variables, one of which may sign its tokens. */
  readonly secrets: readonly string[];
  /**
   * Resolves once the instance is listening. The caller kills it, and may then start it again.
   *
   * @throws NoVerdict if it exits or never listens.
   */
  startInstance(index: number, ports: ProxyPorts): Promise<Instance>;
  startWorker(index: number, ports: ProxyPorts): SupervisedProcess;
  /** Returns a certificate for an outside host, from a CA that the service trusts. */
  issueCertificate(host: string): SecureContext;
  /** Quotes the end of each log file that the service wrote. */
  quoteLogs(): string[];
  /** Lists its own notes and reasons for no verdict, such as refused connections. */
  summarize(): Summary;
}
