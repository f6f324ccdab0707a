import dns from "node:dns";
import os from "node:os";
import { isLoopback } from "../context.ts";
import type { SimProcess } from "../model.ts";
import { listMethods, patch } from "./patch.ts";
import type { Callable } from "./patch.ts";
import { systemError } from "./socket-handle.ts";

type QueryArgs = [name: string, options?: { readonly all?: boolean; readonly ttl?: boolean }];

function findAddress({ world, host }: SimProcess, name: string): string {
  if (name === "0.0.0.0") return name;
  return !name || isLoopback(name) ? "127.0.0.1" : world.resolve(host, name).address;
}

function lookUp(proc: SimProcess, [name, options]: QueryArgs): dns.LookupAddress | dns.LookupAddress[] {
  const record = { address: findAddress(proc, name), family: 4 };
  return options?.all ? [record] : record;
}

/** Hosts only have A records. */
async function query(method: string, proc: SimProcess, [name, options]: QueryArgs): Promise<unknown[]> {
  const type: unknown = typeof options === "string" ? options : "A";
  if (!/^resolve4?$/.test(method) || type !== "A") throw systemError(method, "ENODATA", ` ${name}`);
  const address = findAddress(proc, name);
  return [options?.ttl ? { address, ttl: 60 } : address];
}

export function installDns(): void {
  patch(dns.promises, "lookup", async (proc, args: QueryArgs) => lookUp(proc, args));
  patch(dns, "lookup", (proc, args: QueryArgs) => {
    const result = lookUp(proc, args);
    process.nextTick(args.at(-1) as Callable, null, ...(Array.isArray(result) ? [result] : [result.address, 4]));
  });
  const listQueries = (target: object): string[] => listMethods(target).filter((key) => /^re(solve|verse)/.test(key));
  for (const target of [dns.promises, dns.promises.Resolver.prototype]) {
    for (const key of listQueries(target)) patch(target, key, (proc, args: QueryArgs) => query(key, proc, args));
  }
  for (const target of [dns, dns.Resolver.prototype]) {
    for (const key of listQueries(target)) {
      patch(target, key, (proc, args: QueryArgs) => {
        const respond = args.at(-1) as Callable;
        query(key, proc, args).then((records) => respond(null, records), respond);
      });
    }
  }
  patch(os, "hostname", ({ host }) => host.name);
  patch(os, "networkInterfaces", ({ host: { address } }) => {
    const link = { netmask: "255.255.255.0", family: "IPv4", mac: "02:00:00:00:00:01", internal: false };
    return { eth0: [{ ...link, address, cidr: `${address}/24` }] };
  });
}
