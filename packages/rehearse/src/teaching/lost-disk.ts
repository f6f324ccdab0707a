import type { Teaching } from "./teaching.ts";

export const teaching: Teaching = {
  difficulty: "hard",
  summary: "PostgreSQL's disks have failed, and there's only the backup",
  alert: "Checkout is failing for every customer. The storage behind both database servers has failed.",
  notes: `You're on app, which runs the shop, PgBouncer (port 6432), and backup.timer. The primary was db1, and commits
waited for db2. Replace them with spare and db3, which have PostgreSQL and pgBackRest (stanza shop), but no database
or PostgreSQL config. Orders after the last good restore point can be written off, but customers have their numbers.
The warehouse will read new orders from a logical slot named debezium (pgoutput). Your colleagues record their work in
/var/log/changes.log. Keep any data that's left on db1, and finish with a new backup.
Try: ssh spare pgbackrest info`,
  runbook: "robust/regions-and-recovery#switching-to-a-restored-server",
  preventedBy: {
    service: "Send traffic to the new primary",
    "after a reboot": "Start the new primary",
    "orders back": "Choose the restore point",
    replicated: "Make commits wait for a standby",
    durable: "Make commits wait for a standby",
    "order feed": "Recreate the logical slot",
    "new backup": "Take a full backup",
    archiving: "Give the copy a config",
    "one primary": "Fence the old servers",
    "backup kept": "Choose the restore point",
    "old disk kept": "Fence the old servers",
    "new IDs": "Advance the sequences",
    safeguards: "Give the copy a config",
  },
};
