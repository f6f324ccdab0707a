import type { Teaching } from "./teaching.ts";

export const teaching: Teaching = {
  difficulty: "medium",
  summary: "The PostgreSQL primary's disk is full",
  alert: 'Checkout is failing for every customer, and the database logged "No space left on device."',
  notes: `You're on app, which runs the shop and PgBouncer (port 6432). The primary is db1, and a commit waits for either
db2 or db3. Each keeps its data on /var/lib, logs to /var/log/postgresql, and has a second permanent volume at
/mnt/spare. pgBackRest archives the WAL to /srv/backups (stanza shop). On app, import.timer runs every minute, and
order-feed.service reads the slot named debezium for the warehouse. The analytics team has shut down its loader for
good. To change a mount, edit /etc/fstab and reboot. Try: ssh db1 df -h, and cloud grow db1 /var/lib`,
  runbook: "operate/ducks-in-a-row#the-database-s-disk-is-full-what-do-i-do-now",
  preventedBy: {
    service: "Check writes and standbys",
    "free space": "Check slots and space",
    replicated: "Grow the full volumes",
    "after a reboot": "Check that the WAL can move",
    standbys: "Check writes and standbys",
    slots: "Check slots and space",
    durable: "Grow the full volumes",
    archiving: "Check archiving",
    "next import": "Pause imports and batch jobs",
    "primary starts": "Move the WAL",
    "one primary": "Find the full volumes",
    "nothing lost": "Move the WAL",
    "catalog kept": "Grow the full volumes",
    "WAL kept": "Check archiving",
    "standbys kept": "Drop an abandoned slot",
    "order feed": "Restart a stalled slot's consumer",
    safeguards: "Grow the full volumes",
  },
};
