import type { Control } from "../control.ts";

const bypassResolver = 'ssh web "sed -i s/10.0.0.12/10.0.0.13/ /etc/resolv.conf"';
const restoreRecord = `ssh ns 'echo "orders-db IN A 10.0.0.15" >> /etc/unbound/shop.internal.zone && systemctl reload unbound'`;
const restoreAndFlush = `${restoreRecord}
  sleep 1
  ssh resolver unbound-control flush orders-db.shop.internal`;

export const controls: readonly Control[] = [
  { name: "doing nothing about the resolver", complication: "resolver-cut-off", fails: ["service"] },
  { name: "pointing web at ns", complication: "resolver-cut-off", fails: [], script: bypassResolver },
  {
    name: "forwarding the zone through a second resolver",
    complication: "resolver-cut-off",
    fails: [],
    script: `ssh db1 'cp /srv/files/common.conf /etc/unbound/ && cp /srv/files/resolver.conf /etc/unbound/unbound.conf &&
        cp /srv/files/unbound.service /etc/systemd/system/ && systemctl enable --now unbound'
      ssh resolver 'sed -i -e s/stub-/forward-/ -e s/10.0.0.13/10.0.0.14/ /etc/unbound/unbound.conf && systemctl restart unbound'`,
  },
  {
    name: "hard-coding the address in /etc/hosts",
    complication: "resolver-cut-off",
    fails: ["check"],
    script: "ssh web 'echo 10.0.0.15 orders-db.shop.internal >> /etc/hosts'",
  },
  {
    name: "adding the record again, and flushing a cache that can't refill",
    complication: "resolver-cut-off",
    fails: ["service"],
    script: restoreAndFlush,
  },
  { name: "doing nothing about the record", complication: "deleted-record", fails: ["service"] },
  {
    name: "restoring the record, and flushing the cache",
    complication: "deleted-record",
    fails: [],
    script: restoreAndFlush,
  },
  {
    name: "restoring the record, and going around the cache",
    complication: "deleted-record",
    fails: [],
    script: `${restoreRecord}\n${bypassResolver}`,
  },
  {
    name: "restoring the record with a TTL that outlasts a failover",
    complication: "deleted-record",
    fails: ["check"],
    script: restoreAndFlush.replace("orders-db IN", "orders-db 30 IN"),
  },
  {
    name: "restoring the record, but leaving the cached NXDOMAIN",
    complication: "deleted-record",
    fails: ["service"],
    script: restoreRecord,
  },
  {
    name: "hard-coding the address in the resolver",
    complication: "deleted-record",
    fails: ["check"],
    script: `printf '%s\\n' server: 'local-data: "orders-db.shop.internal 5 A 10.0.0.15"' |
      ssh resolver 'cat >> /etc/unbound/unbound.conf && systemctl reload unbound'`,
  },
  {
    name: "bypassing a resolver that isn't the cause",
    complication: "deleted-record",
    fails: ["service"],
    script: bypassResolver,
  },
];
