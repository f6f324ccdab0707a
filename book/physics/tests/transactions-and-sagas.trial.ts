import assert from "node:assert/strict";
import { connect, startPostgres, trial } from "@fieldbook/test-servers";
import type { TestPostgres, TrialContext } from "@fieldbook/test-servers";

type Session = Awaited<ReturnType<typeof connect>>;

const tables = `
  CREATE TABLE accounts (id int PRIMARY KEY, balance numeric NOT NULL);
  INSERT INTO accounts VALUES (42, 100);
  CREATE TABLE orders (id int PRIMARY KEY, customer int NOT NULL, item text NOT NULL);`;

/** Opens sessions on a new database that has the chapter's tables. */
async function open(server: TestPostgres, blocks: TrialContext["blocks"], count: number): Promise<Session[]> {
  const url = await server.newDatabase();
  const sessions = await Promise.all(Array.from({ length: count }, () => connect(url)));
  await sessions[0]!.query(tables + blocks["outbox.sql"]!);
  return sessions;
}

async function testWithdrawals(server: TestPostgres, { blocks, testCase, control }: TrialContext): Promise<void> {
  /** Runs ten withdrawals concurrently and returns how many were paid. */
  const countPaid = async (withdraw: (session: Session, waitForReads: () => Promise<void>) => Promise<boolean>) => {
    const sessions = await open(server, blocks, 10);
    let pendingReads = sessions.length;
    let openGate = (): void => {};
    const gate = new Promise<void>((resolve) => (openGate = resolve));
    const waitForReads = async (): Promise<void> => {
      if ((pendingReads -= 1) === 0) openGate();
      await gate;
    };
    const results = await Promise.all(sessions.map((session) => withdraw(session, waitForReads)));
    await Promise.all(sessions.map((session) => session.end()));
    return results.filter(Boolean).length;
  };
  await testCase("ten requests withdraw the whole balance at once", async () => {
    assert.equal(await countPaid(async (session) => (await session.query(blocks["withdraw.sql"]!)).rowCount === 1), 1);
    return "one was paid, and nine were rejected";
  });
  await testCase("the account doesn't exist", async () => {
    const missing = blocks["withdraw.sql"]!.replace("42", "43");
    assert.equal(await countPaid(async (session) => (await session.query(missing)).rowCount === 1), 0);
    return "nothing was paid";
  });
  await testCase("the amount is negative", async () => {
    const negative = blocks["withdraw.sql"]!.replaceAll("100", "(-100)");
    assert.equal(await countPaid(async (session) => (await session.query(negative)).rowCount === 1), 0);
    return "the withdrawal was rejected";
  });
  await testCase("the amount is a fraction that the balance column would round", async () => {
    const [session] = await open(server, blocks, 1);
    await session!.query("ALTER TABLE accounts ALTER balance TYPE bigint");
    assert.equal((await session!.query(blocks["withdraw.sql"]!.replaceAll("100", "1.4"))).rowCount, 0);
    await session!.end();
    return "the withdrawal was rejected";
  });
  await control("reading, checking, and writing in a transaction instead", async () => {
    const count = await countPaid(async (session, waitForReads) => {
      await session.query("BEGIN");
      const { rows } = await session.query<{ balance: string }>("SELECT balance FROM accounts WHERE id = 42");
      await waitForReads();
      const balance = Number(rows[0]!.balance);
      if (balance >= 100) await session.query("UPDATE accounts SET balance = $1 WHERE id = 42", [balance - 100]);
      await session.query("COMMIT");
      return balance >= 100;
    });
    assert.equal(count, 1, `${count} requests were paid from a balance that only covered one`);
  });
}

/** Wraps the chapter's statements for the shop and the relay. */
function outboxHelpers(blocks: TrialContext["blocks"]) {
  const order = blocks["order.sql"]!;
  const take = blocks["claim-messages.sql"]!;
  const placeOrder = (number: number): string => order.replaceAll("1001", String(number));
  /** Takes messages and returns their order IDs. The transaction stays open. */
  const begin = async (relay: Session): Promise<string[]> => {
    const results = (await relay.query(take)) as unknown as {
      rows: { aggregateid?: string }[];
    }[];
    return results.flatMap(({ rows }) => rows.flatMap((row) => row.aggregateid ?? []));
  };
  const send = async (relay: Session): Promise<string[]> => {
    const sent = await begin(relay);
    await relay.query("COMMIT");
    return sent;
  };
  return { order, placeOrder, begin, send };
}

async function testOutbox(server: TestPostgres, { blocks, testCase }: TrialContext): Promise<void> {
  const { order, placeOrder, begin, send } = outboxHelpers(blocks);
  await testCase("two orders are committed and sent", async () => {
    const [shop, relay] = await open(server, blocks, 2);
    await shop!.query(placeOrder(1));
    await shop!.query(placeOrder(2));
    assert.deepEqual([await send(relay!), await send(relay!)], [["1", "2"], []]);
    await Promise.all([shop!.end(), relay!.end()]);
    return "each message was taken once, the older one first";
  });
  await testCase("the relay crashes after sending", async () => {
    const [shop, relay, next] = await open(server, blocks, 3);
    await shop!.query(order);
    assert.deepEqual(await begin(relay!), ["1001"]);
    await relay!.end();
    assert.deepEqual(await send(next!), ["1001"]);
    await Promise.all([shop!.end(), next!.end()]);
    return "the next relay found the message again";
  });
  await testCase("claim-messages.sql is run as a script, with nothing to send the rows", async () => {
    const [shop, script, relay] = await open(server, blocks, 3);
    await shop!.query(order);
    await script!.query(blocks["claim-messages.sql"]!);
    await script!.end();
    assert.deepEqual(await send(relay!), ["1001"]);
    await Promise.all([shop!.end(), relay!.end()]);
    return "the message stayed in the outbox";
  });
  await testCase("the shop crashes before its transaction is committed", async () => {
    const [shop, relay] = await open(server, blocks, 2);
    await shop!.query(order.replace("COMMIT;", ""));
    await shop!.end();
    assert.deepEqual(await send(relay!), []);
    const { rowCount } = await relay!.query("SELECT 1 FROM orders");
    assert.equal(rowCount, 0);
    await relay!.end();
    return "there was neither an order nor a message";
  });
  await testCase("the shop retries an order that had already committed", async () => {
    const [shop, relay] = await open(server, blocks, 2);
    await shop!.query(order);
    await assert.rejects(shop!.query(order), /duplicate key/);
    assert.deepEqual(await send(relay!), ["1001"]);
    await Promise.all([shop!.end(), relay!.end()]);
    return "the retry failed, and there was only one message";
  });
}

async function testRelayFaults(server: TestPostgres, { blocks, testCase, control }: TrialContext): Promise<void> {
  const take = blocks["claim-messages.sql"]!.replace("'60s'", "'500ms'");
  const { placeOrder, send } = outboxHelpers(blocks);
  await testCase("a relay hangs while it holds the lock", async () => {
    const [shop, hung, next] = await open(server, blocks, 3);
    await shop!.query(placeOrder(1));
    await hung!.query(take);
    await next!.query("SET lock_timeout = '30s'");
    assert.deepEqual(await send(next!), ["1"]);
    await Promise.all([shop!.end(), next!.end()]);
    return "it was disconnected, and the next relay sent its message";
  });
  await testCase("a relay that has set transaction_timeout freezes while it's receiving a large batch", async () => {
    const [shop, frozen, next] = await open(server, blocks, 3);
    await shop!.query(placeOrder(1));
    await frozen!.query(blocks["claim-messages.sql"]!);
    frozen!.connection.stream.pause();
    const largeBatch = "SELECT repeat('x', 10000) FROM generate_series(1, 10000)";
    const pendingRead = assert.rejects(frozen!.query(`SET LOCAL transaction_timeout = '500ms'; ${largeBatch}`));
    await next!.query("SET lock_timeout = '30s'");
    assert.deepEqual(await send(next!), ["1"]);
    frozen!.connection.stream.resume();
    await Promise.all([pendingRead, shop!.end(), next!.end()]);
    return "it was disconnected, and the next relay sent its message";
  });
  await control("with a relay that returns its connection to a pool before it sends", async () => {
    const [shop, pooled] = await open(server, blocks, 2);
    await shop!.query(placeOrder(1));
    await pooled!.query(blocks["claim-messages.sql"]!);
    await pooled!.query(placeOrder(2));
    const sent = await send(shop!);
    await Promise.all([shop!.end(), pooled!.end()]);
    assert.deepEqual(sent, ["1", "2"], "the next request committed the delete, and the first message was lost");
  });
  await testCase("the database's clock steps back between two messages", async () => {
    const [shop, relay] = await open(server, blocks, 2);
    await shop!.query(placeOrder(1));
    await shop!.query("UPDATE outbox SET created_at = created_at + interval '1 minute'");
    await shop!.query(placeOrder(2));
    assert.deepEqual(await send(relay!), ["1", "2"]);
    await Promise.all([shop!.end(), relay!.end()]);
    return "they were still sent in order";
  });
}

async function testOrdering(server: TestPostgres, { blocks, testCase, control }: TrialContext): Promise<void> {
  const { placeOrder, begin, send } = outboxHelpers(blocks);
  await testCase("a second relay starts while the first is still sending", async () => {
    const [shop, first, second] = await open(server, blocks, 3);
    try {
      await shop!.query(placeOrder(1));
      await begin(first!);
      await shop!.query(placeOrder(2));
      await second!.query("SET lock_timeout = '100ms'");
      await assert.rejects(begin(second!), /lock timeout/, "the later message overtook the earlier one");
    } finally {
      await Promise.all([shop, first, second].map((session) => session!.end()));
    }
    return "it waited, so the later message couldn't overtake the earlier one";
  });
  await testCase("four relays split the messages by aggregateid", async () => {
    const [shop, ...relays] = await open(server, blocks, 5);
    for (let number = 1; number <= 20; number += 1) await shop!.query(placeOrder(number));
    const batches = await Promise.all(
      relays.map((relay, n) => {
        const take = blocks["claim-messages.sql"]!.replace("'outbox'", `'outbox ${n}'`);
        const filtered = take.replace("ORDER BY", `WHERE hashtext(aggregateid) & 3 = ${n} ORDER BY`);
        return outboxHelpers({ ...blocks, "claim-messages.sql": filtered }).begin(relay);
      }),
    );
    assert.deepEqual([batches.flat().length, new Set(batches.flat()).size], [20, 20]);
    await Promise.all([shop!, ...relays].map((session) => session.end()));
    return "no relay waited for another, and each message was taken once";
  });
  /** Inserts order 1 first but commits it last. Returns the order IDs that the relay sent. */
  const relayWithSlowCommit = async (read: (relay: Session) => Promise<string[]>): Promise<string[]> => {
    const [slow, fast, relay] = await open(server, blocks, 3);
    await slow!.query(placeOrder(1).replace("COMMIT;", ""));
    await fast!.query(placeOrder(2));
    const sent = await read(relay!);
    await slow!.query("COMMIT");
    sent.push(...(await read(relay!)));
    await Promise.all([slow, fast, relay].map((session) => session!.end()));
    return sent;
  };
  await testCase("an order is slow to commit, and a later one overtakes it", async () => {
    assert.deepEqual(await relayWithSlowCommit(send), ["2", "1"]);
    return "both messages were sent";
  });
  await control("reading everything after the last position that was sent", async () => {
    let last = "0";
    const sent = await relayWithSlowCommit(async (relay) => {
      const text = "SELECT position AS number, aggregateid FROM outbox WHERE position > $1 ORDER BY position";
      const { rows } = await relay.query<{ number: string; aggregateid: string }>(text, [last]);
      last = rows.at(-1)?.number ?? last;
      return rows.map((row) => row.aggregateid);
    });
    assert.equal(sent.length, 2, "the slow order's message was never sent");
  });
}

export default trial({
  tools: ["postgresql"],
  async run(context) {
    const server = await startPostgres();
    try {
      await testWithdrawals(server, context);
      await testOutbox(server, context);
      await testRelayFaults(server, context);
      await testOrdering(server, context);
    } finally {
      await server.stop();
    }
  },
});
