import type { Teaching } from "./teaching.ts";

export const teaching: Teaching = {
  difficulty: "hard",
  summary: "The PostgreSQL primary is down, and nothing manages failover",
  alert: "Checkout is failing for every customer, and the application can't reach its database.",
  notes: `You're on app, which runs the shop and PgBouncer (port 6432). The primary is db1, and a commit waits for either
db2 or db3. The warehouse reads the outbox table from a logical slot named debezium (pgoutput), and skips event IDs
that it has seen. /var/log/feed.log has the time of the last event that it received, and it only reconnects once you
exit. Try: psql -h db2`,
  runbook: "physics/replication#a-manual-failover",
  preventedBy: {
    service: "Send traffic to the new primary",
    "after a reboot": "Send traffic to the new primary",
    replicated: "Wait for the standbys",
    durable: "Check each server's config",
    standbys: "Attach the other standbys",
    "order feed": "Recreate the logical slot",
    "one primary": "Fence the old primary",
    "nothing lost": "Compare the standbys",
    safeguards: "Send traffic to the new primary",
  },
};
