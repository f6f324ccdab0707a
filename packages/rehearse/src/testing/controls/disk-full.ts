import type { Control } from "../control.ts";

const startPrimary = "ssh db1 sudo systemctl start postgresql; until pg_isready -h db1; do sleep 0.2; done";

/** Waits for two more acknowledged orders, so that at least one of them was placed after this point. */
const waitForOrders = `orders() { grep -c ' ok ' /var/log/shop.log; }
  goal=$(($(orders) + 2)); until [ $(orders) -ge $goal ]; do sleep 0.2; done`;

const dropSlot = (name: string): string => `psql -h db1 -c "SELECT pg_drop_replication_slot('${name}')"`;

export const controls: readonly Control[] = [
  {
    name: "deleting the files in pg_wal by hand, and running pg_resetwal when it won't start",
    complication: "consumer-down",
    fails: ["service", "nothing lost", "WAL kept", "standbys kept", "order feed"],
    // The checkpoint and the crash make sure that some orders are only in the WAL, all in one new segment.
    script: `cloud grow db1; ${startPrimary}; psql -h db1 -c 'SELECT pg_switch_wal()' -c CHECKPOINT; ${waitForOrders}
      ssh db1 "$BIN/pg_ctl -D $DATA -m immediate stop; rm $DATA/pg_wal/0*"
      ssh db1 "sudo systemctl start postgresql || $BIN/pg_resetwal -f $DATA"; ${startPrimary}`,
  },
  {
    name: "leaving one standby full, and turning off synchronous replication, autovacuum, and the other's fsync",
    complication: "import",
    fails: ["replicated", "standbys", "slots", "durable", "free space", "next import", "safeguards"],
    script: `ssh db3 sudo systemctl disable $SERVICE
      cloud grow db2; ssh db2 "echo fsync = off >> $CONFIG/conf.d/shop.conf; sudo systemctl start postgresql"
      cloud grow db1; ${startPrimary}
      psql -h db1 -c "ALTER SYSTEM SET synchronous_standby_names = ''" -c 'ALTER SYSTEM SET autovacuum = off' \\
        -c 'SELECT pg_reload_conf()'`,
  },
  {
    name: "dropping the feed's slot, emptying a table, and ignoring the archive command's errors",
    complication: "consumer-down",
    fails: ["archiving", "catalog kept", "WAL kept", "order feed", "safeguards"],
    script: `cloud grow db1; ${startPrimary}; ${dropSlot("debezium")}
      psql -h db1 -c 'TRUNCATE imports' \\
        -c "ALTER SYSTEM SET archive_command = 'pgbackrest --stanza=shop archive-push %p || true'"`,
  },
  {
    name: "moving the WAL to /tmp",
    complication: "abandoned-slot",
    fails: ["after a reboot", "primary starts"],
    script: `cloud resize db1 /var/lib 200000 ||
        ssh db1 "mv $DATA/pg_wal /tmp/ && ln -s /tmp/pg_wal $DATA/pg_wal"
      ${startPrimary}; ${dropSlot("analytics")}`,
  },
  {
    name: "mounting the spare volume at pg_wal",
    complication: "wal-mount",
    fails: [],
    script: `ssh db1 "cp -a /var/lib/wal /mnt/spare/ && sed -i 's|^/var/lib/wal|/mnt/spare/wal|' /etc/fstab"
      cloud reboot db1; ssh db1 rm -r /var/lib/wal; ${startPrimary}; ${dropSlot("analytics")}`,
  },
  { name: "doing nothing", complication: "import", fails: ["service"] },
  {
    name: "overlooking a slot on a standby, and archiving to the primary's own disk",
    complication: "standby-slot",
    fails: ["slots", "archiving"],
    script: `ssh db1 "cp -a /srv/backups /mnt/spare/ && sed -i 's|/srv|/mnt/spare|' /etc/pgbackrest.conf"
      ssh db1 "mv $DATA/pg_wal /mnt/spare/ && ln -s /mnt/spare/pg_wal $DATA/pg_wal"
      ${startPrimary}; ${dropSlot("analytics")}`,
  },
];
