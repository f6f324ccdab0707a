import { assertNotReplicated, Clients } from "./clients.ts";
import type { Fault, FaultSettings, ReplicatedSet, Start } from "./fault.ts";

export interface LaggingServers extends ReplicatedSet {
  /** Undoes `interrupt`. */
  resume(): unknown;
}

/** Makes a replica lag and reads from it. The read should include every write that was acknowledged before it began. */
export const staleRead = (start: Start<LaggingServers>, settings: FaultSettings): Fault => ({
  name: "stale read",
  settings,
  async run(sandbox, setting) {
    const servers = await start(sandbox, setting);
    const clients = new Clients(sandbox);
    const isStrong = settings[setting] === "strong";
    const read = () => clients.read("Reader", "the replica", () => servers.read());
    await clients.expectOk(clients.add("Writer", 1, () => servers.add(1)));
    await clients.replicate(servers, 1);
    await servers.interrupt();
    clients.log("The replica stops applying writes.");
    const write = clients.add("Writer", 2, () => servers.add(2));
    // A weak setting gets as long as it needs, so that a slow machine can't hide the anomaly.
    if (!isStrong || servers.isWaiting === undefined) await clients.expectOk(write);
    const writeBlocked = await clients.returnsOrBlocks(write, servers.isWaiting);
    const laggingRead = read();
    if (!isStrong || writeBlocked !== undefined) await laggingRead.outcome;
    const readBlocked = await clients.returnsOrBlocks(laggingRead);
    await assertNotReplicated(servers, 2);
    clients.log("The replica catches up.");
    await servers.resume();
    await clients.expectOk(write);
    await laggingRead.outcome;
    await clients.replicate(servers, 2);
    await clients.expectOk(read());
    if (writeBlocked !== undefined) return clients.check("set", `the write ${writeBlocked}`);
    return clients.check("set", `the read ${readBlocked ?? "failed"}`);
  },
});
