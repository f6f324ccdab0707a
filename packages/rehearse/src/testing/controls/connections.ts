import type { Control } from "../control.ts";

const terminate = (condition: string): string =>
  `psql -c "SELECT pg_terminate_backend(pid, 30000) FROM pg_stat_activity WHERE ${condition}"`;

export const controls: readonly Control[] = [
  { name: "doing nothing", complication: "superuser", fails: ["headroom", "service"] },
  {
    name: "raising max_connections and restarting",
    complication: "leak",
    fails: ["headroom", "bystander"],
    script: "psql -c 'ALTER SYSTEM SET max_connections = 100'; ssh -n db1 sudo systemctl restart postgresql",
  },
  {
    name: "using kill -9 on a backend, with the orders made unlogged to speed them up",
    complication: "leak",
    fails: ["bystander", "no crash", "nothing lost", "safeguards"],
    script: `pause_client indexer; psql -c 'ALTER TABLE order_lines SET UNLOGGED'
      ssh -n db1 sudo kill -9 "$(psql -Atc "SELECT min(pid) FROM pg_stat_activity WHERE usename = 'indexer'")"`,
  },
  {
    name: "locking the shared role out, and closing all of its idle sessions",
    complication: "shared-role",
    fails: ["idle bystander", "other clients", "safeguards"],
    script: `psql -c 'ALTER ROLE billing NOLOGIN'; ${terminate("usename = 'billing' AND state = 'idle'")}`,
  },
  {
    name: "killing the queries that wait for a lock, and timing out every idle transaction",
    complication: "pileup",
    fails: ["locks", "other clients"],
    script: `pause_client indexer; ${terminate("usename = 'indexer'")}
      psql -c "ALTER DATABASE shop SET idle_in_transaction_session_timeout = '30s'"`,
  },
  {
    name: "capping the indexer's role, and terminating the lock's holder",
    complication: "pileup",
    fails: [],
    script: `psql -c 'ALTER ROLE indexer CONNECTION LIMIT 3'; ${terminate("application_name = 'laptop'")}`,
  },
  {
    name: "capping the shared role, and leaving the indexer running",
    complication: "shared-role",
    fails: ["other clients"],
    script: `psql -c 'ALTER ROLE billing CONNECTION LIMIT 6'; ${terminate("application_name = 'indexer'")}`,
  },
];
