import assert from "node:assert/strict";
import { openPool, startPostgres, trial } from "@fieldbook/test-servers";

/** One column per field of the chapter's event. */
const createTableSql = `create table requests (
  at timestamptz, due_at timestamptz, duration_ms int, failed boolean, error text, trace_id text,
  customer text, model text, firmware text, region text, version text, sample_rate int
)`;

const badCombination = "i % 10 = 3 and i / 10 % 20 = 7";

interface Group {
  readonly model: string | null;
  readonly firmware: string | null;
  readonly region: string | null;
  readonly failed_percent: string;
  readonly overall_percent: string;
  readonly without_percent: string;
  readonly score: string;
}

/**
 * 16,000 requests across ten models, twenty firmware versions, and eight regions, with a 0.5% background error
 * rate.
 */
async function fillRequests(
  client: ReturnType<typeof openPool>,
  event: object,
  failureCondition: string,
): Promise<void> {
  await client.query("truncate requests");
  await client.query(
    `insert into requests
     select r.* from generate_series(0, 15999) i,
       jsonb_populate_record(null::requests, $1::jsonb || jsonb_build_object(
         'at', now() - interval '1 minute', 'model', 'M' || i % 10, 'firmware', 'F' || i / 10 % 20,
         'region', 'R' || i / 200 % 8, 'failed', i % 199 = 0 or (${failureCondition}))) r`,
    [JSON.stringify(event)],
  );
}

const formatGroup = ({ model, firmware, region }: Group): string =>
  [model, firmware, region].map((field) => field ?? "any").join(", ");

/** @throws AssertionError if a group stands out although 10% of every group's requests fail */
async function checkWithHealthChecks(client: ReturnType<typeof openPool>, event: object, query: string): Promise<void> {
  await fillRequests(client, event, "hashint4(i) % 10 = 0");
  await client.query("insert into requests (at, failed) select now(), false from generate_series(1, 64000)");
  const top = (await client.query<Group>(query)).rows[0]!;
  const result = `${formatGroup(top)} stands out at ${top.failed_percent}% vs. ${top.overall_percent}% overall`;
  assert.ok(Number(top.score) < 6, result);
}

/** Checks that the score distinguishes random noise from a failing group that dominates the overall rate. */
async function checkScores(client: ReturnType<typeof openPool>, event: object, query: string): Promise<string> {
  await fillRequests(client, event, "hashint4(i) % 10 = 0");
  const topByChance = (await client.query<Group>(query)).rows[0]!;
  assert.ok(Number(topByChance.score) < 6, JSON.stringify(topByChance));
  await client.query("update requests set failed = false where region = 'R0'");
  await client.query("update requests set region = 'R1' where region <> 'R0'");
  const topRegion = (await client.query<Group>(query)).rows[0]!;
  assert.equal(formatGroup(topRegion), "any, any, R1");
  assert.ok(Number(topRegion.score) > 12, JSON.stringify(topRegion));
  return `the top score is ${topByChance.score} by chance, and then ${topRegion.score} for that region`;
}

/** M1 fails 2% of its requests and M2 fails 0.5%, and the sample has every failure. */
async function checkWeights(client: ReturnType<typeof openPool>, query: string): Promise<string> {
  await client.query(`truncate requests;
    insert into requests (at, model, failed, sample_rate)
    select now(), model, failed, rate
    from (values ('M1', true, 1, 2000), ('M1', false, 200, 490), ('M2', true, 1, 1000), ('M2', false, 200, 995))
      kept (model, failed, rate, events), generate_series(1, events)`);
  const top = (await client.query<Group>(query)).rows[0]!;
  assert.deepEqual(
    [top.model, top.failed_percent, top.overall_percent, top.without_percent],
    ["M1", "2.0", "1.0", "0.5"],
  );
  // With these weights, M1 is the healthier model, although more of its stored events are failures.
  await client.query("update requests set sample_rate = 2000 where model = 'M1' and not failed");
  assert.deepEqual(
    (await client.query<Group>(query)).rows.filter(({ model }) => model === "M1"),
    [],
  );
  return "the top row shows the model's true 2% error rate, although 80% of its stored events are failures";
}

async function checkSingleFields(client: ReturnType<typeof openPool>, query: string): Promise<void> {
  const singleFields = query.replace("cube (model, firmware, region)", "grouping sets (model, firmware, region)");
  assert.notEqual(singleFields, query);
  const top = (await client.query<Group>(singleFields)).rows[0]!;
  assert.ok(
    Number(top.failed_percent) > 50,
    `the top row is ${formatGroup(top)}, with a ${top.failed_percent}% error rate, so nothing stands out`,
  );
}

export default trial({
  tools: ["postgresql"],
  async run({ blocks, testCase, control }) {
    const event = JSON.parse(blocks["event.json"]!) as Readonly<Record<string, unknown>>;
    const query = blocks["failures-by-field.sql"]!;
    const server = await startPostgres();
    const client = openPool(await server.newDatabase());
    const fill = (failureCondition: string): Promise<void> => fillRequests(client, event, failureCondition);
    const findTopGroup = async (): Promise<Group | undefined> => (await client.query<Group>(query)).rows[0];
    try {
      await client.query(createTableSql);
      await testCase("normal traffic", async () => {
        await fill("false");
        const top = await findTopGroup();
        assert.ok(top === undefined || Number(top.score) < 6, JSON.stringify(top));
        return "no combination stands out";
      });
      await testCase("one model fails on one firmware version", async () => {
        await fill(badCombination);
        const top = (await findTopGroup())!;
        assert.deepEqual([formatGroup(top), top.without_percent], ["M3, F7, any", "0.5"]);
        return `the top row is ${formatGroup(top)}, with a ${top.failed_percent}% error rate, and the usual 0.5% without it`;
      });
      await testCase("20% of requests fail in one region", async () => {
        await fill("i / 200 % 8 = 2 and hashint4(i) % 5 = 0");
        assert.equal(formatGroup((await findTopGroup())!), "any, any, R2");
        return "the top row is that region, not one of its subgroups";
      });
      await testCase("10% fail everywhere, then only in the biggest region", () => checkScores(client, event, query));
      await testCase("devices that don't report a firmware version fail", async () => {
        await fill("i / 10 % 20 = 7");
        await client.query("update requests set firmware = null where firmware = 'F7'");
        assert.equal(formatGroup((await findTopGroup())!), "any, missing, any");
        return "the top row shows the firmware as missing";
      });
      await testCase("successful requests omit the failed field", async () => {
        await fill(badCombination);
        await client.query("update requests set failed = null where not failed");
        assert.equal(formatGroup((await findTopGroup())!), "M3, F7, any");
        return "the top row is still the failing combination";
      });
      await testCase("a rare model fails all 20 of its requests, and there's only one region", async () => {
        await fill("false");
        await client.query("update requests set region = 'R1'");
        await client.query(`insert into requests (at, failed, model, firmware, region)
          select now(), true, 'rare', 'F' || i % 2, 'R1' from generate_series(1, 20) i`);
        assert.equal(formatGroup((await findTopGroup())!), "rare, any, any");
        return "the top row is that model";
      });
      await testCase("every request fails, none does, or there are no requests", async () => {
        for (const change of ["failed = true", "failed = false", "at = '2000-01-01'"]) {
          await client.query(`update requests set ${change}`);
          assert.equal(await findTopGroup(), undefined);
        }
        return "no group is flagged";
      });
      await testCase("the sample keeps every failure and 1 success in 200", () => checkWeights(client, query));
      await control("counting health checks", () => checkWithHealthChecks(client, event, query));
      await fill(badCombination);
      await control("grouping by one field at a time", () => checkSingleFields(client, query));
    } finally {
      await client.end();
      await server.stop();
    }
  },
});
