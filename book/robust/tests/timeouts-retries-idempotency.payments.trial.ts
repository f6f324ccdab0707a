import { openPool, runProgram, startPostgres, trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";

type Pool = ReturnType<typeof openPool>;
interface Database {
  query(text: string, values: readonly unknown[]): Promise<unknown>;
}
interface Request {
  readonly method: string;
  readonly url: string;
  readonly body: unknown;
}
interface Response {
  readonly status: number;
  readonly receipt?: string;
}
type Once = (
  pool: Pool,
  customer: string,
  key: string,
  request: Request,
  work: (database: Database) => Promise<Response>,
) => Promise<Response>;

const payment = (order: number): Request => ({
  method: "POST",
  url: `/orders/${order}/payment`,
  body: '{"amount":49.9}',
});

const load = async (file: string): Promise<Once> =>
  ((await import(pathToFileURL(file).href)) as { readonly once: Once }).once;

/** A payment service that uses the chapter's function. */
class Payments {
  readonly #pool: Pool;
  readonly #once: Once;

  constructor(pool: Pool, once: Once) {
    this.#pool = pool;
    this.#once = once;
  }

  async pay(
    customer: string,
    key: string,
    request: Request,
    duringWork = async (): Promise<void> => {},
  ): Promise<Response> {
    return this.#once(this.#pool, customer, key, request, async (database) => {
      const text = "INSERT INTO payments (customer, url) VALUES ($1, $2)";
      await database.query(text, [customer, request.url]);
      await duringWork();
      return { status: 200, receipt: `${customer}, ${request.url}` };
    });
  }

  async respond(customer: string, response: Response): Promise<Response> {
    return this.#once(this.#pool, customer, "77", payment(77), async () => response);
  }

  /** Counts a customer's payments. */
  async count(customer: string): Promise<number> {
    const text = "SELECT count(*)::int AS count FROM payments WHERE customer = $1";
    return (await this.#pool.query<{ count: number }>(text, [customer])).rows[0]!.count;
  }
}

/** Retries on a 409, as a client would until PostgreSQL has rolled back the previous attempt. */
async function payWithRetries(payments: Payments, customer: string): Promise<number> {
  let status = 409;
  for (let retries = 0; retries < 300 && status === 409; retries += 1) {
    await sleep(100);
    ({ status } = await payments.pay(customer, "77", payment(77)));
  }
  return status;
}

async function workOutlivesItsTimeout(once: Once, pool: Pool, customer: string): Promise<string> {
  const payments = new Payments(pool, once);
  const resumed = Promise.withResolvers<void>();
  let lateWrite: Promise<unknown> | undefined;
  const timeOut = async (database: Database): Promise<Response> => {
    lateWrite = resumed.promise.then(() => database.query("INSERT INTO payments (customer) VALUES ($1)", [customer]));
    throw new Error("timed out");
  };
  await assert.rejects(once(pool, customer, "77", payment(77), timeOut), /timed out/u);
  resumed.resolve();
  await Promise.allSettled([lateWrite]);
  assert.equal(await payWithRetries(payments, customer), 200);
  assert.equal(await payments.count(customer), 1, "the late write commits without a key, and the retry pays again");
  return "the late write fails, and the retry pays once";
}

async function unawaitedQueryFails(once: Once, pool: Pool): Promise<string> {
  const work = async (database: Database): Promise<Response> => {
    await database.query("INSERT INTO payments (customer) VALUES ($1)", ["sam"]);
    // The second query is queued after the response is stored, but before the commit.
    void Promise.allSettled([database.query("SELECT 1", []).then(() => database.query("SELECT 1 / 0", []))]);
    return { status: 200 };
  };
  await assert.rejects(once(pool, "sam", "77", payment(77), work), /nothing was committed/u);
  assert.equal(await new Payments(pool, once).count("sam"), 0);
  return "the call throws, instead of reporting a payment that was rolled back";
}

async function reusedKey(payments: Payments, customer: string): Promise<string> {
  await payments.pay(customer, "payment", payment(1));
  const { status, receipt } = await payments.pay(customer, "payment", payment(2));
  assert.equal(status, 422, `order 2 gets the receipt "${receipt ?? ""}", and nothing was paid`);
  return "it's rejected";
}

async function concurrentAttempts(payments: Payments, customer: string): Promise<string> {
  let hasWaited = false;
  const finished = Promise.withResolvers<void>();
  const started = Promise.withResolvers<void>();
  const first = payments.pay(customer, "slow", payment(1), async () => {
    started.resolve();
    await finished.promise;
  });
  await started.promise;
  // Finishes the first attempt even if the second one is blocked on it.
  const timer = setTimeout(() => {
    hasWaited = true;
    finished.resolve();
  }, 5_000);
  const { status } = await payments.pay(customer, "slow", payment(1));
  clearTimeout(timer);
  finished.resolve();
  await first;
  assert.ok(!hasWaited, "the retry holds a connection until the first attempt finishes");
  assert.equal(status, 409);
  assert.deepEqual(await payments.pay(customer, "slow", payment(1)), await first);
  assert.equal(await payments.count(customer), 1);
  return "the second is rejected immediately, and a third gets the receipt";
}

async function firstAttemptHangs(hanging: Payments, payments: Payments): Promise<string> {
  const started = Promise.withResolvers<void>();
  const resumed = Promise.withResolvers<void>();
  const first = hanging.pay("lee", "77", payment(77), async () => {
    started.resolve();
    await resumed.promise;
  });
  // On a very busy machine, the timeout can end the attempt before its work starts.
  await Promise.race([started.promise, first.catch(() => {})]);
  const status = await payWithRetries(payments, "lee");
  resumed.resolve();
  const [{ status: outcome }] = await Promise.allSettled([first]);
  assert.equal(status, 200, "every retry gets a 409");
  assert.deepEqual([outcome, await payments.count("lee")], ["rejected", 1]);
  return "PostgreSQL rolls it back, a retry pays, and the first attempt fails when it resumes";
}

/** Runs in a child process, because an unhandled connection error would crash this one. */
async function survivesDisconnect(dir: string, url: string): Promise<string> {
  const program = `import pg from "pg";
    const { once } = await import(${JSON.stringify(pathToFileURL(join(dir, "once.mjs")).href)});
    const pool = new pg.Pool({ connectionString: "${url}" });
    const pay = (work) => once(pool, "ida", "77", { method: "POST", url: "/", body: "" }, work);
    await pay(async (database) => {
      const ended = new Promise((resolve) => database.once("end", resolve));
      await Promise.all([ended, pool.query("SELECT pg_terminate_backend($1, 30000)", [database.processID])]);
    }).catch(() => console.log("failed"));
    console.log((await pay(async () => ({ status: 200 }))).status);
    await pool.end();`;
  const { stdout } = await runProgram(process.execPath, ["--input-type=module", "-e", program], {
    cwd: import.meta.dirname,
  });
  assert.equal(stdout, "failed\n200\n", "the process crashes");
  return "the attempt fails, the process survives, and the retry succeeds";
}

async function testEdgeCases(
  { dir, blocks, testCase }: TrialContext,
  payments: Payments,
  pool: Pool,
  url: string,
): Promise<void> {
  await testCase("the database connection drops mid-payment", () => survivesDisconnect(dir, url));
  await testCase("a key is reused with a different body or query string", async () => {
    await payments.pay("hal", "77", payment(77));
    for (const change of [{ body: '{"amount":99}' }, { url: `${payment(77).url}?tip=5` }])
      assert.equal((await payments.pay("hal", "77", { ...payment(77), ...change })).status, 422);
    return "it's rejected";
  });
  await testCase("the body is missing or is still a stream", async () => {
    for (const body of [undefined, new ReadableStream()])
      await assert.rejects(payments.pay("olga", "77", { ...payment(77), body }), TypeError);
    return "the call throws, instead of giving different requests the same hash";
  });
  await testCase("the customer is an empty string, or a promise that wasn't awaited", async () => {
    for (const customer of ["", Promise.resolve("tom") as unknown as string])
      await assert.rejects(payments.respond(customer, { status: 200 }), TypeError);
    return "the call throws, instead of letting all customers share their keys and receipts";
  });
  await testCase("ten retries of a finished payment arrive at the same time", async () => {
    const first = await payments.pay("pat", "77", payment(77));
    const retries = await Promise.all(Array.from({ length: 10 }, () => payments.pay("pat", "77", payment(77))));
    for (const retry of retries) assert.deepEqual(retry, first);
    return "they all get the receipt";
  });
  await testCase("the key is empty, or is a promise that wasn't awaited", async () => {
    for (const key of ["", Promise.resolve("77") as unknown as string])
      assert.equal((await payments.pay("joe", key, payment(77))).status, 400);
    assert.equal(await payments.count("joe"), 0);
    return "it's rejected, so a second payment can't be mistaken for a retry";
  });
  await testCase("the response contains a NUL character", async () => {
    const pay = (): Promise<Response> => payments.respond("mia", { status: 200, receipt: "a\0b" });
    assert.deepEqual(await pay(), await pay());
    return "it's stored, and the retry gets the same response";
  });
  await testCase("a client sends a 10 kB key", async () => {
    assert.equal((await payments.pay("ned", "k".repeat(10_000), payment(77))).status, 400);
    return "it's rejected";
  });
  await testCase("the work itself fails to get a lock", async () => {
    const takeLock = async (): Promise<void> => {
      await pool.query("DO $$ BEGIN LOCK payments NOWAIT; END $$");
    };
    await assert.rejects(payments.pay("kim", "77", payment(77), takeLock), { code: "55P03" });
    return "the caller gets that error, not a report that another attempt is running";
  });
  await testCase("the SQL file runs again eight days later", async () => {
    await pool.query("UPDATE idempotency_keys SET created = now() - interval '8 days' WHERE customer <> 'hal'");
    await pool.query(blocks["idempotency-keys.sql"]!);
    assert.deepEqual((await pool.query("SELECT customer FROM idempotency_keys")).rows, [{ customer: "hal" }]);
    return "only the expired keys are deleted";
  });
}

async function run(context: TrialContext): Promise<void> {
  const { dir, blocks, testCase, control } = context;
  const server = await startPostgres();
  const url = await server.newDatabase();
  const pool = openPool(url);
  try {
    await pool.query(blocks["idempotency-keys.sql"]!);
    await pool.query("CREATE TABLE payments (customer text, url text)");
    const loadVariant = async (file: string, part: string | RegExp, replacement: string): Promise<Once> => {
      writeFileSync(join(dir, file), blocks["once.mjs"]!.replace(part, replacement));
      return load(join(dir, file));
    };
    const once = await load(join(dir, "once.mjs"));
    const payments = new Payments(pool, once);

    await testCase("the response is lost, and the client retries", async () => {
      const responses = [await payments.pay("ann", "77", payment(77)), await payments.pay("ann", "77", payment(77))];
      assert.deepEqual(responses[1], responses[0]);
      assert.equal(await payments.count("ann"), 1);
      return "one payment, and the same receipt";
    });
    await testCase("two customers use the same key", async () => {
      const { receipt } = await payments.pay("bob", "77", payment(77));
      assert.deepEqual([receipt, await payments.count("bob")], ["bob, /orders/77/payment", 1]);
      return "both are charged, and each gets a separate receipt";
    });
    await testCase("a customer reuses a key for a different order with the same price", () =>
      reusedKey(payments, "carol"),
    );
    await testCase("two attempts arrive at the same time", () => concurrentAttempts(payments, "dan"));
    await testCase("the service fails in the middle of a payment", async () => {
      const crash = async (): Promise<void> => {
        throw new Error("out of memory");
      };
      await assert.rejects(payments.pay("eve", "77", payment(77), crash), /out of memory/u);
      assert.equal(await payments.count("eve"), 0);
      await payWithRetries(payments, "eve");
      assert.equal(await payments.count("eve"), 1);
      return "nothing is stored, and the next attempt pays";
    });
    await testEdgeCases(context, payments, pool, url);
    const hanging = await loadVariant("hanging.mjs", "'30s'", "'1s'");
    await testCase("the first attempt hangs, with the idle timeout set to 1 s", () =>
      firstAttemptHangs(new Payments(pool, hanging), payments),
    );
    await testCase("the work times out but keeps running", () => workOutlivesItsTimeout(once, pool, "quinn"));
    await testCase("a query that the work didn't await fails", () => unawaitedQueryFails(once, pool));
    const withRollback = await loadVariant("reusing.mjs", "failed = true;", 'await database.query("ROLLBACK");');
    await control("with ROLLBACK instead of closing the connection", () =>
      workOutlivesItsTimeout(withRollback, pool, "ray"),
    );
    const bodyOnly = await loadVariant("body-only.mjs", /\$\{method\} \$\{url\}/u, "");
    await control("with a hash of the body alone", () => reusedKey(new Payments(pool, bodyOnly), "frank"));
    const withoutLock = await loadVariant("blocking.mjs", /^.*pg_try_advisory_xact_lock.*\n/mu, "");
    await control("without the advisory lock", () => concurrentAttempts(new Payments(pool, withoutLock), "grace"));
  } finally {
    await pool.end();
    await server.stop();
  }
}

export default trial({ tools: ["postgresql"], run });
