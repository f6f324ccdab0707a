import { Supervisor } from "@fieldbook/processes";
import { freePort } from "@fieldbook/test-servers";
import { createSocket } from "node:dgram";
import { Resolver } from "node:dns/promises";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

/** A record whose value is another name. */
interface NameRecord {
  readonly type: "NS" | "CNAME";
  readonly target: string;
}

/** A list of addresses, another name, or a failure mode. */
export type Response = readonly string[] | NameRecord | "silence" | "SERVFAIL" | "NXDOMAIN" | "dangling CNAME";

export interface Server {
  readonly port: number;
  stop(): Promise<void>;
}

const u16 = (value: number): Buffer => Buffer.from([value >> 8, value & 255]);
const u32 = (value: number): Buffer => Buffer.concat([u16(value >>> 16), u16(value & 65_535)]);
const root = Buffer.from([0]);
const queriedName = u16(0xc0_0c);
const record = (name: Buffer, type: number, ttl: number, data: Buffer): Buffer =>
  Buffer.concat([name, u16(type), u16(1), u32(ttl), u16(data.length), data]);
const zone = Buffer.from("\u0007example\u0000");
const soa = record(zone, 6, 900, Buffer.concat([root, root, ...[1, 900, 900, 900, 900].map(u32)]));

const encodeName = (name: string): Buffer =>
  Buffer.concat([...name.split(".").flatMap((label) => [Buffer.from([label.length]), Buffer.from(label)]), root]);

function readQueriedName(query: Buffer): string {
  const labels: string[] = [];
  for (let at = 12; query[at] !== 0; at += query[at]! + 1)
    labels.push(query.toString("ascii", at + 1, at + 1 + query[at]!));
  return labels.join(".");
}

function buildAnswers(response: Response): readonly Buffer[] {
  if (response === "dangling CNAME") return [record(queriedName, 5, 1, Buffer.from("\u0004gone\u0000"))];
  if (typeof response === "string") return [];
  if ("target" in response)
    return [record(queriedName, response.type === "NS" ? 2 : 5, 1, encodeName(response.target))];
  return response.map((address) => record(queriedName, 1, 1, Buffer.from(address.split(".").map(Number))));
}

/** Starts a mock authoritative server on loopback. Its records have a TTL of 1 s and a negative TTL of 900 s. */
export async function startAuthority(respond: (name: string) => Response): Promise<Server> {
  const socket = createSocket("udp4").on("message", (query, sender) => {
    const response = respond(readQueriedName(query));
    if (response === "silence") return;
    const answers = buildAnswers(response);
    const authority = answers.length === 0 && response !== "SERVFAIL" ? [soa] : [];
    const code = response === "SERVFAIL" ? 2 : response === "NXDOMAIN" ? 3 : 0;
    const header = [0x84_00 + code, 1, answers.length, authority.length, 0].map(u16);
    const question = query.subarray(12, query.indexOf(0, 12) + 5);
    const reply = Buffer.concat([query.subarray(0, 2), ...header, question, ...answers, ...authority]);
    socket.send(reply, sender.port, sender.address);
  });
  await once(socket.bind(0, "127.0.0.1"), "listening");
  return { port: socket.address().port, stop: async () => void (await once(socket.close(), "close")) };
}

/** Returns a client that only queries the given loopback server. */
export function createResolver({ port }: Server, timeout = 5_000): Resolver {
  const resolver = new Resolver({ timeout, tries: 2 });
  resolver.setServers([`127.0.0.1:${port}`]);
  return resolver;
}

/** @throws Error if the condition isn't met within a minute */
export async function waitUntil(condition: () => boolean | Promise<boolean>): Promise<void> {
  const deadline = Date.now() + 60_000;
  while (!(await condition())) {
    if (Date.now() > deadline) throw new Error(`Timed out waiting for ${String(condition)}`);
    await sleep(50);
  }
}

/**
 * Starts Unbound. The first stub zone replaces its root hints, so `authority` is the only server it knows. The second
 * keeps it from querying for the root's NS records, which the mock doesn't have.
 */
export async function startUnbound(dir: string, authority: Server, snippet: string): Promise<Server> {
  const port = await freePort();
  const path = join(dir, `unbound-${port}.conf`);
  writeFileSync(
    path,
    `server:
  interface: 127.0.0.1@${port}
  outgoing-interface: 127.0.0.1
  do-ip6: no
  do-not-query-localhost: no
  qname-minimisation: no
  module-config: iterator
  username: ""
  chroot: ""
  pidfile: ""
  directory: "${dir}"
  use-syslog: no
  local-data: "ready.example. A 127.0.0.1"
stub-zone:
  name: "."
  stub-addr: 127.0.0.1@${authority.port}
stub-zone:
  name: "example."
  stub-addr: 127.0.0.1@${authority.port}
${snippet}`,
  );
  const supervisor = new Supervisor("unbound");
  const unbound = supervisor.start("unbound", ["-d", "-c", path]);
  const server = { port, stop: () => supervisor.close() };
  try {
    await unbound.waitUntil("Unbound responds", () => createResolver(server).resolve4("ready.example"));
  } catch (error) {
    await server.stop();
    throw error;
  }
  return server;
}
