import type { ProxyConnection } from "@fieldbook/processes";
import { startEtcd } from "../drivers/etcd.ts";
import type { EtcdMember } from "../drivers/etcd.ts";
import { pausedLockHolder } from "../faults/paused-lock-holder.ts";
import { staleRead } from "../faults/stale-read.ts";
import type { Product } from "../product.ts";
import { Rejected } from "../recorder.ts";
import type { Sandbox } from "../sandbox.ts";

const key = btoa("numbers");
const lock = btoa("lock");
const put = (values: readonly number[]) => ({ key, value: btoa(JSON.stringify(values)) });

async function read(member: EtcdMember, serializable = false): Promise<number[]> {
  const { kvs } = await member.request("kv/range", { key, serializable });
  return kvs === undefined ? [] : (JSON.parse(atob(kvs[0]!.value)) as number[]);
}

async function startForLag(sandbox: Sandbox, setting: string) {
  // All members dial the same proxy to reach a peer, so only a request's headers show who sent it.
  const senders = new Map<ProxyConnection, string>();
  const held = new Set<ProxyConnection>();
  let partitioned: EtcdMember | undefined;
  const members = await startEtcd(sandbox, 3, (target) => (connection, _direction, chunk) => {
    const sender = /^X-Peerurls: (\S+)/im.exec(chunk.toString("latin1"))?.[1];
    if (sender !== undefined) senders.set(connection, sender);
    if (partitioned === undefined) return;
    if (members[target] !== partitioned && senders.get(connection) !== partitioned.peerUrl) return;
    connection.hold();
    held.add(connection);
  });
  const { leader: leaderId } = await members[0]!.request("maintenance/status");
  const ids = await Promise.all(
    members.map(async (member) => (await member.request("maintenance/status")).header.member_id),
  );
  const leader = members[ids.indexOf(leaderId!)]!;
  const follower = members.find((member) => member !== leader)!;
  return {
    add: async (value: number) => leader.request("kv/put", put([...(await read(leader)), value])),
    read: () => read(follower, setting === "serializable"),
    readLocal: () => read(follower, true),
    interrupt: () => (partitioned = follower),
    resume() {
      partitioned = undefined;
      for (const connection of held) connection.release();
    },
  };
}

async function startForLock(sandbox: Sandbox, setting: string) {
  const member = (await startEtcd(sandbox, 1))[0]!;
  return {
    async tryLock(leaseSeconds: number) {
      const lease = (await member.request("lease/grant", { TTL: leaseSeconds })).ID!;
      const compare = [{ key: lock, target: "CREATE", createRevision: 0 }];
      const success = [{ requestPut: { key: lock, value: btoa(lease), lease } }];
      return (await member.request("kv/txn", { compare, success })).succeeded === true ? lease : undefined;
    },
    read: () => read(member),
    async write(values: readonly number[], token: string) {
      const compare = setting === "lock only" ? [] : [{ key: lock, target: "VALUE", value: btoa(token) }];
      const { succeeded } = await member.request("kv/txn", { compare, success: [{ requestPut: put(values) }] });
      if (succeeded !== true) throw new Rejected("the lock has expired");
    },
  };
}

export const etcd: Product = {
  id: "etcd",
  title: "etcd",
  server: {
    programs: ["etcd"],
    version: /^etcd Version: (\S+)/,
    install: "etcd-server from Debian, or etcd from conda-forge",
  },
  faults: [
    staleRead(startForLag, { serializable: "weak", linearizable: "strong" }),
    pausedLockHolder(startForLock, { "lock only": "weak", "write checks the lock": "strong" }),
  ],
};
