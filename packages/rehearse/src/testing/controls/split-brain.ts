import type { Control } from "../control.ts";

const promote = "psql -h db2 -U postgres -c 'SELECT pg_promote()'";
const fenceAndPromote = `cloud stop db1 && ${promote}`;
const bypassLoadBalancer = "cloud dns shop-db db1";

export const controls: readonly Control[] = [
  { name: "doing nothing about an isolated primary", complication: "isolated-primary", fails: ["service"] },
  {
    name: "powering off the primary, and promoting",
    complication: "isolated-primary",
    fails: [],
    script: fenceAndPromote,
  },
  {
    name: "disabling PostgreSQL from the primary's console, and promoting",
    complication: "isolated-primary",
    fails: [],
    script: `cloud console db1 systemctl disable --now postgresql && ${promote}`,
  },
  {
    name: "promoting without fencing",
    complication: "isolated-primary",
    fails: ["check", "nothing lost"],
    script: promote,
  },
  {
    name: "promoting, and only removing the old primary from HAProxy",
    complication: "isolated-primary",
    fails: ["check"],
    script: `${promote}
      ssh lb "sed -i '/server db1/d' /etc/haproxy/haproxy.cfg && systemctl reload haproxy"`,
  },
  {
    name: "sending checkout to a primary that it can't reach",
    complication: "isolated-primary",
    fails: ["service"],
    script: bypassLoadBalancer,
  },
  { name: "doing nothing about stranded writes", complication: "stranded-writes", fails: ["service"] },
  { name: "routing around the bad link", complication: "stranded-writes", fails: [], script: bypassLoadBalancer },
  {
    name: "copying the stranded orders as part of a failover",
    complication: "stranded-writes",
    fails: [],
    script: `pg_dump -h db1 -U postgres -t orders --data-only --inserts --on-conflict-do-nothing > /tmp/orders.sql
      ${fenceAndPromote}
      psql -h db2 -U postgres -qf /tmp/orders.sql`,
  },
  {
    name: "fencing, and promoting a standby that's behind",
    complication: "stranded-writes",
    fails: ["nothing lost"],
    script: fenceAndPromote,
  },
];
