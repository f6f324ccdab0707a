// The packets of MySQL and MariaDB. Each is a three-byte length, a sequence number, and a payload.

export const commands = {
  quit: 1,
  query: 3,
  fieldList: 4,
  statistics: 9,
  changeUser: 17,
  prepare: 22,
  execute: 23,
  longData: 24,
  close: 25,
  fetch: 28,
  bulkExecute: 250,
} as const;
export const capabilities = {
  compress: 1 << 5,
  tls: 1 << 11,
  deprecateEof: 1 << 24,
  optionalMetadata: 1 << 25,
  zstd: 1 << 26,
  queryAttributes: 1 << 27,
} as const;
/** A payload of this length continues in the next packet. */
export const maxPayload = 0xff_ff_ff;

/** Splits a stream into whole packets. A packet stays together with its continuations. */
export function splitPackets(bytes: Buffer): { packets: Buffer[]; rest: Buffer } {
  const packets: Buffer[] = [];
  let start = 0;
  for (let end = 0; end + 4 <= bytes.length;) {
    const length = bytes.readUIntLE(end, 3);
    end += 4 + length;
    if (end > bytes.length || length === maxPayload) continue;
    packets.push(bytes.subarray(start, end));
    start = end;
  }
  return { packets, rest: bytes.subarray(start) };
}

export function buildPacket(payload: Buffer, sequence = 0): Buffer {
  const packet = Buffer.concat([Buffer.from([0, 0, 0, sequence]), payload]);
  packet.writeUIntLE(payload.length, 0, 3);
  return packet;
}

/** Returns a query's text, if the packet is one. Newer clients put an empty list of attributes before it. */
export const readQuery = (packet: Buffer): string | undefined =>
  packet[3] === 0 && packet[4] === commands.query ? packet.toString("utf8", packet[5] === 0 ? 7 : 5) : undefined;

/** Finds a greeting's fields, which follow the server's version. A server that rejects the connection sends none. */
function locateFields(greeting: Buffer) {
  const id = greeting.indexOf(0, 5) + 1;
  if (greeting[4] !== 10 || id === 0 || greeting.length < id + 31) return undefined;
  return { id, lowFlags: id + 13, highFlags: id + 18, mariadbFlags: id + 27 };
}

export function readGreeting(greeting: Buffer): { id: number; flags: number } | undefined {
  const at = locateFields(greeting);
  if (at === undefined) return undefined;
  const flags = greeting.readUInt16LE(at.lowFlags) | (greeting.readUInt16LE(at.highFlags) << 16);
  return { id: greeting.readUInt32LE(at.id), flags };
}

/** Edits a server's greeting in place, so that it doesn't offer the options that would make the session unreadable. */
export function declineMysqlOptions(greeting: Buffer): Buffer {
  const at = locateFields(greeting);
  if (at === undefined) return greeting;
  const { compress, tls, optionalMetadata, zstd, queryAttributes } = capabilities;
  const flags = readGreeting(greeting)!.flags & ~(compress | tls | optionalMetadata | zstd | queryAttributes);
  greeting.writeUInt16LE(flags & 0xff_ff, at.lowFlags);
  greeting.writeUInt16LE(flags >>> 16, at.highFlags);
  greeting.writeUInt32LE(0, at.mariadbFlags);
  return greeting;
}
