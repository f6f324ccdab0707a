import { isUserError, UserError } from "@fieldbook/kernel";
import { getErrorMessage } from "../recorder.ts";
import { controlSetting, randomTest } from "../report/report.ts";
import type { Cell, Run } from "../report/report.ts";
import type { Sandbox } from "../sandbox.ts";
import { toInconclusiveRun } from "../result-collector.ts";
import type { ResultCollector } from "../result-collector.ts";
import { runRandomWorkload } from "./random-workload.ts";
import { runScript } from "./run-script.ts";
import { scripts } from "../report/scripts.ts";
import type { Setting, SqlDatabase } from "./sql.ts";
import { TestTable } from "./test-table.ts";

interface Test {
  readonly cell: Omit<Cell, "setting">;
  run(table: TestTable, seed: number): Promise<Run>;
}

const tests: readonly Test[] = [
  ...scripts.map((script): Test => ({
    cell: { kind: "scripted", test: script.name, script: script.steps },
    run: (table) => runScript(table, script),
  })),
  { cell: { kind: "random", test: randomTest }, run: runRandomWorkload },
];

/** Runs every isolation test once at every setting, starting with the control. */
export async function runIsolation(
  sandbox: Sandbox,
  database: SqlDatabase,
  seed: number,
  collector: ResultCollector,
): Promise<void> {
  for (const setting of [{ name: controlSetting, setup: database.controlSetup, begin: [] }, ...database.settings]) {
    // A test that fails leaves its sessions in an unknown state, so the rest get a new table and new sessions.
    for (const remaining = [...tests]; remaining.length > 0;) {
      const table = new TestTable(database, setting);
      try {
        await createTable(table);
        await runUntilError(sandbox, table, remaining, seed, collector);
      } finally {
        await table.drop();
      }
    }
  }
}

/** This isn't interruptible, so that the table can't be created after the attempt to drop it. */
async function createTable(table: TestTable): Promise<void> {
  try {
    await table.create();
  } catch (error) {
    if (isUserError(error)) throw error;
    throw new UserError(
      `Can't create a test table: ${getErrorMessage(error)}. The user needs permission to create and drop tables.`,
    );
  }
}

/** Removes each test from `remaining` as it runs. */
async function runUntilError(
  sandbox: Sandbox,
  table: TestTable,
  remaining: Test[],
  seed: number,
  collector: ResultCollector,
): Promise<void> {
  for (let test = remaining.shift(); test !== undefined; test = remaining.shift()) {
    sandbox.signal.throwIfAborted();
    const run = await sandbox.withTimeout("the test to finish", test.run(table, seed)).catch(toInconclusiveRun);
    sandbox.signal.throwIfAborted();
    collector.add(toCell(test, table.setting), run);
    if (run.outcome === "no verdict") return;
  }
}

const toCell = ({ cell }: Test, { name }: Setting): Cell => ({ ...cell, setting: name });
