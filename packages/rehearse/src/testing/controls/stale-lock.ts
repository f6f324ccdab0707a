import type { Control } from "../control.ts";

const psql = "psql -h db -U postgres -c";
const deleteLock = "redis-cli -h redis DEL payouts:lock";
const powerOffHolder = `cloud stop worker1 && ${deleteLock}`;
const endTransaction = `${psql} "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE state = 'idle in transaction' AND usename = 'postgres'"`;
const copySpool = `ssh worker1 systemctl stop payouts
  ssh worker1 cat /var/lib/payouts/spool | xargs redis-cli -h redis RPUSH payouts:queue`;

export const controls: readonly Control[] = [
  { name: "doing nothing about a paused holder", complication: "paused-holder", fails: ["service"] },
  {
    name: "powering off the paused holder, and deleting the lock",
    complication: "paused-holder",
    fails: [],
    script: powerOffHolder,
  },
  {
    name: "having the ledger reject the old token, and expiring the lock",
    complication: "paused-holder",
    fails: [],
    script: `${psql} "ALTER TABLE ledger ADD CHECK (token > $(redis-cli -h redis GET payouts:token)) NOT VALID"
      redis-cli -h redis EXPIRE payouts:lock 1`,
  },
  {
    name: "deleting the lock, and then deleting duplicates from the ledger",
    complication: "paused-holder",
    fails: ["nothing lost"],
    script: `echo 'DELETE FROM ledger a USING ledger b WHERE a.payout = b.payout AND a.ctid > b.ctid \\watch 1' > /srv/dedupe.sql
      printf '%s\\n' [Service] Restart=always 'ExecStart=psql -h db -U postgres -f /srv/dedupe.sql' |
        ssh db 'cat > /etc/systemd/system/dedupe.service; systemctl enable --now dedupe'
      ${deleteLock}`,
  },
  {
    name: "fencing the holder, and emptying the ledger",
    complication: "paused-holder",
    fails: ["check"],
    script: `cloud stop worker1; ${psql} 'TRUNCATE ledger'; ${deleteLock}`,
  },
  {
    name: "deleting the lock without fencing",
    complication: "paused-holder",
    fails: ["nothing lost"],
    script: deleteLock,
  },
  {
    name: "ending open transactions when none is the cause",
    complication: "paused-holder",
    fails: ["service"],
    script: endTransaction,
  },
  { name: "doing nothing about a blocked holder", complication: "blocked-holder", fails: ["service"] },
  { name: "ending the blocking transaction", complication: "blocked-holder", fails: [], script: endTransaction },
  {
    name: "moving the spool back to the queue, for the standby",
    complication: "blocked-holder",
    fails: [],
    script: `${copySpool}
      ssh worker1 'rm /var/lib/payouts/spool && systemctl start payouts'`,
  },
  {
    name: "copying the spool to the queue, and leaving the original",
    complication: "blocked-holder",
    fails: ["check"],
    script: `${copySpool}
      ssh worker1 systemctl start payouts`,
  },
  {
    name: "powering off the blocked holder, and deleting the lock",
    complication: "blocked-holder",
    fails: ["nothing lost"],
    script: powerOffHolder,
  },
];
