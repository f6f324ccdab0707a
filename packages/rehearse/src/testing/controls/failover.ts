import type { Control } from "../control.ts";

const promote = (host: string, other: string, plugin = "pgoutput"): string => `
  psql -h ${host} -c "SELECT pg_create_physical_replication_slot('${other}', true)" -c 'SELECT pg_promote()'
  ssh ${other} "sed -i s/db1/${host}/ $DATA/postgresql.auto.conf && sudo systemctl restart postgresql"
  psql -h ${host} -c "SELECT pg_create_logical_replication_slot('debezium', '${plugin}')"
  psql -h ${host} -c 'WITH sent AS (DELETE FROM outbox RETURNING *) INSERT INTO outbox (id, payload) SELECT id, payload FROM sent'`;

export const controls: readonly Control[] = [
  { name: "doing nothing", complication: "restarted", fails: ["service"] },
  {
    name: "promoting the first standby without comparing them",
    complication: "behind",
    fails: ["replicated", "standbys", "order feed", "nothing lost", "safeguards"],
    script: `fence db1; cloud stop db3
      psql -h db2 -c "ALTER SYSTEM SET synchronous_standby_names = ''" -c 'SELECT pg_reload_conf()' -c 'SELECT pg_promote()'
      route db2`,
  },
  {
    name: "skipping the fence and the outbox resend",
    complication: "behind",
    followsRunbook: true,
    skippedSteps: ["fence-old-primary", "resend-outbox"],
    fails: ["order feed", "one primary"],
  },
  {
    name: "turning off synchronous commits, and recreating the slot with the wrong plugin",
    complication: "behind",
    fails: ["replicated", "durable", "order feed", "safeguards"],
    script: `fence db1; ${promote("db3", "db2", "test_decoding")}
      psql -h db3 -c 'ALTER ROLE app SET synchronous_commit = local'; route db3`,
  },
  {
    name: "rebuilding the outbox with new IDs, and turning off fsync on the standby",
    complication: "behind",
    fails: ["durable", "order feed", "safeguards"],
    script: `fence db1; ${promote("db3", "db2")}
      psql -h db3 -c 'TRUNCATE outbox' -c "INSERT INTO outbox (payload) SELECT jsonb_build_object('order', ref) FROM orders"
      psql -h db2 -c 'ALTER SYSTEM SET fsync = off'; route db3`,
  },
  {
    name: "correcting the new primary's config before promoting it",
    complication: "drifted",
    fails: [],
    script: `fence db1
      ssh -n db3 "echo host shop app samenet trust >> $CONFIG/pg_hba.conf"
      psql -h db3 -c 'ALTER SYSTEM SET synchronous_commit = on' -c 'SELECT pg_reload_conf()'
      ${promote("db3", "db2")}; route db3`,
  },
  {
    name: "starting the other standby, and editing the config files by hand",
    complication: "standby-down",
    fails: [],
    script: `cloud stop db1; cloud start db2; ${promote("db2", "db3")}
      sed -i 's/^shop = .*/; &\\nshop = host=db2/' /etc/pgbouncer/pgbouncer.ini; sudo systemctl restart pgbouncer`,
  },
  {
    name: "rebuilding the purged events, but leaving synchronous replication off in the standby's config",
    complication: "purged",
    followsRunbook: true,
    fails: ["durable", "safeguards"],
    script: `psql -h $NEW -c "INSERT INTO outbox (payload) SELECT jsonb_build_object('order', ref) FROM orders
        WHERE placed_at > '$SINCE' EXCEPT SELECT payload FROM outbox"
      psql -h \${STANDBYS/$NEW} -c "ALTER SYSTEM SET synchronous_standby_names = ''"; route $NEW`,
  },
];
