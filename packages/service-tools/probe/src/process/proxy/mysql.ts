import { declineMysqlOptions, MysqlSession, splitPackets } from "@fieldbook/processes/traffic";
import type { Command, Protocol, ProtocolEvents, RoundTrip } from "./protocol.ts";

/** The errors of MariaDB's max_statement_time and MySQL's max_execution_time. */
const timeouts = new Set([1969, 3024]);
const markers = { ok: 0, moreData: 1, localFile: 0xfb, error: 0xff };
/** Follows `moreData` when a cached password matched, in which case an OK comes next. */
const fastAuthentication = 3;
const integerSizes: Readonly<Record<number, number>> = { 252: 3, 253: 4, 254: 9 };

/** Edits an OK packet to say "autocommit" instead of "in a transaction," because some drivers rely on those flags. */
function markAsCommitted(packet: Buffer): Buffer {
  if (packet[4] !== markers.ok) return packet;
  const skipInteger = (at: number): number => at + (integerSizes[packet[at]!] ?? 1);
  const status = skipInteger(skipInteger(5));
  packet[status] = (packet[status]! & ~1) | 2;
  return packet;
}

export class MysqlProtocol implements Protocol {
  isWaiting = true;
  readonly #events: ProtocolEvents;
  readonly #session = new MysqlSession();
  #phase: "greeting" | "authentication" | "commands" | "upload" = "greeting";
  #isFirstOfReply = false;
  #input: Buffer = Buffer.alloc(0);
  #output: Buffer = Buffer.alloc(0);

  constructor(events: ProtocolEvents) {
    this.#events = events;
  }

  get session(): number {
    return this.#session.id;
  }

  get inTransaction(): boolean {
    return this.#session.hasOpenTransaction;
  }

  split(chunk: Buffer): Buffer[] {
    const { packets, rest } = splitPackets(Buffer.concat([this.#input, chunk]));
    this.#input = rest;
    return packets;
  }

  decode(message: Buffer): Command | undefined {
    const decoded = this.#session.decode(message);
    if (decoded === undefined || !("statements" in decoded)) return undefined;
    const isControl = decoded.statements.some(({ verb }) => /^(begin|start|commit|rollback|set|load)$/.test(verb));
    if (!decoded.isWrite || isControl || this.#session.inTransaction) return { decoded };
    return { decoded, sendUncommitted: (roundTrip, hold) => this.#sendUncommitted(message, roundTrip, hold) };
  }

  onSend(message: Buffer): void {
    const [isChangeUser, isEmpty] = [message[3] === 0 && message[4] === 17, message.length === 4];
    if (this.#phase !== "upload") this.#session.readRequest(message);
    else if (isEmpty) this.#phase = "commands";
    if (this.#phase === "commands" && isChangeUser) this.#phase = "authentication";
    this.isWaiting = this.#session.isWaiting && this.#phase !== "upload";
    this.#isFirstOfReply = true;
  }

  onReceive(chunk: Buffer): Buffer {
    const { packets, rest } = splitPackets(Buffer.concat([this.#output, chunk]));
    this.#output = rest;
    for (const packet of packets) this.#read(packet);
    return Buffer.concat(packets);
  }

  #read(packet: Buffer): void {
    if (this.#phase === "greeting") {
      declineMysqlOptions(packet);
      this.#phase = "authentication";
    }
    const outcome = this.#session.readReply(packet);
    if (outcome !== undefined) this.#phase = "commands";
    else if (this.#isFirstOfReply && packet[4] === markers.localFile) this.#phase = "upload";
    if (outcome?.sqlState !== undefined) this.#events.onError(outcome.sqlState);
    if (timeouts.has(outcome?.errorCode ?? 0)) this.#events.onTimeout();
    const keepsTalking =
      this.#phase === "commands" || (packet[4] === markers.moreData && packet[5] === fastAuthentication);
    this.isWaiting = this.#session.isWaiting && keepsTalking;
    this.#isFirstOfReply = false;
  }

  /** BEGIN would release the session's table locks, so this turns off autocommit instead. Turning it on commits. */
  async #sendUncommitted(message: Buffer, roundTrip: RoundTrip, hold: () => Promise<void>): Promise<Buffer> {
    await roundTrip(this.#session.buildQuery("set autocommit = 0"));
    const reply = await roundTrip(message);
    await hold();
    const end = await roundTrip(this.#session.buildQuery("set autocommit = 1"));
    return end[4] === markers.error ? end : markAsCommitted(reply);
  }
}
