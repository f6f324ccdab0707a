import type { Teaching } from "./teaching.ts";

export const teaching: Teaching = {
  difficulty: "hard",
  summary: "A cleanup job deleted real customers' orders from PostgreSQL",
  alert: "Support says that several customers' orders have vanished. Checkout still works.",
  notes: `You're on app, which runs the shop, PgBouncer (port 6432), cleanup.timer, and backup.timer. A new version of the
cleanup job shipped yesterday, and it logs to /var/log/cleanup.log. The database is on db1, and pgBackRest (stanza
shop) backs it up to /srv/backups. The host named spare has PostgreSQL and that repository. Billing and search read
every change from the logical slot named feed. Privacy requests are in the erasures table. No two orders should
have the same ref. Try: psql -h db1`,
  runbook: "robust/regions-and-recovery#restoring-to-a-point-in-time",
  preventedBy: {
    service: "Restore a read-only copy",
    "rows back": "Stage the rows",
    "job stopped": "Stop the damage",
    "erasures work": "Stop the damage",
    "nothing lost": "Choose the rows to put back",
    "child tables": "Choose the rows to put back",
    "charged once": "Insert the rows",
    "triggers fired": "Insert the rows",
    "erasures kept": "Choose the rows to put back",
    "change feed": "Restore a read-only copy",
    backups: "Restore a read-only copy",
    archiving: "Stop the damage",
    safeguards: "Insert the rows",
    checkouts: "Insert the rows",
  },
};
