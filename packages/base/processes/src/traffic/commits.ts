import { decodeMysql } from "./decode.ts";
import { readQuery, splitPackets } from "./mysql-wire.ts";
import { buildFrame } from "./postgres-wire.ts";

/** PostgreSQL's `CommandComplete`. The reply is matched because a prepared COMMIT has no text in the request. */
const postgresReply = buildFrame("C", "COMMIT\0");
/** Leaves room for a tracer's comment, without decoding every large write. */
const maxQuerySize = 1024;

/** Spots the replies to COMMIT on one unencrypted PostgreSQL or MySQL connection. */
export class CommitDetector {
  #isCommitting = false;
  /** The end of the previous reply, in case a message is split between chunks. */
  #tail: Buffer = Buffer.alloc(0);

  recordRequest(chunk: Buffer): void {
    const [packet] = chunk.length <= maxQuerySize ? splitPackets(chunk).packets : [];
    const sql = packet && readQuery(packet);
    this.#isCommitting = sql !== undefined && decodeMysql(sql).statements[0]!.verb === "commit";
  }

  /** Returns whether the chunk tells the client that its transaction committed. */
  recordReply(chunk: Buffer): boolean {
    const recent = Buffer.concat([this.#tail, chunk]);
    // A MySQL reply's fifth byte is 0 for success.
    const isCommit = (this.#isCommitting && chunk[4] === 0) || recent.includes(postgresReply);
    this.#isCommitting = false;
    this.#tail = Buffer.from(recent.subarray(1 - postgresReply.length));
    return isCommit;
  }
}
