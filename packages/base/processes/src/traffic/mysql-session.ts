// Follows one MySQL or MariaDB connection. A reply has no end marker, so its end depends on the command.
import { decodeMysql } from "./decode.ts";
import type { DecodedCall } from "./decode.ts";
import { buildPacket, capabilities, commands, maxPayload, readGreeting, readQuery } from "./mysql-wire.ts";

/** Takes a reply's packets one at a time, and finishes with the last. */
type Reader = Generator<void, void, Buffer>;

const markers = { ok: 0, localFile: 0xfb, end: 0xfe, error: 0xff } as const;
const statuses = { inTransaction: 1, autocommit: 2, moreResults: 8, hasCursor: 64 } as const;
const unanswered = new Set<number>([commands.quit, commands.longData, commands.close]);
/** MariaDB's ID for the statement that was prepared last. */
const lastStatement = 0xff_ff_ff_ff;
const deadlock = 1213;
/** The size of a length-encoded integer, by its first byte. */
const integerSizes: Readonly<Record<number, number>> = { 252: 3, 253: 4, 254: 9 };

/** Give it every packet in both directions, starting with a greeting that went through `declineMysqlOptions`. */
export class MysqlSession {
  /** The server's ID for the connection. */
  id = 0;
  #flags = 0;
  #hasClientFlags = false;
  #status: number = statuses.autocommit;
  readonly #prepared = new Map<number, string>();
  /** One for each reply that the server owes. */
  readonly #readers: Reader[] = [];

  constructor() {
    this.#expect(this.#readHandshake());
  }

  get isWaiting(): boolean {
    return this.#readers.length > 0;
  }

  /** Whether the next write has to wait for a COMMIT. */
  get inTransaction(): boolean {
    return this.hasOpenTransaction || !(this.#status & statuses.autocommit);
  }

  get hasOpenTransaction(): boolean {
    return Boolean(this.#status & statuses.inTransaction);
  }

  /** Returns a packet for a proxy's own statement. Pass it to `readRequest` like any other. */
  buildQuery(sql: string): Buffer {
    return buildPacket(Buffer.concat([Buffer.from([commands.query]), Buffer.from(sql)]));
  }

  /** Returns the call in a client's packet, or `undefined` if it runs nothing. */
  readRequest(packet: Buffer): DecodedCall | undefined {
    if (!this.#hasClientFlags && packet.length >= 8) this.#flags &= packet.readInt32LE(4);
    this.#hasClientFlags = true;
    const command = packet[4];
    if (packet[3] !== 0 || command === undefined) return undefined;
    const statement = packet.length >= 9 ? packet.readUInt32LE(5) : 0;
    if (command === commands.close) this.#prepared.delete(statement);
    if (!unanswered.has(command)) this.#expect(this.#createReader(command, packet));
    return this.decode(packet);
  }

  /** Like `readRequest`, for a packet that hasn't been sent yet. */
  decode(packet: Buffer): DecodedCall | undefined {
    if (packet[3] !== 0) return undefined;
    const [command, statement] = [packet[4], packet.length >= 9 ? packet.readUInt32LE(5) : 0];
    const isExecution = command === commands.execute || command === commands.bulkExecute;
    const sql = isExecution ? (this.#prepared.get(statement) ?? "") : readQuery(packet);
    return sql === undefined ? undefined : decodeMysql(sql, this.hasOpenTransaction);
  }

  /** Returns a reply's outcome with its last packet, and `undefined` before that. */
  readReply(packet: Buffer): { readonly errorCode?: number; readonly sqlState?: string } | undefined {
    const isError = packet[4] === markers.error;
    if (!isError && !this.#readers[0]?.next(packet).done) return undefined;
    this.#readers.shift();
    if (!isError) return {};
    const errorCode = packet.readUInt16LE(5);
    // An error carries no status, and this one rolls back the transaction.
    if (errorCode === deadlock) this.#status &= ~statuses.inTransaction;
    return { errorCode, sqlState: /^#(\w{5})/.exec(packet.toString("latin1", 7, 13))?.[1] };
  }

  #expect(reader: Reader): void {
    reader.next();
    this.#readers.push(reader);
  }

  get #sendsEof(): boolean {
    return !(this.#flags & capabilities.deprecateEof);
  }

  #createReader(command: number, packet: Buffer): Reader {
    if (command === commands.prepare) return this.#readPrepared(packet.toString("utf8", 5));
    if (command === commands.changeUser) return this.#readAuthentication();
    if (command === commands.fetch || command === commands.fieldList) return this.#readRows();
    return command === commands.statistics ? this.#skip(1) : this.#readResults();
  }

  #readStatus(packet: Buffer): void {
    const skipInteger = (at: number): number => at + (integerSizes[packet[at]!] ?? 1);
    const isEof = packet[4] === markers.end && this.#sendsEof;
    this.#status = packet[isEof ? 7 : skipInteger(skipInteger(5))] ?? 0;
  }

  *#skip(count: number): Reader {
    for (let left = count; left > 0; left--) yield;
  }

  *#readHandshake(): Reader {
    const greeting = readGreeting(yield undefined);
    this.id = greeting?.id ?? 0;
    this.#flags = greeting?.flags ?? 0;
    yield* this.#readAuthentication();
  }

  *#readAuthentication(): Reader {
    let packet = yield;
    while (packet[4] !== markers.ok) packet = yield;
    this.#readStatus(packet);
  }

  *#readPrepared(sql: string): Reader {
    this.#prepared.set(lastStatement, sql);
    const packet = yield;
    this.#prepared.set(packet.readUInt32LE(5), sql);
    // The definitions of its columns and its parameters follow.
    for (const count of [packet.readUInt16LE(9), packet.readUInt16LE(11)])
      if (count > 0) yield* this.#skip(count + Number(this.#sendsEof));
  }

  *#readRows(): Reader {
    let packet = yield;
    while (packet[4] !== markers.end || packet.length > maxPayload) packet = yield;
    this.#readStatus(packet);
  }

  *#readResults(): Reader {
    do {
      let packet = yield;
      if (packet[4] === markers.localFile) packet = yield;
      if (packet[4] === markers.ok || packet[4] === markers.end) {
        this.#readStatus(packet);
        continue;
      }
      // In the older format, an EOF packet also ends the column definitions. A cursor's rows are fetched later.
      yield* this.#readRows();
      if (this.#sendsEof && !(this.#status & statuses.hasCursor)) yield* this.#readRows();
    } while (this.#status & statuses.moreResults);
  }
}
