// A DNS server that gives each name its own loopback address, so that a connection shows which name it was for.
import { createSocket } from "node:dgram";
import { once } from "node:events";

const headerLength = 12;
const maxNames = 65_000;
/** A pointer to the question's name, type A, class IN, a TTL of 60 s, and the address's length. */
const recordStart = Buffer.from("c00c000100010000003c0004", "hex");

function buildReply(query: Buffer, findAddress: (name: string) => string): Buffer | undefined {
  const labels: string[] = [];
  let offset = headerLength;
  for (; query[offset]; offset += query[offset]! + 1)
    labels.push(query.toString("latin1", offset + 1, offset + 1 + query[offset]!));
  if (offset + 5 > query.length) return undefined;
  const wantsAddress = query.readUInt16BE(offset + 1) === 1;
  const header = Buffer.of(query[0]!, query[1]!, 0x85, 0x80, 0, 1, 0, Number(wantsAddress), 0, 0, 0, 0);
  const parts = [header, query.subarray(headerLength, offset + 5)];
  if (wantsAddress)
    parts.push(recordStart, Buffer.from(findAddress(labels.join(".").toLowerCase()).split(".").map(Number)));
  return Buffer.concat(parts);
}

/** Returns each name's address. The map grows with the lookups. */
export async function startNameServer(ownPort = 53): Promise<ReadonlyMap<string, string>> {
  const addresses = new Map<string, string>();
  const findAddress = (name: string): string => {
    const number = addresses.size + 1;
    const address = addresses.get(name) ?? `127.53.${number >> 8}.${number & 255}`;
    if (number < maxNames) addresses.set(name, address);
    return address;
  };
  const socket = createSocket("udp4", (query, { port, address }) => {
    const reply = buildReply(query, findAddress);
    if (reply !== undefined) socket.send(reply, port, address);
  });
  await once(socket.bind(ownPort, "127.0.0.1"), "listening");
  socket.unref();
  return addresses;
}
