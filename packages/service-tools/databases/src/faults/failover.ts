import { assertNotReplicated, Clients } from "./clients.ts";
import type { Fault, FaultSettings, ReplicatedSet, Start } from "./fault.ts";

export interface FailoverServers extends ReplicatedSet {
  /** Kills the primary, discards the data in flight, and promotes the replica. */
  promote(): Promise<unknown>;
  addAfterPromotion(value: number): Promise<unknown>;
}

/** Partitions the primary, writes to it, and fails over. The new primary should have every acknowledged write. */
export const failover = (start: Start<FailoverServers>, settings: FaultSettings): Fault => ({
  name: "lost write after failover",
  settings,
  async run(sandbox, setting) {
    const servers = await start(sandbox, setting);
    const clients = new Clients(sandbox);
    await clients.expectOk(clients.add("Client", 1, () => servers.add(1)));
    await clients.replicate(servers, 1);
    await servers.interrupt();
    clients.log("The primary is partitioned from its replica.");
    const write = clients.add("Client", 2, () => servers.add(2));
    // A weak setting gets as long as it needs, so that a slow machine can't hide the anomaly.
    if (settings[setting] === "weak") await write.outcome;
    const blocked = await clients.returnsOrBlocks(write, servers.isWaiting);
    await assertNotReplicated(servers, 2);
    clients.log("The primary crashes, and the replica is promoted.");
    await servers.promote();
    await write.outcome;
    await clients.expectOk(clients.add("Client", 3, () => servers.addAfterPromotion(3)));
    await clients.expectOk(clients.read("Client", "the new primary", () => servers.read()));
    return clients.check("g-set", `the write ${blocked ?? "failed"}`);
  },
});
