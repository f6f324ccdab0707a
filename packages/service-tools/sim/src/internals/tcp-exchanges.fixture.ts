// Runs socket exchanges over real loopback TCP and in the simulator, and prints the events of both as JSON.
import { once } from "node:events";
import net from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { simulate } from "../index.ts";

type Action = (socket: net.Socket) => unknown;

const actions: Record<string, Action> = {
  waits: () => {},
  writes: (socket) => socket.write("hello"),
  "writes corked": (socket) => [socket.cork(), socket.write("é"), socket.write("6869", "hex"), socket.uncork()],
  ends: (socket) => socket.end(),
  "ends with data": (socket) => socket.end("bye"),
  destroys: (socket) => socket.destroy(),
  resets: (socket) => socket.destroyed || socket.resetAndDestroy(),
  // Only once, because later timeouts would race with the next packet.
  "times out": (socket) => socket.setTimeout(1, () => socket.setTimeout(0)),
};

const exchanges = [false, true].flatMap((allowHalfOpen) =>
  Object.entries(actions).flatMap(([first, client]) =>
    Object.entries(actions).map(([second, server]) => {
      const name = `the client ${first}, the server ${second}${allowHalfOpen ? ", half-open" : ""}`;
      return { name, client, server, allowHalfOpen };
    }),
  ),
);

function record(socket: net.Socket): string[] {
  const events: string[] = [];
  for (const event of ["data", "end", "finish", "timeout", "close", "error"]) {
    socket.on(event, (value: unknown) => events.push(`${event} ${String(value)}`));
  }
  return events;
}

/** Loopback delivers at once, so each wait only has to let the event loop poll, however busy the machine is. */
async function settle(): Promise<void> {
  for (let turn = 0; turn < 10; turn++) await sleep(20);
}

async function runExchange(exchange: (typeof exchanges)[number]): Promise<[string, unknown]> {
  const { name, allowHalfOpen } = exchange;
  const listener = net.createServer({ allowHalfOpen }).listen(0, "127.0.0.1");
  await once(listener, "listening");
  const client = net.connect({ port: (listener.address() as net.AddressInfo).port, host: "127.0.0.1", allowHalfOpen });
  const [[server]] = await Promise.all([
    once(listener, "connection") as Promise<[net.Socket]>,
    once(client, "connect"),
  ]);
  const events = { client: record(client), server: record(server) };
  // The last two writes show the state that each side was left in.
  for (const step of [
    () => exchange.client(client),
    () => exchange.server(server),
    () => client.write("?"),
    () => server.write("!"),
  ]) {
    step();
    await settle();
  }
  const states = [client, server].map(({ readyState, bytesRead }) => ({ readyState, bytesRead }));
  const result = structuredClone({ ...events, states });
  client.destroy();
  server.destroy();
  listener.close();
  return [name, result];
}

const runAll = async (): Promise<object> => Object.fromEntries(await Promise.all(exchanges.map(runExchange)));

const real = await runAll();
let simulated: object | undefined;
await simulate(async () => (simulated = await runAll()), { replay: "0", quiet: true });
console.log(JSON.stringify({ version: process.versions.node, real, simulated }));
