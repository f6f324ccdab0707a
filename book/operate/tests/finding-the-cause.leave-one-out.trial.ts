import assert from "node:assert/strict";
import { openPool, startPostgres, trial } from "@fieldbook/test-servers";
import { formatEventsCsv } from "../hunt/export.ts";
import type { Match } from "../hunt/fleet.ts";
import { Investigation } from "../hunt/investigation.ts";
import { createPlot } from "../hunt/plot.ts";

interface Row extends Match {
  readonly slow_percent_without: string;
}

/** Loads the file that readers download into a table of text columns. */
async function loadEvents(client: ReturnType<typeof openPool>, investigation: Investigation): Promise<void> {
  const [names = [], ...rows] = formatEventsCsv(investigation, 0)
    .trimEnd()
    .split("\n")
    .map((line) => line.split(","));
  const records = rows.map((row) => Object.fromEntries(names.map((name, index) => [name, row[index] || null])));
  await client.query(
    `drop table if exists events; create table events (${names.map((name) => `${name} text`).join()})`,
  );
  await client.query("insert into events select * from json_populate_recordset(null::events, $1)", [
    JSON.stringify(records),
  ]);
}

const formatMatch = ({ field, value }: Match): string => `${field} ${value}`;

export default trial({
  tools: ["postgresql"],
  blocksEventLoop: true,
  async run({ blocks, testCase, control }) {
    const query = blocks["leave-one-out.sql"]!;
    const server = await startPostgres();
    const client = openPool(await server.newDatabase());
    const listSuspects = async (sql = query): Promise<readonly string[]> => {
      const { rows } = await client.query<Row>(sql);
      return rows.filter((row) => Number(row.slow_percent_without) < 1).map(formatMatch);
    };
    try {
      const rollout = createPlot({ shape: "rollout", seed: 9 });
      const checkRollout = async (sql: string): Promise<string> => {
        const expected = [rollout.change, rollout.trait].map(formatMatch).toSorted();
        assert.deepEqual((await listSuspects(sql)).toSorted(), expected, "the list doesn't have both causes");
        return "only the change and the kind of device remove the problem when they're left out";
      };
      await loadEvents(client, new Investigation(rollout));
      await testCase("a change is slow on one kind of device", () => checkRollout(query));
      await control("ranking by the slow rate with each value", () =>
        checkRollout(query.replace("order by slow_percent_without, ", "order by ")),
      );
      await testCase("the cause isn't in any field, until it's added", async () => {
        const plot = createPlot({ shape: "flag", seed: 6 });
        const investigation = new Investigation(plot);
        await loadEvents(client, investigation);
        assert.deepEqual(await listSuspects(), []);
        investigation.respond({ kind: "record", target: plot.change.field });
        await loadEvents(client, investigation);
        assert.deepEqual(await listSuspects(), [formatMatch(plot.change)]);
        return "no value removes the problem at first, and then the flag does";
      });
    } finally {
      await client.end();
      await server.stop();
    }
  },
});
