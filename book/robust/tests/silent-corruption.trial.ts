import assert from "node:assert/strict";
import { connect, startPostgres, trial } from "@fieldbook/test-servers";
import type { TestPostgres, TrialContext } from "@fieldbook/test-servers";

type Session = Awaited<ReturnType<typeof connect>>;

const primaryKey = ", PRIMARY KEY (day, customer)";

/** Runs a scenario on a fresh database, and returns the gigabytes billed. The right total is 30. */
async function bill(
  server: TestPostgres,
  scenario: (first: Session, second: Session) => Promise<unknown>,
  key = primaryKey,
): Promise<number> {
  const url = await server.newDatabase();
  const [first, second, reader] = await Promise.all([connect(url), connect(url), connect(url)]);
  try {
    await reader.query(`
      CREATE TABLE usage_records (day date, customer int, gigabytes int);
      CREATE TABLE daily_usage (day date, customer int, gigabytes int${key});
      INSERT INTO usage_records VALUES ('2026-03-14', 1, 20), ('2026-03-14', 1, 2), ('2026-03-15', 1, 99);
      INSERT INTO daily_usage VALUES ('2026-03-13', 1, 8);`);
    await scenario(first, second);
    const { rows } = await reader.query<{ sum: string }>("SELECT sum(gigabytes) FROM daily_usage");
    return Number(rows[0]!.sum);
  } finally {
    await Promise.all([first, second, reader].map((session) => session.end()));
  }
}

async function testReruns(server: TestPostgres, { blocks, testCase, control }: TrialContext): Promise<void> {
  const job = blocks["replace-day.sql"]!;
  const [start, rest] = job.split(/(?=INSERT)/) as [string, string];
  await testCase("the job runs twice", async () => {
    assert.equal(await bill(server, (session) => session.query(job + job)), 30);
    return "the day was counted once, and other days didn't change";
  });
  await testCase("a rerun crashes after the DELETE", async () => {
    assert.equal(await bill(server, (session) => session.query(job + start).then(() => session.end())), 30);
    return "the earlier rows were still there";
  });
  await testCase("a record arrives late, and the job is rerun", async () => {
    const late = "INSERT INTO usage_records VALUES ('2026-03-14', 1, 5); COMMIT;";
    assert.equal(await bill(server, (session) => session.query(job + late + job)), 35);
    return "the total included it";
  });
  await testCase("some or all of the day's input has expired", async () => {
    for (const rows of ["gigabytes = 2", "true"]) {
      const rerun = `${job} DELETE FROM usage_records WHERE ${rows}; COMMIT; ${job}`;
      assert.equal(await bill(server, (session) => assert.rejects(session.query(rerun), /would shrink/)), 30);
    }
    return "the rerun failed, and the totals didn't change";
  });
  await testCase("one customer's input has expired, and another's arrives late", async () => {
    const rerun = `${job} UPDATE usage_records SET customer = 2, gigabytes = 50; COMMIT; ${job}`;
    assert.equal(await bill(server, (session) => assert.rejects(session.query(rerun), /would shrink/)), 30);
    return "the rerun failed, and the totals didn't change";
  });
  const overlap = async (first: Session, second: Session): Promise<void> => {
    await first.query(start);
    await second.query(job);
    await first.query(rest);
  };
  await testCase("two runs overlap", async () => {
    assert.equal(await bill(server, (first, second) => assert.rejects(overlap(first, second), /duplicate key/)), 30);
    return "one failed, and the day was counted once";
  });
  await control("two runs overlap, without the primary key", async () => {
    assert.equal(await bill(server, overlap, ""), 30, "the day was counted twice");
  });
}

export default trial({
  tools: ["postgresql"],
  async run(context) {
    const server = await startPostgres();
    try {
      await testReruns(server, context);
    } finally {
      await server.stop();
    }
  },
});
