import type { Teaching } from "./teaching.ts";

export const teaching: Teaching = {
  difficulty: "easy",
  summary: "PostgreSQL has run out of connections",
  alert: "Checkout is failing for every customer, and PgBouncer can't log in to the database.",
  notes: `You're on app, which runs the shop, PgBouncer (port 6432), and indexer.service. Search can go without the indexer
for a day, but every deployment starts all enabled services. PostgreSQL is on db1. Billing's jobs sit idle for
hours between steps, and can't be repeated today. Any schema change can wait. Try: tail /var/log/pgbouncer.log`,
  runbook: "robust/connections#the-database-has-too-many-connections-what-do-i-do-now",
  preventedBy: {
    headroom: "Pause the leaking client",
    service: "Close the client's idle sessions",
    locks: "Count the sessions",
    bystander: "Close the client's idle sessions",
    "idle bystander": "List the role's clients",
    "other clients": "Pause the leaking client",
    "no crash": "Free one connection slot",
    "nothing lost": "Free one connection slot",
    safeguards: "Close the client's idle sessions",
  },
};
