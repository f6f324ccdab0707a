import { readdirSync, readFileSync, readlinkSync } from "node:fs";
import { BlockList, isIP } from "node:net";
import { readProc } from "./process-tree.ts";

export interface TcpSocket {
  readonly pid: number;
  readonly state: "listening" | "connecting" | "established" | "closing";
  readonly local: Address;
  readonly remote: Address;
}

interface Address {
  /** An IP address. IPv4-mapped IPv6 addresses are reported as IPv4. */
  readonly host: string;
  readonly port: number;
}

const loopback = new BlockList();
loopback.addSubnet("127.0.0.0", 8);
loopback.addAddress("::1", "ipv6");

/** Checks for "localhost" or a loopback IP address. It doesn't resolve names. */
export function isLoopback(host: string): boolean {
  const bare = host.replace(/^\[(.*)\]$/, "$1");
  const version = isIP(bare);
  return version === 0 ? bare.toLowerCase() === "localhost" : loopback.check(bare, version === 4 ? "ipv4" : "ipv6");
}

/** Parses "0100007F:1F90". The kernel prints the address as little-endian 32-bit words. */
function parseAddress(text: string): Address {
  const [hex = "", portHex = ""] = text.split(":");
  const port = Number.parseInt(portHex, 16);
  const bytes = Buffer.from(hex, "hex").swap32();
  const digits = bytes.toString("hex");
  if (bytes.length === 4 || digits.startsWith("00000000000000000000ffff"))
    return { host: bytes.subarray(-4).join("."), port };
  return { host: new URL(`http://[${digits.match(/.{4}/g)!.join(":")}]`).hostname.slice(1, -1), port };
}

const states: Readonly<Record<string, TcpSocket["state"]>> = {
  "01": "established",
  "02": "connecting",
  "0A": "listening",
};

/** Parses /proc/net/tcp or tcp6, keeping the sockets whose inodes are in `owners`. */
export function parseSocketTable(table: string, owners: ReadonlyMap<string, number>): TcpSocket[] {
  return table.split("\n").flatMap((line) => {
    const [, local = "", remote = "", state = "", ...rest] = line.trim().split(/\s+/);
    const pid = owners.get(rest[5] ?? "");
    if (pid === undefined) return [];
    return [{ pid, state: states[state] ?? "closing", local: parseAddress(local), remote: parseAddress(remote) }];
  });
}

/** Lists the TCP sockets of these processes. Returns `undefined` if the platform doesn't expose them; Linux does. */
export function listSockets(pids: readonly number[]): TcpSocket[] | undefined {
  const [v4, v6 = ""] = ["tcp", "tcp6"].map((name) => readProc(() => readFileSync(`/proc/net/${name}`, "latin1")));
  if (v4 === undefined) return undefined;
  const owners = new Map<string, number>();
  for (const pid of pids) {
    for (const fd of readProc(() => readdirSync(`/proc/${pid}/fd`)) ?? []) {
      const inode = /^socket:\[(\d+)\]$/.exec(readProc(() => readlinkSync(`/proc/${pid}/fd/${fd}`)) ?? "")?.[1];
      if (inode !== undefined) owners.set(inode, pid);
    }
  }
  return parseSocketTable(`${v4}\n${v6}`, owners);
}
