import { once } from "node:events";
import { createServer } from "node:net";
import type { AddressInfo } from "node:net";

/** Ports returned recently. The kernel may offer one again before its program has started listening. */
const recent = new Set<number>();
const maxRecent = 500;

/** Returns an unused port on 127.0.0.1. */
export async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  if (recent.has(port)) return freePort();
  recent.add(port);
  if (recent.size > maxRecent) recent.delete(recent.values().next().value!);
  return port;
}
