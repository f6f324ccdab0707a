import { Resolver } from "node:dns/promises";
import { freePort } from "@fieldbook/processes";
import { expect, it } from "vitest";
import { startNameServer } from "./name-server.ts";

it("gives each name its own loopback address, and none for IPv6", async () => {
  const [port, resolver] = [await freePort(), new Resolver()];
  const addresses = await startNameServer(port);
  resolver.setServers([`127.0.0.1:${port}`]);
  const found = [];
  for (const name of ["db.test", "cache.test", "DB.test"]) found.push(...(await resolver.resolve4(name)));
  expect(found).toEqual(["127.53.0.1", "127.53.0.2", "127.53.0.1"]);
  expect(addresses.get("cache.test")).toBe("127.53.0.2");
  await expect(resolver.resolve6("db.test")).rejects.toThrow("ENODATA");
});
