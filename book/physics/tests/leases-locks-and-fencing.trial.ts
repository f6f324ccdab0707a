import assert from "node:assert/strict";
import { connect, runProgram, startPostgres, trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";

/** Runs SQL in a new session. @throws AssertionError with the database's error */
async function run(url: string, sql: string): Promise<string> {
  const args = [url, "-qAt", "-v", "ON_ERROR_STOP=1", "-c", sql];
  const { exitCode, stdout, stderr } = await runProgram("psql", args);
  assert.equal(exitCode, 0, /ERROR: +(?<error>.*)/u.exec(stderr)?.groups?.["error"] ?? stderr);
  return stdout.trim();
}

const readBalance = (url: string): Promise<string> => run(url, "SELECT balance FROM accounts");

interface Fixtures {
  readonly newAccount: (fence?: string) => Promise<string>;
  readonly buildWrite: (token: number, seq: number, balance: number | string) => string;
}

async function testPause({ newAccount, buildWrite }: Fixtures, { blocks, testCase }: TrialContext): Promise<void> {
  await testCase("the previous holder pauses in the middle of its transaction", async () => {
    const url = await newAccount(blocks["fence.sql"]!.replace("'10s'", "'500ms'"));
    const paused = await connect(url);
    await paused.query(buildWrite(33, 1, 110).replace("COMMIT;", ""));
    await run(url, `SET lock_timeout = '30s'; ${buildWrite(34, 1, "balance + 20")}`);
    await assert.rejects(paused.query("COMMIT"));
    assert.equal(await readBalance(url), "120");
    return "it's disconnected and rolled back, and the next holder continues";
  });
  await testCase("a holder that has set transaction_timeout pauses while it's receiving a large result", async () => {
    const url = await newAccount();
    const paused = await connect(url);
    await paused.query(buildWrite(33, 1, 110).replace("COMMIT;", ""));
    paused.connection.stream.pause();
    const largeRead = "SELECT repeat('x', 10000) FROM generate_series(1, 10000)";
    const pendingRead = assert.rejects(paused.query(`SET LOCAL transaction_timeout = '500ms'; ${largeRead}`));
    await run(url, `SET lock_timeout = '30s'; ${buildWrite(34, 1, "balance + 20")}`);
    paused.connection.stream.resume();
    await pendingRead;
    assert.equal(await readBalance(url), "120");
    return "it's disconnected and rolled back, and the next holder continues";
  });
  await testCase("a writer that skips the fence makes a deposit between the holder's read and write", async () => {
    const url = await newAccount();
    const holder = await connect(url);
    await holder.query(buildWrite(34, 1, 120).split("UPDATE accounts")[0]!);
    await assert.rejects(
      run(url, "SET lock_timeout = '50ms'; UPDATE accounts SET balance = balance + 5"),
      /lock timeout/u,
    );
    await holder.end();
    return "the deposit has to wait, so the holder can't overwrite it";
  });
}

async function testControls({ newAccount, buildWrite }: Fixtures, { blocks, control }: TrialContext): Promise<void> {
  await control("with a fence that compares only the tokens", async () => {
    const comparison = "(fences.token, fences.seq) < (p_token, p_seq)";
    const url = await newAccount(blocks["fence.sql"]!.replace(comparison, "fences.token <= p_token"));
    await run(url, buildWrite(34, 1, 120));
    await run(url, buildWrite(34, 2, 130));
    await run(url, buildWrite(34, 1, 120));
    assert.equal(await readBalance(url), "130", "the late duplicate overwrote the second write");
  });
  await control("with reads that skip the fence", async () => {
    const url = await newAccount();
    const balance = Number(await readBalance(url));
    await run(url, buildWrite(33, 1, "balance + 10"));
    await run(url, buildWrite(34, 1, balance + 10));
    assert.equal(await readBalance(url), "120", "the previous holder's write is lost");
  });
}

export default trial({
  tools: ["psql", "postgresql"],
  async run(context) {
    const { blocks, testCase } = context;
    const server = await startPostgres();
    /** Creates a database with the fence and a balance of 100. */
    const newAccount = async (fence = blocks["fence.sql"]!): Promise<string> => {
      const url = await server.newDatabase();
      await run(url, `${fence}; CREATE TABLE accounts (id int PRIMARY KEY, balance int)`);
      await run(url, "INSERT INTO accounts VALUES (7, 100)");
      return url;
    };
    /** Returns the chapter's transaction with a different token, sequence number, and balance. */
    const buildWrite = (token: number, seq: number, balance: number | string): string =>
      blocks["work.sql"]!.replace("34, 1", `${token}, ${seq}`).replace("120", String(balance));
    try {
      await testCase("two holders take the lock one after the other, with no faults", async () => {
        const url = await newAccount();
        await run(url, buildWrite(33, 1, 110));
        await run(url, buildWrite(34, 1, 120));
        await run(url, buildWrite(34, 2, 130));
        assert.equal(await readBalance(url), "130");
        return "all their writes succeed";
      });
      await testCase("a write from the previous holder arrives late", async () => {
        const url = await newAccount();
        await run(url, buildWrite(34, 1, 120));
        await assert.rejects(run(url, buildWrite(33, 1, 110)), /too late/u);
        assert.equal(await readBalance(url), "120");
        return "it's rejected";
      });
      await testCase("a duplicate of the holder's own first write arrives late", async () => {
        const url = await newAccount();
        await run(url, buildWrite(34, 1, 120));
        await run(url, buildWrite(34, 2, 130));
        await assert.rejects(run(url, buildWrite(34, 1, 120)), /too late/u);
        assert.equal(await readBalance(url), "130");
        return "it's rejected";
      });
      await testCase("the previous holder's transaction is still running", async () => {
        const url = await newAccount();
        const slowWrite = run(url, buildWrite(33, 1, 110).replace("COMMIT", "SELECT pg_sleep(2); COMMIT"));
        const countSleeping = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'";
        while ((await run(url, countSleeping)) !== "1");
        await run(url, buildWrite(34, 1, "balance + 10"));
        await slowWrite;
        assert.equal(await readBalance(url), "120");
        return "the next holder waits and sees its write";
      });
      await testCase("a stale holder's client ignores the fence's error and keeps sending statements", async () => {
        const url = await newAccount();
        await run(url, buildWrite(34, 1, 120));
        const { stderr } = await runProgram("psql", [url, "-qAt"], { input: buildWrite(33, 1, 110) });
        assert.match(stderr, /too late/u);
        assert.equal(await readBalance(url), "120");
        return "the whole transaction is rolled back";
      });
      await testCase("the lock service is rebuilt, and its tokens restart at 1", async () => {
        const url = await newAccount();
        await run(url, buildWrite(34, 1, 120));
        await assert.rejects(run(url, buildWrite(1, 1, 130)), /too late/u);
        return "the new holder is rejected with an error, and no data is lost";
      });
      await testPause({ newAccount, buildWrite }, context);
      await testControls({ newAccount, buildWrite }, context);
    } finally {
      await server.stop();
    }
  },
});
