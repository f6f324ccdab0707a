import { once } from "node:events";
import { connect } from "node:net";
import { createInterface } from "node:readline";
import { freePort } from "@fieldbook/processes";
import { pausedLockHolder } from "../faults/paused-lock-holder.ts";
import type { Product } from "../product.ts";
import { Rejected } from "../recorder.ts";
import type { Sandbox } from "../sandbox.ts";

/** Speaks the text protocol, one command at a time. Values must fit on one line. */
async function connectText(sandbox: Sandbox, port: number) {
  const socket = connect(port, "127.0.0.1").setNoDelay();
  sandbox.defer(() => socket.destroy());
  await once(socket, "connect");
  const lines = createInterface({ input: socket })[Symbol.asyncIterator]();
  async function readLine(expected: RegExp): Promise<string> {
    const line = await sandbox.withTimeout("Memcached to respond", lines.next());
    if (line.done === true) throw new Error("connection closed");
    if (!expected.test(line.value)) throw new Error(`Unexpected response from Memcached: ${line.value}`);
    return line.value;
  }
  function store(command: string, key: string, value: string, { ttl = 0, version = "" } = {}): Promise<string> {
    socket.write(`${command} ${key} 0 ${ttl} ${value.length} ${version}\r\n${value}\r\n`);
    return readLine(/^(STORED|NOT_STORED|EXISTS)$/);
  }
  async function get(key: string) {
    socket.write(`gets ${key}\r\n`);
    const version = (await readLine(/^VALUE /)).split(" ")[4]!;
    const value = await readLine(/./);
    await readLine(/^END$/);
    return { value, version };
  }
  // With an auth file, a connection's first `set` carries the credentials.
  await store("set", "auth", `fieldbook ${sandbox.password}`);
  return { store, get };
}

async function startForLock(sandbox: Sandbox, setting: string) {
  const port = await freePort();
  const authFile = sandbox.writeFile("auth", `fieldbook:${sandbox.password}\n`);
  const server = sandbox.start("memcached", ["-l", "127.0.0.1", "-p", String(port), "-U", "0", "-Y", authFile]);
  const { store, get } = await sandbox.whenReady(server, () => connectText(sandbox, port));
  await store("set", "list", "[]");
  return {
    // Memcached can't check one key while writing another, so the token is the list's CAS value.
    tryLock: async (ttl: number) =>
      (await store("add", "lock", "held", { ttl })) === "STORED" ? (await get("list")).version : undefined,
    read: async () => JSON.parse((await get("list")).value) as number[],
    async write(values: readonly number[], version: string) {
      const list = JSON.stringify(values);
      const response = await (setting === "lock only"
        ? store("set", "list", list)
        : store("cas", "list", list, { version }));
      if (response !== "STORED") throw new Rejected(response);
    },
  };
}

export const memcached: Product = {
  id: "memcached",
  title: "Memcached",
  server: {
    programs: ["memcached"],
    version: /^memcached (\S+)/,
    install: "memcached from Debian",
    unprivileged: true,
  },
  faults: [pausedLockHolder(startForLock, { "lock only": "weak", "compare-and-swap": "strong" })],
};
