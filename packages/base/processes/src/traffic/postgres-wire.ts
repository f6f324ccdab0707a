/** Splits PostgreSQL's wire format into whole messages. Each is a type byte, a length, and a body. */
export function splitFrames(bytes: Buffer): { frames: Buffer[]; rest: Buffer } {
  const frames: Buffer[] = [];
  let rest = bytes;
  while (rest.length >= 5 && rest.length > rest.readUInt32BE(1)) {
    const length = 1 + Math.max(4, rest.readUInt32BE(1));
    frames.push(rest.subarray(0, length));
    rest = rest.subarray(length);
  }
  return { frames, rest };
}

export const frameType = (frame: Buffer): string => frame.toString("latin1", 0, 1);

/** A startup message has an empty `type`. */
export function buildFrame(type: string, body: string): Buffer {
  const frame = Buffer.from(`${type}\0\0\0\0${body}`, "latin1");
  frame.writeUInt32BE(4 + body.length, type.length);
  return frame;
}

/** Hides process and transaction IDs, which differ between runs. `alias` returns a stable ID for a backend. */
export function maskFrame(frame: Buffer, alias: (pid: number) => number): Buffer {
  const type = frameType(frame);
  if (type === "K" || type === "A") frame.writeInt32BE(alias(frame.readInt32BE(5)), 5);
  if (type === "K") frame.fill(1, 9);
  if (type !== "E" || !frame.includes("\0C40P01\0")) return frame;
  return buildFrame(type, frame.toString("latin1", 5).replace(/\0DProcess[^\0]*/, ""));
}

/** Whether the server responds to this client message with ReadyForQuery: a query, a Sync, or a function call. */
export const endsRequest = (frame: Buffer): boolean => "QSF".includes(frameType(frame));
