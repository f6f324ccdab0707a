import { freePort } from "@fieldbook/processes";
import type { ProxyOptions } from "@fieldbook/processes";
import type { Sandbox } from "../sandbox.ts";

/** The fields of etcd's responses that the tests read. Keys and values are Base64. */
interface Response {
  readonly header: { readonly member_id: string };
  readonly leader?: string;
  readonly token?: string;
  readonly ID?: string;
  readonly succeeded?: boolean;
  readonly kvs?: readonly { readonly value: string }[];
}

export interface EtcdMember {
  /** The URL that other members connect to. The member also sends it in its own requests to them. */
  readonly peerUrl: string;
  /** Calls the JSON API. Unlike a client library, this never retries or switches to another member. */
  request(path: string, body?: object): Promise<Response>;
}

const toLocalUrl = (port: number): string => `http://127.0.0.1:${port}`;

/**
 * Starts a cluster with authentication, and a proxy in front of each member's peer port.
 *
 * @param onData Creates the proxy's hook for a member, by index.
 */
export async function startEtcd(
  sandbox: Sandbox,
  size: number,
  onData?: (index: number) => ProxyOptions["onData"],
): Promise<readonly EtcdMember[]> {
  const addresses = [];
  for (let index = 0; index < size; index += 1) {
    const client = await freePort();
    const peer = await freePort();
    addresses.push({ client, peer, peerUrl: toLocalUrl((await sandbox.proxy(peer, onData?.(index))).port) });
  }
  const cluster = addresses.map(({ peerUrl }, index) => `m${index}=${peerUrl}`).join();
  let token = "";
  const members = addresses.map(({ client, peer, peerUrl }, index) => ({
    peerUrl,
    server: sandbox.start("etcd", [
      `--name=m${index}`,
      `--initial-cluster=${cluster}`,
      `--listen-peer-urls=${toLocalUrl(peer)}`,
      `--initial-advertise-peer-urls=${peerUrl}`,
      `--listen-client-urls=${toLocalUrl(client)}`,
      `--advertise-client-urls=${toLocalUrl(client)}`,
      // A busy machine shouldn't cause an election.
      `--election-timeout=${size === 1 ? 1000 : 3000}`,
      "--pre-vote",
      "--bcrypt-cost=4",
    ]),
    async request(path: string, body: object = {}) {
      const headers = token === "" ? undefined : { authorization: token };
      const response = await fetch(`${toLocalUrl(client)}/v3/${path}`, {
        method: "POST",
        headers,
        body: JSON.stringify(body),
      });
      if (!response.ok) throw new Error(await response.text());
      return (await response.json()) as Response;
    },
  }));
  for (const { server, request } of members)
    await sandbox.whenReady(server, () => request("kv/range", { key: "AA==" }));
  const { request } = members[0]!;
  const root = { name: "root", password: sandbox.password };
  await request("auth/user/add", root);
  await request("auth/role/add", { name: "root" });
  await request("auth/user/grant", { user: "root", role: "root" });
  await request("auth/enable");
  token = (await request("auth/authenticate", root)).token!;
  return members;
}
