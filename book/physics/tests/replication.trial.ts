import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import {
  appendFileSync,
  chownSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { runProgram, trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";

const isRoot = process.getuid?.() === 0;
/** PostgreSQL won't run as root, so its programs run as nobody. */
const asUser = isRoot ? ["setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"] : [];

/** A primary and its standbys, listening only on Unix sockets in their directory. */
class Cluster {
  readonly dir = mkdtempSync(join(tmpdir(), "fieldbook-standbys-"));
  readonly #ports = new Map<string, string>();

  constructor() {
    if (isRoot) chownSync(this.dir, Number(execFileSync("id", ["-u", "nobody"], { encoding: "utf8" })), 0);
  }

  file(name: string): string {
    return join(this.dir, name);
  }

  /** Runs a PostgreSQL program and returns its output. */
  async run(program: string, ...args: string[]): Promise<string> {
    const [command, ...rest] = [...asUser, program, ...args];
    const { exitCode, stdout, stderr } = await runProgram(command!, rest, { cwd: this.dir });
    if (exitCode !== 0) throw new Error(`${program} exited with ${exitCode}: ${stdout}${stderr}`);
    return stdout.trim();
  }

  async #start(name: string, settings: string): Promise<void> {
    const data = this.file(name);
    const port = String(5501 + this.#ports.size);
    this.#ports.set(name, port);
    const sockets = `listen_addresses = ''\nunix_socket_directories = '${this.dir}'\nport = ${port}\n`;
    appendFileSync(join(data, "postgresql.conf"), `${sockets}cluster_name = '${name}'\nfsync = off\n${settings}\n`);
    await this.run("pg_ctl", "-D", data, "-l", this.file(`${name}.log`), "-w", "start");
  }

  async startPrimary(): Promise<void> {
    await this.run("initdb", "-D", this.file("primary"), "-U", "postgres", "--auth=trust", "--no-sync");
    await this.#start("primary", "");
  }

  async addStandby(name: string): Promise<void> {
    const connection = ["-h", this.dir, "-p", this.#ports.get("primary")!, "-U", "postgres"];
    const options = ["-R", "-C", "-S", name, "-X", "stream", "-c", "fast", "--no-sync"];
    await this.run("pg_basebackup", ...connection, "-D", this.file(name), ...options);
    await this.#start(name, "");
  }

  sql(server: string, ...args: string[]): Promise<string> {
    return this.run("psql", "-h", this.dir, "-p", this.#ports.get(server)!, "-U", "postgres", "-qAt", ...args);
  }

  /** Returns the result of a single-value `SHOW` or `SELECT`. */
  query(server: string, text: string): Promise<string> {
    return this.sql(server, "-c", text);
  }

  /** Changes settings while the server runs. */
  async set(server: string, setting: string): Promise<void> {
    await this.sql(server, "-c", `ALTER SYSTEM SET ${setting}`, "-c", "SELECT pg_reload_conf()");
  }

  /** Stops a server immediately, as in a power failure. */
  async kill(server: string): Promise<void> {
    await this.run("pg_ctl", "-D", this.file(server), "-m", "immediate", "-w", "stop");
  }

  async stop(): Promise<void> {
    for (const server of this.#ports.keys()) await this.kill(server).catch(() => "already stopped");
    rmSync(this.dir, { recursive: true, force: true });
  }
}

/** Retries a check for up to ten seconds. @throws the last error */
async function eventually(check: () => Promise<void>): Promise<void> {
  for (let k = 0; k < 100; k += 1) {
    const error: unknown = await check().then(
      () => undefined,
      (reason: unknown) => reason,
    );
    if (error === undefined) return;
    if (k === 99) throw error;
    await sleep(100);
  }
}

/** Waits until `count` standbys are connected. */
const waitForStandbys = (cluster: Cluster, count: string): Promise<void> =>
  eventually(async () => {
    const countInQuorum = "SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'";
    assert.equal(await cluster.query("primary", countInQuorum), count);
  });

const addRow = "INSERT INTO orders DEFAULT VALUES";
const countRows = "SELECT count(*) FROM orders";
const countWaiting = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
const cancelWaiting = "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";

/** Writes a row. @throws AssertionError if it's still waiting for a standby after four seconds */
async function write(cluster: Cluster): Promise<void> {
  const attempt = cluster.query("primary", addRow);
  const isDone = await Promise.race([attempt.then(() => true), sleep(4_000, false)]);
  if (isDone || (await cluster.query("primary", countWaiting)) === "0") return void (await attempt);
  await cluster.query("primary", cancelWaiting);
  await attempt;
  assert.fail("the write is waiting for a standby");
}

/** Runs the chapter's query for one standby: whether it's connected, bytes not received, and bytes not applied. */
async function standbyStatus(cluster: Cluster, standby: string): Promise<readonly string[]> {
  const output = await cluster.sql("primary", "-f", cluster.file("standby-status.sql"));
  return output
    .split("\n")
    .map((line) => line.split("|"))
    .find(([name]) => name === standby)!
    .slice(1, 4);
}

/** Returns a server's LSN from position.sql, or an empty string if there's no row. */
const readLsn = async (cluster: Cluster, server: string): Promise<string> =>
  (await cluster.sql(server, "-f", cluster.file("position.sql"))).split("|")[0]!;

/** Runs lost-writes.sh against a server's disk and counts the commits. @throws AssertionError if the script fails */
async function countLost(cluster: Cluster, script: string, server: string, lsn: string): Promise<number> {
  const wal = cluster.file(`${server}/pg_wal`);
  const { exitCode, stdout, stderr } = await runProgram("bash", ["-c", script, "lost-writes.sh", wal, lsn]);
  assert.equal(exitCode, 0, stderr);
  return stdout.split("\n").filter((line) => line.includes("COMMIT")).length;
}

/** Starts a primary and two standbys. Writes wait for either standby. */
async function start(cluster: Cluster, blocks: TrialContext["blocks"]): Promise<void> {
  for (const name of ["standby-status.sql", "position.sql"]) appendFileSync(cluster.file(name), blocks[name]!);
  await cluster.startPrimary();
  await cluster.addStandby("s1");
  await cluster.addStandby("s2");
  await cluster.query("primary", "CREATE TABLE orders (id bigserial PRIMARY KEY, at timestamptz DEFAULT now())");
  // An earlier setting that the snippet has to override.
  appendFileSync(cluster.file("primary/postgresql.conf"), `synchronous_commit = local\n${blocks["standbys.conf"]!}`);
  await cluster.query("primary", "SELECT pg_reload_conf()");
  await waitForStandbys(cluster, "2");
}

async function testWrites(cluster: Cluster, { testCase, control }: TrialContext): Promise<void> {
  await testCase("a healthy cluster", async () => {
    await write(cluster);
    for (const name of ["s1", "s2"]) {
      await eventually(async () => {
        assert.deepEqual(await standbyStatus(cluster, name), ["t", "0", "0"]);
        assert.equal(await cluster.query(name, countRows), "1");
      });
    }
    assert.match(await cluster.sql("primary", "-f", cluster.file("standby-status.sql")), /\|reserved\|s1$/mu);
    return "writes succeed, both standbys are caught up, and the query lists each client";
  });
  await testCase("a standby's name contains a hyphen or a slash", async () => {
    const names = await cluster.query("primary", "SHOW synchronous_standby_names");
    const renamed = names.replace("s1", "db-1").replace("s2", "15/main");
    // ALTER SYSTEM validates the value. Without a reload, the server never uses it.
    await assert.doesNotReject(cluster.query("primary", `ALTER SYSTEM SET synchronous_standby_names = '${renamed}'`));
    await cluster.query("primary", "ALTER SYSTEM RESET synchronous_standby_names");
    return "PostgreSQL accepts the quoted names";
  });
  await testCase("a standby has no replication slot", async () => {
    await cluster.set("s2", "primary_slot_name = ''");
    const dropSlot = "SELECT pg_drop_replication_slot('s2')";
    await eventually(async () => void (await cluster.query("primary", dropSlot)));
    await eventually(async () => assert.deepEqual(await standbyStatus(cluster, "s2"), ["t", "0", "0"]));
    await cluster.query("primary", "SELECT pg_create_physical_replication_slot('s2', true)");
    await cluster.set("s2", "primary_slot_name = 's2'");
    const selectActive = "SELECT active FROM pg_replication_slots WHERE slot_name = 's2'";
    await eventually(async () => assert.equal(await cluster.query("primary", selectActive), "t"));
    return "the query still lists it while it's connected";
  });
  await cluster.set("s2", "primary_conninfo = ''");
  await waitForStandbys(cluster, "1");
  await testCase("one of two standbys is disconnected", async () => {
    await write(cluster);
    const [isActive, missingBytes] = await standbyStatus(cluster, "s2");
    assert.equal(isActive, "f");
    assert.ok(Number(missingBytes) > 0, "the query doesn't show what the standby is missing");
    return "writes succeed, and the query shows what the standby is missing";
  });
  await control("with names that match no standby", async () => {
    await cluster.set("primary", "synchronous_standby_names = 'ANY 1 (other1, other2)'");
    try {
      await waitForStandbys(cluster, "0");
      await write(cluster);
    } finally {
      await cluster.set("primary", "synchronous_standby_names = 'ANY 1 (s1, s2)'");
    }
  });
  await control("with ANY 2, which waits for both", async () => {
    await cluster.set("primary", "synchronous_standby_names = 'ANY 2 (s1, s2)'");
    try {
      await write(cluster);
    } finally {
      await cluster.set("primary", "synchronous_standby_names = 'ANY 1 (s1, s2)'");
    }
  });
}

/** Disconnects both standbys for a while. Afterward, s1 is back and has the write that was waiting for it. */
async function testNoStandbys(cluster: Cluster, { testCase }: TrialContext): Promise<void> {
  const conninfo = await cluster.query("s1", "SHOW primary_conninfo");
  await cluster.set("s1", "primary_conninfo = ''");
  await waitForStandbys(cluster, "0");
  await testCase("both standbys are disconnected, and a client sets a one-second statement_timeout", async () => {
    const attempt = cluster.sql("primary", "-c", "SET statement_timeout = '1s'", "-c", addRow);
    const assertWaiting = async (): Promise<void> =>
      assert.equal(await cluster.query("primary", countWaiting), "1", "the write is no longer waiting");
    await eventually(assertWaiting);
    await sleep(2_000);
    await assertWaiting();
    await cluster.query("primary", cancelWaiting);
    await attempt;
    return "the write keeps waiting; when canceled by hand, it's acknowledged with a warning";
  });
  await cluster.set("s1", `primary_conninfo = '${conninfo.replaceAll("'", "''")}'`);
  await waitForStandbys(cluster, "1");
}

/** s1 receives the next thousand rows but applies none of them. s2 has applied everything it received. */
async function testFailover(cluster: Cluster, { blocks, testCase, control }: TrialContext): Promise<void> {
  await cluster.query("s1", "SELECT pg_wal_replay_pause()");
  for (let k = 0; k < 10; k += 1) {
    await cluster.query("primary", "INSERT INTO orders SELECT FROM generate_series(1, 100)");
  }
  const acknowledged = await cluster.query("primary", countRows);
  await testCase("a standby receives WAL but doesn't replay it", async () => {
    await eventually(async () => {
      const [, missingBytes, unappliedBytes] = await standbyStatus(cluster, "s1");
      assert.equal(missingBytes, "0");
      assert.ok(Number(unappliedBytes) > 0, "the query doesn't show the unapplied WAL");
    });
    return "the query shows that it's missing nothing, and how much it has left to apply";
  });
  await cluster.kill("primary");
  const aheadLsn = await readLsn(cluster, "s1");
  const behindLsn = await readLsn(cluster, "s2");
  await testCase("the primary dies, and the standby with the highest LSN is promoted", async () => {
    assert.equal(await cluster.query("s1", `SELECT '${aheadLsn}'::pg_lsn > '${behindLsn}'`), "t");
    assert.equal(await cluster.query("s1", "SELECT pg_promote(wait_seconds => 86400)"), "t");
    assert.equal(await cluster.query("s1", countRows), acknowledged);
    return `all ${acknowledged} acknowledged rows are there, even though it had only applied 5`;
  });
  await testCase("a standby restarts after the primary has died", async () => {
    await cluster.run("pg_ctl", "-D", cluster.file("s2"), "-l", cluster.file("s2.log"), "-w", "restart");
    await eventually(async () => assert.equal(await readLsn(cluster, "s2"), behindLsn));
    return "it reports the same LSN as before";
  });
  await testCase("position.sql runs on a server that's already been promoted", async () => {
    assert.equal(await readLsn(cluster, "s1"), "");
    return "it returns no row instead of a stale LSN";
  });
  const lostSince = (lsn: string): Promise<number> => countLost(cluster, blocks["lost-writes.sh"]!, "primary", lsn);
  await testCase("lost-writes.sh runs on the old primary's WAL, and the promoted standby was caught up", async () => {
    assert.equal(await lostSince(aheadLsn), 0);
    return "no transactions are listed";
  });
  await testCase("lost-writes.sh runs with the lagging standby's LSN", async () => {
    const lost = await lostSince(behindLsn);
    // Four single rows, and ten batches of a hundred.
    assert.equal(lost, 14);
    return `it lists the ${lost} missing transactions`;
  });
  await control("promoting the standby that reports no lag", async () => {
    await cluster.query("s2", "SELECT pg_promote()");
    const remaining = await cluster.query("s2", countRows);
    assert.equal(remaining, acknowledged, `only ${remaining} of ${acknowledged} acknowledged rows are there`);
  });
}

async function testSecondFailover(cluster: Cluster, { blocks, testCase }: TrialContext): Promise<void> {
  await testCase("the old primary had itself been promoted, so it's on a later timeline", async () => {
    const lsn = await cluster.query("s1", "SELECT pg_current_wal_insert_lsn()");
    await cluster.query("s1", addRow);
    assert.ok((await countLost(cluster, blocks["lost-writes.sh"]!, "s1", lsn)) >= 1);
    return "lost-writes.sh finds the timeline and lists the commit";
  });
  await testCase("the LSN is mistyped, or its segment is gone", async () => {
    const lsnPastEnd = await cluster.query("s1", "SELECT pg_current_wal_insert_lsn() + 1000000");
    for (const lsn of ["7/3024760", "0/1000028", lsnPastEnd]) {
      await assert.rejects(countLost(cluster, blocks["lost-writes.sh"]!, "s1", lsn), /loss is unknown/u);
    }
    return "lost-writes.sh fails instead of listing nothing";
  });
  await testCase("a later WAL segment is missing from the copy", async () => {
    const lsn = await cluster.query("s1", "SELECT pg_current_wal_insert_lsn()");
    await cluster.sql("s1", "-c", addRow, "-c", "SELECT pg_switch_wal()", "-c", addRow);
    const segment = await cluster.query("s1", "SELECT pg_walfile_name(pg_current_wal_insert_lsn())");
    cpSync(cluster.file("s1/pg_wal"), cluster.file("copy/pg_wal"), { recursive: true });
    rmSync(cluster.file(`copy/pg_wal/${segment}`));
    await assert.rejects(countLost(cluster, blocks["lost-writes.sh"]!, "copy", lsn), /loss is unknown/u);
    return "lost-writes.sh fails instead of reporting too few commits";
  });
}

/** Runs on the promoted s1. Writes several pages of WAL to a new segment, and damages copies of it. */
async function testDamagedLog(cluster: Cluster, { blocks, testCase }: TrialContext): Promise<void> {
  await cluster.sql("s1", "-c", "SELECT pg_switch_wal()", "-c", addRow);
  const firstLsn = await cluster.query("s1", "SELECT pg_current_wal_insert_lsn()");
  await cluster.query("s1", "INSERT INTO orders SELECT FROM generate_series(1, 1000)");
  // The commit record comes next in the log, so this LSN is inside it.
  const lastWrite = ["BEGIN", addRow, "SELECT pg_current_wal_insert_lsn() + 8", "COMMIT"];
  const midCommit = await cluster.sql("s1", ...lastWrite.flatMap((text) => ["-c", text]));
  const segment = await cluster.query("s1", `SELECT pg_walfile_name('${firstLsn}')`);
  const original = readFileSync(cluster.file(`s1/pg_wal/${segment}`));
  const countInCopy = (wal: Buffer, lsn: string): Promise<number> => {
    mkdirSync(cluster.file("damaged/pg_wal"), { recursive: true });
    writeFileSync(cluster.file(`damaged/pg_wal/${segment}`), wal);
    return countLost(cluster, blocks["lost-writes.sh"]!, "damaged", lsn);
  };
  await testCase("the standby received only part of the last commit", async () => {
    assert.equal(await countInCopy(original, midCommit), 1);
    return "lost-writes.sh lists that commit";
  });
  await testCase("a page in the middle of the log is zeroed, or the last commit is corrupt", async () => {
    const offset = Number.parseInt(midCommit.split("/")[1]!, 16) % original.length;
    const zeroed = Buffer.from(original).fill(0, 3 * 8192, 4 * 8192);
    for (const wal of [zeroed, Buffer.from(original).fill(0xff, offset, offset + 24)]) {
      await assert.rejects(countInCopy(wal, firstLsn), /damaged or incomplete/u);
    }
    return "lost-writes.sh fails instead of treating the damage as the end of the log";
  });
}

/** Runs on the promoted s1, with a slot whose standby never connects. */
async function testLostSlot(cluster: Cluster, { testCase }: TrialContext): Promise<void> {
  await testCase("a standby falls behind max_slot_wal_keep_size", async () => {
    await cluster.query("s1", "SELECT pg_create_physical_replication_slot('gone', true)");
    await cluster.set("s1", "max_slot_wal_keep_size = '1MB'");
    for (let k = 0; k < 3; k += 1)
      await cluster.sql("s1", "-c", addRow, "-c", "SELECT pg_switch_wal()", "-c", "CHECKPOINT");
    assert.match(await cluster.sql("s1", "-f", cluster.file("standby-status.sql")), /^gone\|f\|\|\|lost\|$/mu);
    return "its numbers are blank, and wal_status says lost";
  });
}

export default trial({
  tools: ["pg_waldump"],
  async run(context) {
    const cluster = new Cluster();
    try {
      await start(cluster, context.blocks);
      await testWrites(cluster, context);
      await testNoStandbys(cluster, context);
      await testFailover(cluster, context);
      await testSecondFailover(cluster, context);
      await testDamagedLog(cluster, context);
      await testLostSlot(cluster, context);
    } finally {
      await cluster.stop();
    }
  },
});
