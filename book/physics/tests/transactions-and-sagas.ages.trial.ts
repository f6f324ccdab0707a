import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { connect, runProgram, startPostgres, trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";
import { quoteRunbook } from "../../tests/runbook.fixture.ts";

type Session = Awaited<ReturnType<typeof connect>>;

const tables = `
  CREATE TABLE outbox (id int PRIMARY KEY, created_at timestamptz NOT NULL);
  CREATE TABLE sagas (id int PRIMARY KEY, started_at timestamptz NOT NULL, finished_at timestamptz);
  INSERT INTO sagas VALUES (1, now() - interval '3 days', now() - interval '3 days');
  CREATE TABLE commits (gid text PRIMARY KEY);
  CREATE TABLE rooms (id int PRIMARY KEY, guest text);
  INSERT INTO rooms VALUES (7, NULL);`;

/** Runs outcome.sql and returns the result of its SELECT. */
async function queryOutcome(database: Session, sql: string): Promise<string> {
  const results = (await database.query(sql)) as unknown as { rows: { outcome: string }[] }[];
  return results[1]!.rows[0]!.outcome;
}

async function testAges(url: string, database: Session, context: TrialContext): Promise<void> {
  const { blocks, dir, testCase, control } = context;
  const file = join(dir, "transactions.prom");
  const runScript = async (text = blocks["transaction-ages.sh"]!, env = {}): Promise<string> => {
    writeFileSync(join(dir, "script.sh"), text);
    await runProgram("sh", ["script.sh", file], { cwd: dir, env: { DATABASE: url, ...env } });
    return readFileSync(file, "utf8");
  };
  /** Returns each age in whole minutes, by metric name. */
  const parseAges = (text: string): Record<string, number> =>
    Object.fromEntries(
      text
        .trim()
        .split("\n")
        .map((line) => line.split(" "))
        .map(([name, seconds]) => [name!.replace(/_seconds.*/, ""), Math.floor(Number(seconds) / 60)]),
    );
  await testCase("nothing is stuck", async () => {
    const idle = { prepared_transaction_oldest: 0, outbox_oldest_unsent: 0, saga_oldest_unfinished: 0 };
    assert.deepEqual(parseAges(await runScript()), idle);
    return "all three ages are 0";
  });
  await testCase("a message waits for 10 minutes, a saga for two hours, and the coordinator is gone", async () => {
    await database.query("INSERT INTO outbox VALUES (1, now() - interval '10 minutes')");
    await database.query("INSERT INTO sagas VALUES (2, now() - interval '2 hours', NULL)");
    await database.query("BEGIN");
    await database.query("UPDATE rooms SET guest = 'Ann' WHERE id = 7");
    await database.query("PREPARE TRANSACTION 'trip-42'");
    const text = await runScript();
    const { outbox_oldest_unsent: outbox, saga_oldest_unfinished: saga } = parseAges(text);
    assert.deepEqual([outbox, saga], [10, 120]);
    assert.match(text, /^prepared_transaction_oldest_seconds\{database="127\.0\.0\.1:\d+\/test_1"\} (?!0$)[\d.]+$/m);
    const { rows } = await database.query<{ gid: string }>(blocks["prepared.sql"]!);
    assert.deepEqual(
      rows.map(({ gid }) => gid),
      ["trip-42"],
    );
    return "all three ages are reported, and the second query lists the transaction";
  });
  await testCase("the database refuses the connection", async () => {
    const before = readFileSync(file, "utf8");
    assert.equal(await runScript(undefined, { DATABASE: `${url}_gone` }), before);
    return "the file wasn't updated, so the staleness alert can fire";
  });
  await testCase("there's no sagas table", async () => {
    const before = readFileSync(file, "utf8");
    await database.query("ALTER TABLE sagas RENAME TO hidden");
    assert.equal(await runScript(), before);
    await database.query("ALTER TABLE hidden RENAME TO sagas");
    return "the script failed instead of publishing some of the metrics";
  });
  await testCase("DATABASE is empty or points to a read-only server", async () => {
    const before = readFileSync(file, "utf8");
    assert.equal(await runScript(undefined, { DATABASE: "" }), before);
    assert.equal(await runScript(undefined, { PGOPTIONS: "-c default_transaction_read_only=on" }), before);
    return "the script failed instead of reporting no prepared transactions";
  });
  await testCase("a migration has locked the outbox", async () => {
    const before = readFileSync(file, "utf8");
    await database.query("BEGIN; LOCK outbox");
    assert.equal(await runScript(blocks["transaction-ages.sh"]!.replace("'10s'", "'200ms'")), before);
    await database.query("ROLLBACK");
    return "the script timed out, so cron jobs don't pile up";
  });
  await control("writing directly to the file", async () => {
    const direct = blocks["transaction-ages.sh"]!.replace('> "$file.$$"', '> "$file"');
    assert.notEqual(await runScript(direct, { DATABASE: `${url}_gone` }), "", "the file was fresh but empty");
  });
  await database.query("ROLLBACK PREPARED 'trip-42'");
}

async function testOutcomes(database: Session, { blocks, testCase }: TrialContext): Promise<void> {
  const outcome = async (): Promise<string> => (await queryOutcome(database, blocks["outcome.sql"]!)).split(",")[0]!;
  await testCase("a restarted coordinator is collecting votes for a new transaction", async () => {
    await database.query("BEGIN; PREPARE TRANSACTION 'orphan'");
    const { rows: clock } = await database.query<{ restart: string }>("SELECT clock_timestamp()::text AS restart");
    await database.query("BEGIN; PREPARE TRANSACTION 'live'");
    const older = `SELECT gid FROM (${blocks["prepared.sql"]!.replace(";", "")}) AS listed WHERE prepared < $1`;
    assert.deepEqual((await database.query(older, [clock[0]!.restart])).rows, [{ gid: "orphan" }]);
    for (const gid of ["orphan", "live"]) await database.query(`ROLLBACK PREPARED '${gid}'`);
    return "its prepare time distinguishes it from the orphan that's safe to roll back";
  });
  await testCase("the coordinator's log is gone, and you need another participant's outcome", async () => {
    const outcomes = [];
    for (const decision of ["ROLLBACK", "COMMIT"]) {
      await database.query("BEGIN; INSERT INTO commits VALUES ('trip-42'); PREPARE TRANSACTION 'trip-42'");
      outcomes.push(await outcome());
      await database.query(`${decision} PREPARED 'trip-42'`);
      outcomes.push(await outcome());
      assert.equal((await database.query(blocks["prepared.sql"]!)).rowCount, 0);
    }
    assert.deepEqual(outcomes, ["in doubt", "unknown: no commit under this ID", "in doubt", "committed"]);
    return "outcome.sql reports in doubt and committed, and unknown after a rollback";
  });
}

async function testWrongServer(
  database: Session,
  neighbor: Session,
  { blocks, testCase }: TrialContext,
): Promise<void> {
  await testCase("another database on the same server has a transaction with that gid", async () => {
    await neighbor.query(`${tables} COMMIT; BEGIN; PREPARE TRANSACTION 'trip-42'`);
    assert.equal(await queryOutcome(database, blocks["outcome.sql"]!), "committed");
    await neighbor.query("ROLLBACK PREPARED 'trip-42'");
    return "outcome.sql reports this database's outcome";
  });
  await testCase("the queries run on a standby, with a stub for pg_is_in_recovery", async () => {
    for (const name of ["prepared.sql", "outcome.sql"]) {
      const results = await database.query(blocks[name]!.replace("pg_is_in_recovery()", "true"));
      assert.match(JSON.stringify(results), /ask the primary/);
    }
    return "both say to ask the primary";
  });
}

async function testBranches(stuck: Session, committed: Session, context: TrialContext): Promise<void> {
  const quote = quoteRunbook(context, "resolving-an-in-doubt-transaction");
  const outcome = (id: string): Promise<string> =>
    queryOutcome(committed, context.blocks["outcome.sql"]!.replace("trip-42", id));
  const commit = (gid: string): string => quote("COMMIT PREPARED 'GID'").replace("GID", gid);
  await context.testCase("each branch has its own gid, and only one has committed", async () => {
    const book = "BEGIN; UPDATE rooms SET guest = 'Cy'; INSERT INTO commits VALUES ('dHJpcA==')";
    await stuck.query(`${book}; PREPARE TRANSACTION '1_dHJpcA==_MQ=='`);
    await committed.query(`${book}; PREPARE TRANSACTION '1_dHJpcA==_Mg=='`);
    await committed.query(commit("1_dHJpcA==_Mg=="));
    const { rows } = await stuck.query<{ gid: string; id: string }>(
      `SELECT gid, ${quote("split_part(gid, '_', 2)")} AS id FROM (${context.blocks["prepared.sql"]!.replace(";", "")}) AS listed`,
    );
    assert.match(await outcome(rows[0]!.gid), /^unknown/);
    assert.equal(await outcome(rows[0]!.id), "committed");
    await stuck.query(commit(rows[0]!.gid));
    for (const database of [stuck, committed]) {
      assert.equal((await database.query("UPDATE rooms SET guest = NULL WHERE guest = 'Cy'")).rowCount, 1);
    }
    return "the stuck gid read as unknown and the global ID as committed; both databases then had the change and took writes";
  });
}

async function testEnvironments(
  url: string,
  database: Session,
  { blocks, dir, testCase }: TrialContext,
): Promise<void> {
  const script = blocks["transaction-ages.sh"]!;
  const file = join(dir, "transactions.prom");
  await testCase("the outbox and sagas lines are deleted", async () => {
    const edited = script.replaceAll(/^.* FROM (?:outbox|sagas).*\n/gm, "");
    const { exitCode, stderr } = await runProgram("sh", ["-c", edited, "sh", file], { env: { DATABASE: url } });
    assert.equal(exitCode, 0, stderr);
    assert.match(readFileSync(file, "utf8"), /^prepared_transaction_oldest_seconds.* 0\n$/);
    return "the script reported the remaining age";
  });
  await testCase("a pooler hands the script's connection to the application afterward", async () => {
    const sql = script.split("<<'SQL'\n")[1]!.split("\nSQL\n")[0]!;
    const input = `${sql}\nSHOW statement_timeout; SHOW row_security;`;
    const { stdout } = await runProgram("psql", [url, "-XqAt", "-v", "ON_ERROR_STOP=1"], { input });
    assert.deepEqual(stdout.trim().split("\n").slice(-2), ["0", "on"]);
    return "the connection had its original settings";
  });
  await testCase("the server accepts the connection and then hangs", async () => {
    const server = createServer((socket) => socket.resume()).listen(0, "127.0.0.1");
    await once(server, "listening");
    const env = { DATABASE: `postgres://127.0.0.1:${(server.address() as AddressInfo).port}/shop` };
    const { exitCode } = await runProgram("sh", ["-c", script.replace("timeout 30", "timeout 1"), "sh", file], { env });
    server.close();
    assert.equal(exitCode, 124);
    return "the script timed out";
  });
  await testCase("row-level security hides the commits table's rows", async () => {
    await database.query(`BEGIN; CREATE ROLE on_call; GRANT SELECT ON commits TO on_call;
      ALTER TABLE commits ENABLE ROW LEVEL SECURITY; SET LOCAL ROLE on_call`);
    assert.match(await queryOutcome(database, blocks["outcome.sql"]!), /unknown: row-level/);
    return "outcome.sql reports unknown instead of rolled back";
  });
  await testCase("the default isolation level is serializable, and a prepared transaction aborts readers", async () => {
    const serializable = "SET default_transaction_isolation = serializable";
    const peer = await connect(url);
    await Promise.all([database.query(serializable), peer.query(serializable)]);
    await database.query("BEGIN; SELECT * FROM rooms");
    await peer.query("UPDATE rooms SET guest = 'Ben'");
    await database.query(`UPDATE sagas SET finished_at = now();
      INSERT INTO commits VALUES ('trip-43'); PREPARE TRANSACTION 'trip-43'`);
    await assert.rejects(peer.query("SELECT * FROM sagas"), /could not serialize/);
    const env = { DATABASE: url, PGOPTIONS: "-c default_transaction_isolation=serializable" };
    const { exitCode, stderr } = await runProgram("sh", ["-c", script, "sh", file], { env });
    assert.equal(exitCode, 0, stderr);
    assert.equal(await queryOutcome(peer, blocks["outcome.sql"]!.replace("trip-42", "trip-43")), "in doubt");
    await peer.end();
    return "the script and outcome.sql still work";
  });
}

export default trial({
  tools: ["postgresql", "psql"],
  async run(context) {
    const server = await startPostgres({ max_prepared_transactions: "5" });
    try {
      const url = await server.newDatabase();
      const database = await connect(url);
      await database.query(tables);
      await testAges(url, database, context);
      await testOutcomes(database, context);
      const neighbor = await connect(await server.newDatabase());
      await testWrongServer(database, neighbor, context);
      await testBranches(database, neighbor, context);
      await testEnvironments(url, database, context);
      await Promise.all([database.end(), neighbor.end()]);
    } finally {
      await server.stop();
    }
  },
});
