import { openPool, startPostgres, trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

type Pool = ReturnType<typeof openPool>;
type Activity = (key: string) => unknown;
type Workflow = (context: {
  step: (name: string, activity: Activity) => Promise<unknown>;
  patched: (name: string) => Promise<boolean>;
}) => Promise<unknown>;
type Shop = Readonly<Record<string, Activity>>;

interface Snippets {
  run(this: void, db: Pool, id: string, workflow: Workflow): Promise<unknown>;
  order(this: void, shop: Shop): Workflow;
  checkReplay(this: void, workflow: Workflow, histories: Readonly<Record<string, unknown>>): Promise<void>;
}

const oldSteps = ["reserve", "notify", "charge", "ship"];
const newSteps = ["reserve", "charge", "ship"];
const statuses: Readonly<Record<string, string>> = {
  reserve: "reserved",
  notify: "sent",
  charge: "paid",
  ship: "shipped",
  release: "released",
};

/** A shop that logs the key of every call. The first call to `failsAfter` takes effect and then throws. */
function makeShop(failsAfter?: string): { shop: Shop; calls: string[] } {
  const calls: string[] = [];
  const activity = (name: string) => (key: string) => {
    const isFirst = !calls.includes(key);
    calls.push(key);
    if (name === failsAfter && isFirst) throw new Error("The worker crashed");
    return { status: statuses[name] };
  };
  return { shop: Object.fromEntries(Object.keys(statuses).map((name) => [name, activity(name)])), calls };
}

/** A workflow without version markers. */
const sequence =
  (names: readonly string[], shop: Shop): Workflow =>
  async ({ step }) => {
    for (const name of names) await step(name, shop[name]!);
  };

async function testEngine(context: TrialContext, db: Pool, { run, order }: Snippets): Promise<void> {
  await context.testCase("the worker fails after each activity, before its result is recorded", async () => {
    for (const name of newSteps) {
      const { shop, calls } = makeShop(name);
      await assert.rejects(run(db, name, order(shop)), /crashed/u);
      assert.deepEqual(await run(db, name, order(shop)), { status: "paid" });
      assert.deepEqual(await run(db, name, order(shop)), { status: "paid" });
      const expected = newSteps.flatMap((step) => (step === name ? [step, step] : [step]));
      assert.deepEqual(
        calls,
        expected.map((step) => `${name}/${step}`),
      );
    }
    return "only that activity runs again, with the same key, and a finished order runs nothing";
  });
  await context.testCase("two workers run the same step at once and get different results", async () => {
    const bothStarted = Promise.withResolvers<void>();
    let started = 0;
    const pick = async (): Promise<number> => {
      const attempt = (started += 1);
      if (attempt === 2) bothStarted.resolve();
      await bothStarted.promise;
      return attempt;
    };
    const results: unknown[] = [];
    const workflow: Workflow = async ({ step }) => results.push(await step("pick", pick));
    await Promise.all([run(db, "race", workflow), run(db, "race", workflow)]);
    assert.deepEqual(results, [results[0], results[0]]);
    return "both continue with the result that was recorded first";
  });
  await context.testCase("a workflow reuses a step's name, or catches a step's error", async () => {
    const { shop, calls } = makeShop("ship");
    await assert.rejects(run(db, "loop", sequence(["charge", "charge"], shop)), /Two steps are named charge/u);
    const catchingWorkflow: Workflow = async ({ step }) =>
      step("ship", shop.ship!).catch(async () => step("x", shop.charge!));
    await assert.rejects(run(db, "catch", catchingWorkflow), /don't catch its errors/u);
    assert.deepEqual(calls, ["loop/charge", "catch/ship"]);
    return "it fails before the next activity runs";
  });
}

async function testBadInput(context: TrialContext, db: Pool, { run, order, checkReplay }: Snippets): Promise<void> {
  await context.testCase("the card is declined, or the item is sold out", async () => {
    const { shop, calls } = makeShop();
    await run(db, "declined", order({ ...shop, charge: () => ({ status: "declined" }) }));
    await run(db, "sold-out", order({ ...shop, reserve: () => ({ status: "sold-out" }) }));
    assert.deepEqual(calls, ["declined/reserve", "declined/release"]);
    return "nothing ships, and the declined order releases its stock";
  });
  await context.testCase("the charge returns an HTTP error, or nothing, instead of throwing", async () => {
    const { shop, calls } = makeShop();
    for (const result of [{ status: 402, text: "" }, new Response(null, { status: 500 }), undefined])
      await assert.rejects(run(db, "http", order({ ...shop, charge: () => result })), /charge returned status/u);
    assert.deepEqual(calls, ["http/reserve"]);
    await run(db, "http", order(shop));
    assert.deepEqual(calls, ["http/reserve", "http/charge", "http/ship"]);
    return "nothing ships until a retry of the charge succeeds";
  });
  await context.testCase("the workflow ID is empty or missing", async () => {
    const { shop, calls } = makeShop();
    for (const id of ["", undefined]) await assert.rejects(run(db, id!, order(shop)), /workflow ID/u);
    assert.deepEqual(calls, []);
    return "it fails before any activity runs";
  });
  await context.testCase("a step is named done, and its result contains a NUL character", async () => {
    assert.equal(await run(db, "nul", ({ step }) => step("done", () => "a\0b")), "a\0b");
    return "the result is recorded";
  });
  await context.testCase("the replay test checks an unfinished workflow that wraps its errors", async () => {
    const workflow: Workflow = (runtime) =>
      order(makeShop().shop)(runtime).catch((error: unknown) => Promise.reject(new Error("Failed", { cause: error })));
    await checkReplay(workflow, { running: [{ name: "reserve", result: null }] });
    return "it passes";
  });
}

async function testVersions(context: TrialContext, db: Pool, { run, order, checkReplay }: Snippets): Promise<void> {
  const upgradeTest = (prefix: string, newCode: (shop: Shop) => Workflow) => async () => {
    for (const name of oldSteps) {
      const id = `${prefix}-${name}`;
      const { shop, calls } = makeShop(name);
      await assert.rejects(run(db, id, sequence(oldSteps, shop)), /crashed/u);
      await run(db, id, newCode(shop)).catch((error: Error) => assert.fail(error.message));
      assert.deepEqual(
        [...new Set(calls)].filter((key) => !key.endsWith("/notify")),
        newSteps.map((step) => `${id}/${step}`),
      );
    }
    return "every order finishes, with one key per activity";
  };
  const unmarked = (shop: Shop): Workflow => sequence(newSteps, shop);
  await context.testCase("the new code resumes old orders that stopped at each step", upgradeTest("marked", order));
  await context.control("resuming the same orders without the marker", upgradeTest("unmarked", unmarked));
  await context.testCase("the code is rolled back after a marker was recorded", async () => {
    const { shop, calls } = makeShop("ship");
    await assert.rejects(run(db, "rollback", order(shop)), /crashed/u);
    await assert.rejects(run(db, "rollback", sequence(oldSteps, shop)), /Nondeterminism/u);
    assert.equal(calls.length, 3);
    return "the order stops with a nondeterminism error and repeats nothing";
  });
  await context.testCase("old and new journals are replayed against three versions of the code", async () => {
    await run(db, "finished", sequence(oldSteps, makeShop().shop));
    const load = async (id: string): Promise<unknown> =>
      (await db.query("SELECT name, result FROM journal WHERE workflow = $1 ORDER BY position", [id])).rows;
    const finished = await load("finished");
    const running = await load("rollback");
    const { shop, calls } = makeShop();
    await checkReplay(order(shop), { finished, running });
    await assert.rejects(checkReplay(unmarked(shop), { finished }), /finished: Nondeterminism/u);
    await assert.rejects(checkReplay(sequence(oldSteps.slice(0, -1), shop), { finished }), /the journal has ship/u);
    assert.deepEqual(calls, []);
    return "the marked change passes, deleting a middle or last step fails, and no activity runs";
  });
  await context.testCase(
    "the replay test gets no journals, an empty one, or a query result instead of its rows",
    async () => {
      await assert.rejects(checkReplay(order(makeShop().shop), {}), /no histories/u);
      await assert.rejects(checkReplay(order(makeShop().shop), { a: [] }), /non-empty array/u);
      await assert.rejects(checkReplay(order(makeShop().shop), { a: { rows: [] } }), /non-empty array/u);
      return "it fails instead of passing";
    },
  );
}

async function testMisuse(context: TrialContext, db: Pool, { run, order, checkReplay }: Snippets): Promise<void> {
  await context.testCase("the replay test gets a journal with a marker, and every result was scrubbed", async () => {
    const names = ["reserve", "(patch) drop-notify", "charge", "ship", "(end)"];
    await checkReplay(order(makeShop().shop), { scrubbed: names.map((name) => ({ name, result: null })) });
    return "the marker still selects the new path, and the test passes";
  });
  await context.testCase("a step's name isn't a string, or has a slash that could make two keys collide", async () => {
    for (const name of [7 as unknown as string, "7/charge"]) {
      const workflow: Workflow = ({ step }) => step(name, () => assert.fail("The activity ran"));
      await assert.rejects(run(db, "names", workflow), /no slash/u);
    }
    return "it fails before the activity runs";
  });
  await context.testCase("a workflow checks the same marker twice", async () => {
    const workflow: Workflow = async ({ step, patched }) => {
      const first = await patched("v2");
      await step("charge", () => null);
      return [first, await patched("v2")];
    };
    await db.query("INSERT INTO journal VALUES ('twice-old', 0, 'charge', 'null')");
    assert.deepEqual(await run(db, "twice-old", workflow), [false, false]);
    assert.deepEqual(await run(db, "twice-new", workflow), [true, true]);
    return "an old workflow takes the old path both times, and a new one takes the new path";
  });
  await context.testCase("a marker has the same name as the step it replaces", async () => {
    const { shop, calls } = makeShop();
    const workflow: Workflow = async ({ step, patched }) =>
      step((await patched("ship")) ? "ship-express" : "ship", shop.ship!);
    await db.query("INSERT INTO journal VALUES ('shipped', 0, 'ship', '7')");
    for (const id of ["shipped", "unshipped"]) await run(db, id, workflow);
    assert.deepEqual(calls, ["unshipped/ship-express"]);
    return "an order that has already shipped doesn't ship again";
  });
  await context.testCase("a change runs two recorded steps in parallel", async () => {
    const names = ["reserve", "charge"];
    const workflow: Workflow = ({ step }) => Promise.all(names.map((name) => step(name, () => null)));
    const running = names.map((name) => ({ name, result: null }));
    await assert.rejects(checkReplay(workflow, { running }), /Await each step/u);
    return "the replay test fails, as a new workflow would";
  });
}

export default trial({
  tools: ["node", "postgresql"],
  async run(context) {
    const modules = await Promise.all(
      ["durable.mjs", "order.mjs", "check-replay.mjs"].map(
        async (file) => import(pathToFileURL(join(context.dir, file)).href) as Promise<object>,
      ),
    );
    const snippets = Object.assign({}, ...modules) as Snippets;
    const postgres = await startPostgres();
    try {
      const db = openPool(await postgres.newDatabase());
      await db.query(context.blocks["journal.sql"]!);
      await testEngine(context, db, snippets);
      await testBadInput(context, db, snippets);
      await testVersions(context, db, snippets);
      await testMisuse(context, db, snippets);
      await db.end();
    } finally {
      await postgres.stop();
    }
  },
});
