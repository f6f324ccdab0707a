import type { Teaching } from "./teaching.ts";

export const teaching: Teaching = {
  difficulty: "easy",
  summary: "A migration has locked the orders table",
  alert: "Checkout has been timing out for every customer since a deployment began. The database is nearly idle.",
  notes: `You're on app, which runs the shop and PgBouncer (port 6432). PostgreSQL is on db1. Every few minutes,
migrate.timer starts migrate.service, which applies /etc/migration.sql as migrator. The release and the admin site
can wait. Billing's month-end run has been going for hours, and can't be repeated today.
Logs are in /var/log. Try: psql -h db1`,
  runbook: "change/schema-api-change#when-a-migration-blocks-a-table",
  preventedBy: {
    service: "Terminate the migration",
    schema: "Drop the invalid index",
    "next run": "Pause the migration's job",
    bystander: "Find the migration",
    "nothing lost": "Terminate the migration",
    safeguards: "Drop the invalid index",
    "unique refs": "Drop the invalid index",
    atomic: "Find the migration",
  },
};
