import { once } from "node:events";
import { connect, createServer } from "node:net";
import type { AddressInfo, Socket } from "node:net";

/** Returns a port that forwards one connection. A WebSocket hides its socket, so this provides one that can be reset. */
export async function openTunnel(port: number, onSocket: (socket: Socket) => void): Promise<number> {
  const server = createServer({ noDelay: true }, (client) => {
    server.close();
    const service = connect({ port, host: "127.0.0.1", noDelay: true });
    // An error is always followed by "close".
    client.on("error", () => {}).on("close", () => service.end());
    service.on("error", () => {}).on("close", () => client.end());
    client.pipe(service).pipe(client);
    onSocket(service);
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return (server.address() as AddressInfo).port;
}
