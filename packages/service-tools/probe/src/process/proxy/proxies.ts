import { once } from "node:events";
import { createServer } from "node:net";
import type { AddressInfo, Server, Socket } from "node:net";
import type { ProxyPorts, Sandbox, StoreKind } from "../sandbox.ts";
import { createHttpProxy } from "./http.ts";
import { acceptMail } from "./mail.ts";
import { Relay } from "./relay.ts";
import type { Stubs } from "./stubs.ts";
import type { Wire } from "./wire.ts";

export interface Proxies {
  readonly ports: ProxyPorts;
  close(): void;
}

/** Opens one process's proxy ports. */
export async function openProxies(
  wire: Wire,
  stubs: Stubs,
  sender: string,
  sandbox: Pick<Sandbox, "stores" | "issueCertificate">,
): Promise<Proxies> {
  const servers: Server[] = [];
  const listen = async (accept: (socket: Socket) => void): Promise<number> => {
    // Broken connections are routine here, and an error is always followed by "close".
    const server = createServer({ noDelay: true }, (socket) => accept(socket.on("error", () => {})));
    servers.push(server);
    await once(server.listen(0, "127.0.0.1"), "listening");
    return (server.address() as AddressInfo).port;
  };
  const stores: Partial<Record<StoreKind, number>> = {};
  for (const store of sandbox.stores)
    stores[store.kind] = await listen((socket) => new Relay(wire, sender, socket, store).start());
  const http = await listen(createHttpProxy(wire, stubs, sender, sandbox));
  const smtp = await listen((socket) => acceptMail(wire, sender, socket, (mail) => stubs.services.recordMail(mail)));
  return { ports: { ...stores, http, smtp }, close: () => servers.forEach((server) => server.close()) };
}
