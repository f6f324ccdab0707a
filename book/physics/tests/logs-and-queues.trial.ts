import assert from "node:assert/strict";
import { connect, startPostgres, trial } from "@fieldbook/test-servers";
import type { TestPostgres, TrialContext } from "@fieldbook/test-servers";
import { quoteRunbook } from "../../tests/runbook.fixture.ts";

type Session = Awaited<ReturnType<typeof connect>>;

const accountsTable = `
  CREATE TABLE accounts (id int PRIMARY KEY, balance numeric NOT NULL);
  INSERT INTO accounts VALUES (42, 0);`;

/** Runs statements on a fresh database and returns account 42's final balance. */
class Ledger {
  readonly #server: TestPostgres;
  readonly #tables: string;

  constructor(server: TestPostgres, blocks: TrialContext["blocks"]) {
    this.#server = server;
    this.#tables = `${accountsTable} ${blocks["payments.sql"]!} ${blocks["positions.sql"]!} ${blocks["attempts.sql"]!}
      INSERT INTO positions VALUES ('payments', 'payments', 3, 1234)`;
  }

  async balanceAfter(scenario: (session: Session, peer: Session) => Promise<void>): Promise<number> {
    const url = await this.#server.newDatabase();
    const [session, peer, observer] = await Promise.all([connect(url), connect(url), connect(url)]);
    await observer.query(this.#tables);
    await scenario(session, peer);
    const { rows } = await observer.query<{ balance: string }>("SELECT balance FROM accounts WHERE id = 42");
    await Promise.all([session, peer, observer].map((client) => client.end()));
    return Number(rows[0]!.balance);
  }

  runInOrder(...statements: string[]): Promise<number> {
    return this.balanceAfter(async (session) => {
      for (const statement of statements) await session.query(statement);
    });
  }

  /** Starts the second statement before the first one commits. */
  runConcurrently(first: string, second = first): Promise<number> {
    return this.balanceAfter(async (session, peer) => {
      await session.query("BEGIN");
      await session.query(first);
      const pending = peer.query(second);
      await session.query("COMMIT");
      await pending;
    });
  }

  /** Disconnects without a COMMIT, like a killed process, then retries on another connection. */
  crashAndRetry(statement: string): Promise<number> {
    return this.balanceAfter(async (session, peer) => {
      await session.query("BEGIN");
      await session.query(statement);
      await session.end();
      await peer.query(statement);
    });
  }
}

async function testOffsets(ledger: Ledger, apply: string, { testCase, control }: TrialContext): Promise<void> {
  await testCase("a consumer applies two records in a row", async () => {
    assert.equal(await ledger.runInOrder(apply, apply.replaceAll("1234", "1235")), 200);
    return "both were credited";
  });
  await testCase("the consumer crashes before its transaction commits", async () => {
    assert.equal(await ledger.crashAndRetry(apply), 100);
    return "the next consumer found the old offset, and the account was credited once";
  });
  await testCase("the first record in a new partition is delivered twice", async () => {
    const first = apply.replace("3, 1234", "4, 0");
    assert.equal(await ledger.runConcurrently(first), 100);
    return "it was applied once, even though the partition had no offset yet";
  });
  await testCase("a consumer that has lost its partition also applies the record", async () => {
    assert.equal(await ledger.runConcurrently(apply), 100);
    return "the second attempt changed nothing";
  });
  await testCase("a second consumer group reads the same partition", async () => {
    assert.equal(await ledger.runInOrder(apply, apply.replace("('payments',", "('bonuses',")), 200);
    return "each group kept its own offset";
  });
  await testCase("a record has no account, or its amount is NULL or NaN", async () => {
    const balance = await ledger.balanceAfter(async (session) => {
      for (const bad of [apply.replace("42", "NULL"), apply.replace("100", "NULL"), apply.replace("100", "'NaN'")]) {
        await assert.rejects(session.query(bad), /violates/);
      }
      await session.query(apply);
    });
    assert.equal(balance, 100);
    return "the statement failed without advancing the offset";
  });
  await testCase("the partition's offsets pass the 32-bit limit", async () => {
    const balance = await ledger.balanceAfter(async (session) => {
      for (const offset of [2 ** 31 - 1, 2 ** 31]) await session.query(apply.replace("1234", "$1"), [offset]);
    });
    assert.equal(balance, 200);
    return "both records were credited";
  });
  await control("without the check against the stored offset", async () => {
    const balance = await ledger.runConcurrently(
      apply.replace("WHERE positions.next_offset < excluded.next_offset", ""),
    );
    assert.equal(balance, 100, `the account got ${balance} for a payment of 100`);
  });
}

async function testRecovery(ledger: Ledger, { blocks, testCase, control }: TrialContext): Promise<void> {
  const apply = blocks["keep-position.sql"]!;
  const move = blocks["move-position.sql"]!;
  await testCase("a record is for an account that doesn't exist yet", async () => {
    const balance = await ledger.balanceAfter(async (session) => {
      await session.query("DELETE FROM accounts");
      await assert.rejects(session.query(apply), /not-null/);
      await session.query("INSERT INTO accounts VALUES (42, 0)");
      await session.query(apply);
    });
    assert.equal(balance, 100);
    return "the statement failed without advancing the offset, and the retry was credited";
  });
  await control("with two threads on one partition", async () => {
    const balance = await ledger.runInOrder(apply.replace("1234", "1235"), apply);
    assert.equal(balance, 200, "the earlier record looked like a duplicate and was lost");
  });
  await testCase("a record is skipped with move-position.sql", async () => {
    assert.equal(await ledger.runInOrder(move, apply, apply.replace("1234", "1235")), 100);
    return "only the next record was applied";
  });
  await testCase("move-position.sql runs again after the consumer has moved on", async () => {
    const next = apply.replace("1234", "1235");
    const balance = await ledger.balanceAfter(async (session) => {
      await session.query(move + next);
      await assert.rejects(session.query(move), /nothing was skipped/);
      await session.query("ROLLBACK");
      await session.query(next);
    });
    assert.equal(balance, 100);
    return "it failed, and nothing was applied twice";
  });
  await testCase("move-position.sql would skip unprocessed records or has the wrong partition", async () => {
    const balance = await ledger.balanceAfter(async (session) => {
      for (const badMove of [move.replace("1234", "1240"), move.replace(", 3)", ", 4)")]) {
        await assert.rejects(session.query(badMove), /nothing was skipped/);
        await session.query("ROLLBACK");
      }
      await session.query(apply);
    });
    assert.equal(balance, 100);
    return "it failed, and the offset didn't move";
  });
}

async function testGapsAndReplays(ledger: Ledger, { blocks, testCase, control }: TrialContext): Promise<void> {
  const apply = blocks["keep-position.sql"]!;
  const move = blocks["move-position.sql"]!;
  const skip = (badRecord: number): string =>
    move.replace("1234", String(badRecord)).replace(":= bad_record", ":= 1234");
  await testCase("compaction left a large gap before the bad record", async () => {
    assert.equal(
      await ledger.runInOrder(skip(9000), apply.replace("1234", "9000"), apply.replace("1234", "9001")),
      100,
    );
    return "with skip_from, one run skipped the gap and the record";
  });
  await testCase("skip_from is past the bad record", async () => {
    await assert.rejects(ledger.runInOrder(skip(1000)), /nothing was skipped/);
    return "it failed instead of rewinding the consumer";
  });
  await testCase("move-position.sql runs in a session with autocommit off", async () => {
    assert.equal(await ledger.runInOrder("BEGIN", move, "ROLLBACK", apply), 0);
    return "the skip was committed";
  });
  const rewind = "UPDATE positions SET next_offset = 1234";
  const reusesOffset = apply.replace(/\b100\b/, "5");
  await testCase("the log loses an applied record, and a new one gets its offset", async () => {
    assert.equal(await ledger.runInOrder(apply, rewind, reusesOffset), 105);
    return "with next_offset set back, the new record was credited";
  });
  await control("without setting next_offset back after the log loses a record", async () => {
    assert.equal(await ledger.runInOrder(apply, reusesOffset), 105, "the new record looked like a duplicate");
  });
}

async function testRedo(ledger: Ledger, context: TrialContext): Promise<void> {
  const { blocks, testCase, control } = context;
  const quote = quoteRunbook(context, "redoing-a-day-of-bad-results");
  const [apply, rewind] = [blocks["keep-position.sql"]!, blocks[quote("rewind.sql")]!];
  const offsets = Array.from({ length: 10 }, (_, index) => String(1234 + index));
  const withBug = (day: readonly string[]): string[] =>
    day.map((sql, index) => (index < 2 ? sql.replace(/\b100\b/, "7") : sql));
  const day = offsets.map((offset) => apply.replace("1234", offset));
  const reverseBad = "UPDATE accounts SET balance = balance - 14";
  await testCase("two of ten payments were wrong, and the day is redone twice with stored offsets", async () => {
    const bystanders = [
      apply.replace("1234", "1233"),
      apply.replace("3, 1234", "4, 1234"),
      apply.replace("('payments',", "('bonuses',"),
      apply.replace("'payments', 3", "'refunds', 3"),
    ];
    const before = ["DELETE FROM positions", ...bystanders, ...withBug(day)];
    assert.equal(await ledger.runInOrder(...before, rewind, rewind, ...day, rewind, ...day), 1400);
    return "each was paid once, and earlier offsets and other partitions, topics, and groups kept their results";
  });
  await testCase("rewind.sql is given an offset that the consumer hasn't reached", async () => {
    assert.equal(await ledger.runInOrder(rewind.replace("1234", "9000"), ...day), 1000);
    return "no records were skipped";
  });
  await control("reversing only the bad results in step 4, with stored offsets", async () => {
    const balance = await ledger.runInOrder(
      ...withBug(day),
      reverseBad,
      "UPDATE positions SET next_offset = 1234",
      ...day,
    );
    assert.equal(balance, 1000, `ten payments of 100 came to ${balance}`);
  });
  await testCase("the same day is redone with idempotency keys", async () => {
    const keyed = offsets.map((offset) => blocks["pay-once.sql"]!.replace("5678", offset));
    const reverse = `${reverseBad}; DELETE FROM payments WHERE amount = 7`;
    assert.equal(await ledger.runInOrder(...withBug(keyed), reverse, ...keyed), 1000);
    return "each was paid once";
  });
  await testCase("the bug had dead-lettered a record", async () => {
    const count = blocks["count-attempt.sql"]!;
    await ledger.balanceAfter(async (session) => {
      await session.query(count.repeat(4));
      await session.query(
        quote("DELETE FROM attempts WHERE (consumer_group, topic, partition_id) = ('payments', 'payments', 3)"),
      );
      assert.deepEqual((await session.query(count)).rows, [{ attempt_count: 1 }]);
    });
    return "after step 5, its replay counted as a first attempt";
  });
}

async function testKeys(ledger: Ledger, payment: string, { testCase, control }: TrialContext): Promise<void> {
  await testCase("one producer sends two invoices, and another reuses an invoice number", async () => {
    const otherPayments = [payment.replace("invoice-5678", "invoice-5679"), payment.replace("'billing'", "'travel'")];
    assert.equal(await ledger.runInOrder(payment, ...otherPayments), 300);
    return "all three were paid";
  });
  await testCase("the receiver crashes, and the payment is sent again", async () => {
    assert.equal(await ledger.crashAndRetry(payment), 100);
    return "it was paid once";
  });
  await testCase("the same payment arrives twice at the same time", async () => {
    assert.equal(await ledger.runConcurrently(payment), 100);
    return "the second one waited and changed nothing";
  });
  await testCase("the account doesn't exist", async () => {
    await assert.rejects(ledger.runInOrder(payment.replace("42", "43")), /not-null/);
    return "the payment was rejected, and its key wasn't used up";
  });
  await testCase("a different payment reuses a key", async () => {
    const secondAccount = "INSERT INTO accounts VALUES (43, 0)";
    for (const conflicting of [payment.replace("100", "250"), payment.replace("42", "43")]) {
      await assert.rejects(ledger.runInOrder(secondAccount, payment, conflicting), /column "key".*not-null/);
    }
    return "it failed instead of being treated as a duplicate";
  });
  await testCase("the key or producer is empty, or the amount is negative, infinite, or NaN", async () => {
    const amounts = ["-100", "'NaN'", "'Infinity'"].map((amount) => payment.replace("100", amount));
    for (const bad of [payment.replace("invoice-5678", ""), payment.replace("billing", ""), ...amounts]) {
      await assert.rejects(ledger.runInOrder(bad), /check constraint/);
    }
    return "the payment was rejected";
  });
  await control("with a new key for each attempt", async () => {
    const balance = await ledger.runConcurrently(payment, payment.replace("invoice-5678", "invoice-5678-again"));
    assert.equal(balance, 100, `the account got ${balance} for an invoice of 100`);
  });
}

async function testNewAccount(ledger: Ledger, { blocks, testCase, control }: TrialContext): Promise<void> {
  /** Pauses the statement after it takes its snapshot, creates the account, and retries the statement. */
  const raceWithCreate = (statement: string): Promise<number> =>
    ledger.balanceAfter(async (session, peer) => {
      await peer.query(`DELETE FROM accounts; SELECT pg_advisory_lock(1);
        CREATE FUNCTION pause() RETURNS trigger LANGUAGE plpgsql
          AS 'BEGIN PERFORM pg_advisory_xact_lock(1); RETURN NULL; END';
        CREATE TRIGGER pause BEFORE INSERT ON positions EXECUTE FUNCTION pause();
        CREATE TRIGGER pause BEFORE INSERT ON payments EXECUTE FUNCTION pause()`);
      const attempt = session.query(statement).catch((error: unknown) => assert.match(String(error), /not-null/));
      while ((await peer.query("SELECT FROM pg_locks WHERE NOT granted")).rowCount === 0);
      await peer.query("INSERT INTO accounts VALUES (42, 0)");
      await peer.query("SELECT pg_advisory_unlock(1)");
      await attempt;
      await session.query(statement);
    });
  /** Replaces the account while the statement waits for its row, and retries the statement. */
  const raceWithRecreate = (statement: string): Promise<number> =>
    ledger.balanceAfter(async (session, peer) => {
      await peer.query("BEGIN; DELETE FROM accounts; INSERT INTO accounts VALUES (42, 0)");
      const attempt = session.query(statement).catch((error: unknown) => assert.match(String(error), /not-null/));
      while ((await peer.query("SELECT FROM pg_locks WHERE NOT granted")).rowCount === 0);
      await peer.query("COMMIT");
      await attempt;
      await session.query(statement);
    });
  for (const file of ["keep-position.sql", "pay-once.sql"]) {
    await testCase(`the account is created while ${file} is running`, async () => {
      assert.equal(await raceWithCreate(blocks[file]!), 100);
      return "the statement failed, and the retry was credited";
    });
    await testCase(`the account is deleted and recreated while ${file} is running`, async () => {
      assert.equal(await raceWithRecreate(blocks[file]!), 100);
      return "the statement failed, and the retry was credited";
    });
    await control(`${file} without FOR KEY SHARE`, async () => {
      const balance = await raceWithRecreate(blocks[file]!.replace(" FOR KEY SHARE", ""));
      assert.equal(balance, 100, "the payment was recorded but never credited");
    });
    await control(`${file} with only the foreign key`, async () => {
      const balance = await raceWithCreate(
        blocks[file]!.replace("(SELECT id FROM accounts WHERE id = 42 FOR KEY SHARE)", "42"),
      );
      assert.equal(balance, 100, "the payment was recorded but never credited");
    });
  }
}

async function testCounting(ledger: Ledger, { blocks, testCase, control }: TrialContext): Promise<void> {
  const count = blocks["count-attempt.sql"]!;
  const clear = blocks["clear-attempts.sql"]!;
  /** Rereads a batch after each crash, up to ten times. Returns the dead-lettered records once it gets through. */
  const consume = async (poison: readonly number[], { begin = "", afterSuccess = clear } = {}) => {
    let deadLettered: number[] | undefined;
    await ledger.balanceAfter(async (session) => {
      const readBatch = async (): Promise<number[] | undefined> => {
        const dead: number[] = [];
        for (const record of [1233, 1234, 1235, 1236]) {
          const { rows } = await session.query<{ attempt_count: number }>(count.replace("1234", String(record)));
          if (rows[0]!.attempt_count > 3) dead.push(record);
          else if (poison.includes(record)) return undefined;
          else await session.query(afterSuccess.replace("1234", String(record)));
        }
        return dead;
      };
      for (let start = 0; start < 10 && deadLettered === undefined; start += 1) {
        await session.query(begin);
        deadLettered = await readBatch();
        await session.query("ROLLBACK");
      }
    });
    return deadLettered;
  };
  await testCase("a record crashes its consumer, which rereads the batch each time", async () => {
    assert.deepEqual(await consume([1234]), [1234]);
    return "only that record was dead-lettered";
  });
  await testCase("one batch has two poison messages", async () => {
    assert.deepEqual(await consume([1234, 1236]), [1234, 1236]);
    return "both were dead-lettered, and the others were processed";
  });
  await control("without clearing the count after a success", async () => {
    assert.deepEqual(await consume([1234], { afterSuccess: "" }), [1234], "a good record was dead-lettered too");
  });
  await control("counting in the same transaction as the work", async () => {
    const deadLettered = await consume([1234], { begin: "BEGIN" });
    assert.ok(deadLettered !== undefined, "each crash rolled back the count, so the record was retried forever");
  });
}

export default trial({
  tools: ["postgresql"],
  async run(context) {
    const server = await startPostgres();
    try {
      const ledger = new Ledger(server, context.blocks);
      await testOffsets(ledger, context.blocks["keep-position.sql"]!, context);
      await testRecovery(ledger, context);
      await testGapsAndReplays(ledger, context);
      await testRedo(ledger, context);
      await testKeys(ledger, context.blocks["pay-once.sql"]!, context);
      await testNewAccount(ledger, context);
      await testCounting(ledger, context);
    } finally {
      await server.stop();
    }
  },
});
