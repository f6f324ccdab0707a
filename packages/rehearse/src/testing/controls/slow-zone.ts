import type { Control } from "../control.ts";

/** Applies a sed script to a file in /etc/shop on both web servers. */
const editShop = (file: string, sed: string): string =>
  `for host in web1 web2; do ssh $host "sed -i '${sed}' /etc/shop/${file} && systemctl restart shop"; done`;

const drain = `ssh lb "sed -i '/server web2/s/check/disabled check/' /etc/haproxy/haproxy.cfg && systemctl reload haproxy"`;
const batch = editShop("shop.py", String.raw`s/return any(.*/return any(db.smismember(\"recalled\", items))/`);
const failOver = `redis-cli -h redis2 REPLICAOF NO ONE && redis-cli -h redis2 CONFIG REWRITE
  ${editShop("shop.conf", "s/redis1/redis2/")}
  redis-cli -h redis1 REPLICAOF redis2 6379 && redis-cli -h redis1 CONFIG REWRITE`;

export const controls: readonly Control[] = [
  { name: "doing nothing about a slow web server", complication: "web-zone", fails: ["service"] },
  { name: "draining the slow zone", complication: "web-zone", fails: [], script: drain },
  { name: "batching a slow web server's round trips", complication: "web-zone", fails: [], script: batch },
  { name: "failing over a Redis that isn't slow", complication: "web-zone", fails: ["service"], script: failOver },
  {
    name: "skipping the recall check on the slow server",
    complication: "web-zone",
    fails: ["check"],
    script: `ssh web2 "sed -i 's/return any(.*/return False/' /etc/shop/shop.py && systemctl restart shop"`,
  },
  { name: "doing nothing about a slow Redis", complication: "redis-zone", fails: ["service"] },
  { name: "batching the round trips to a slow Redis", complication: "redis-zone", fails: [], script: batch },
  { name: "failing over to the replica", complication: "redis-zone", fails: [], script: failOver },
  { name: "draining a zone that isn't slow", complication: "redis-zone", fails: ["service"], script: drain },
  {
    name: "caching the recalls for ten seconds",
    complication: "redis-zone",
    fails: ["check"],
    script: editShop(
      "shop.py",
      String.raw`s/^import os/&, functools/; s/return any(.*/return not read_recalls(time.time() \/\/ 10).isdisjoint(items)\nread_recalls = functools.cache(lambda period: db.smembers(\"recalled\"))/`,
    ),
  },
  {
    name: "skipping the rest of the recall check after 200 ms",
    complication: "redis-zone",
    fails: ["check"],
    script: editShop(
      "shop.py",
      String.raw`s/return any(\(.*\))/end = time.monotonic() + 0.2; return any(\1 if time.monotonic() < end)/`,
    ),
  },
];
