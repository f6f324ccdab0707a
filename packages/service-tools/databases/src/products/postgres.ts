import { initialize, start, startPair } from "../drivers/postgres-servers.ts";
import { postgresDriver as driver } from "../drivers/postgres.ts";
import { failover } from "../faults/failover.ts";
import { staleRead } from "../faults/stale-read.ts";
import { openDatabase } from "../isolation/open-database.ts";
import type { Product } from "../product.ts";
import type { Sandbox } from "../sandbox.ts";

const syncRepWaiters = "pg_stat_activity where wait_event = 'SyncRep'";
const canceledWaitSetting = "synchronous, wait canceled";

async function startForFailover(sandbox: Sandbox, setting: string) {
  const { primary, standby, link, add, read } = await startPair(sandbox, setting);
  // Canceling the wait, as a client's timeout may, makes the commit succeed with only a warning.
  const cancel = () => primary.hasRows(`(select pg_cancel_backend(pid) from ${syncRepWaiters}) as canceled`);
  let interruptWrite = async (): Promise<unknown> => undefined;
  return {
    add: (value: number) => Promise.all([add(value), interruptWrite()]),
    read,
    interrupt() {
      link.hold();
      if (setting === canceledWaitSetting) interruptWrite = () => sandbox.waitFor("the write blocks", cancel);
    },
    isWaiting: () => primary.hasRows(syncRepWaiters),
    async promote() {
      await primary.server.kill();
      await link.close();
      await standby.query("select pg_promote()");
    },
    addAfterPromotion: (value: number) => standby.query(`insert into numbers values (${value})`),
  };
}

async function startForLag(sandbox: Sandbox, setting: string) {
  const { primary, standby, add, read } = await startPair(sandbox, setting);
  const isPaused = () => standby.hasRows("pg_get_wal_replay_pause_state() as state where state = 'paused'");
  // Every synchronous write waits briefly for the standby's flush. Only a wait that outlasts it counts.
  const isFlushed = () => primary.hasRows("pg_stat_replication where flush_lsn >= pg_current_wal_flush_lsn()");
  const isWaiting = () => primary.hasRows(syncRepWaiters);
  return {
    add,
    read,
    interrupt: () =>
      standby.query("select pg_wal_replay_pause()").then(() => sandbox.waitFor("replay stops", isPaused)),
    resume: () => standby.query("select pg_wal_replay_resume()"),
    isWaiting: async () => (await isWaiting()) && (await isFlushed()) && isWaiting(),
  };
}

export const postgres: Product = {
  id: "postgres",
  title: "PostgreSQL",
  server: {
    programs: ["postgres", "initdb"],
    version: /\(PostgreSQL\) (\S+)/,
    install: "postgresql from conda-forge or Debian. On Debian, add /usr/lib/postgresql/*/bin to the PATH",
    unprivileged: true,
    killSignal: "SIGQUIT",
  },
  client: "pg",
  driver,
  async isolation(sandbox) {
    await initialize(sandbox);
    return openDatabase(sandbox, driver, (await start(sandbox, "primary", "deadlock_timeout=20ms")).target);
  },
  faults: [
    failover(startForFailover, { asynchronous: "weak", [canceledWaitSetting]: "weak", synchronous: "strong" }),
    staleRead(startForLag, { asynchronous: "weak", synchronous: "weak", remote_apply: "strong" }),
  ],
};
