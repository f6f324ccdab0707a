import { once } from "node:events";
import { connect, createServer } from "node:net";
import type { AddressInfo, Server } from "node:net";
import { buffer } from "node:stream/consumers";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { TcpProxy, waitFor } from "./index.ts";
import type { ProxyOptions } from "./index.ts";

let echo: Server;
let proxy: TcpProxy;

beforeEach(async () => {
  echo = createServer((socket) => socket.on("error", () => socket.destroy()).pipe(socket));
  await once(echo.listen(0, "127.0.0.1"), "listening");
});

afterEach(async () => {
  await proxy.close();
  await once(echo.close(), "close");
});

async function startProxy(options: Partial<ProxyOptions> = {}): Promise<void> {
  proxy = await TcpProxy.start({ target: { port: (echo.address() as AddressInfo).port }, ...options });
}

const send = (data: string | Buffer): Promise<Buffer> => buffer(connect(proxy.port, "127.0.0.1").end(data));

describe("TcpProxy", () => {
  it.each([1, 2, 3])("keeps every byte in order across delays and partitions (seed %i)", async (seed) => {
    let state = seed;
    const random = (): number => (state = (state * 48_271) % 2_147_483_647);
    await startProxy({
      onData: (connection) => {
        if (random() % 3 === 0) return new Promise((resolve) => setTimeout(resolve, random() % 3));
        connection.hold();
        return setTimeout(() => connection.release(), random() % 3);
      },
    });
    const data = Buffer.from(Array.from({ length: 1_000_000 }, () => random() % 256));
    expect((await send(data)).equals(data)).toBe(true);
    await waitFor("the connection is gone", () => proxy.connections.length === 0);
  });

  it("forwards nothing on a held connection while a released one works", async () => {
    const chunks: string[] = [];
    await startProxy({ onData: (_, direction, chunk) => chunks.push(`${direction} ${String(chunk)}`) });
    proxy.hold();
    const first = send("a");
    await waitFor("the request arrives", () => chunks.length === 1);
    const second = send("b");
    await waitFor("the request arrives", () => chunks.length === 2);
    proxy.connections[1]!.release();
    expect(String(await second)).toBe("b");
    expect(chunks).toEqual(["request a", "request b", "response b"]);
    proxy.release();
    expect(String(await first)).toBe("a");
  });

  it("can lose a response after the target has processed the request", async () => {
    await startProxy({ onData: (connection, direction) => direction === "response" && connection.reset() });
    const client = connect(proxy.port, "127.0.0.1");
    client.write("a");
    await expect(buffer(client)).rejects.toThrow("ECONNRESET");
  });

  it("refuses connections while closed, then listens on the same port", async () => {
    await startProxy();
    await proxy.close();
    await expect(send("a")).rejects.toThrow("ECONNREFUSED");
    await proxy.listen();
    expect(String(await send("a"))).toBe("a");
  });
});
