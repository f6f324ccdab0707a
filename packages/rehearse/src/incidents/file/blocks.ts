// The steps that a file's incident takes on any servers: its setup, and the record of its fault.
import type { IncidentFile, IncidentScript, ScriptKind } from "@fieldbook/content/incident-file";
import { isDeepStrictEqual } from "node:util";
import type { Check } from "../../contract/incident.ts";
import { RehearsalError } from "../../sandbox/sandbox.ts";
import { readUnitStates } from "../../sandbox/unit-states.ts";
import { formatList } from "../../text/wrap.ts";
import { formatCount } from "../../systems/postgres/checks.ts";
import type { Baseline } from "../../systems/postgres/rules/baseline.ts";
import { readRows, readTables } from "../../systems/postgres/rules/read-state.ts";
import { toKey } from "../../systems/postgres/rules/rows.ts";
import {
  findTableUse,
  omitClientData,
  readOrderKeys,
  readWrites,
  stockTableUse,
} from "../../systems/postgres/rules/table-use.ts";
import type { OrderKeys, TableUse } from "../../systems/postgres/rules/table-use.ts";
import type { Servers } from "../../systems/postgres/servers.ts";
import { addSequences, mentions } from "./may-change.ts";
import { createBlockError, requireBlock } from "../../blocks/judge-script.ts";
import type { Block } from "../../blocks/run-block.ts";

export interface Blocks {
  readonly setup: Block | undefined;
  readonly fault: Block;
  readonly check: Block | undefined;
  /** Only a team's own system has these two. */
  readonly request?: Block;
  readonly stored?: Block | undefined;
}

interface System extends Servers {
  readonly baseline: Baseline;
  recordHealthy(tableUse?: TableUse): Promise<Baseline>;
  /** Lists the ref of every order that a client has sent, including any that's still in flight. */
  listSentRefs(): Promise<readonly string[]> | readonly string[];
}

/** A baseline holds about 200,000 rows, which leaves room for the ones that are written during play. */
const maxSetupRows = 100_000;

/** This has room for the clients' orders, so a setup that reaches it is rejected for having too many rows. */
const maxListedOrders = 110_000;

export function listBlocks(file: IncidentFile, settings: string): Blocks {
  // It isn't exported, so that a program that a block leaves running can't show it to the player.
  const variable = file.variation === undefined ? "" : `\nVARIATION=${file.variation}`;
  const toBlock = (kind: ScriptKind, script: IncidentScript): Block => ({
    ...script,
    kind,
    path: file.path,
    settings: kind === "request" || kind === "stored" ? settings : settings + variable,
  });
  return {
    setup: file.setup && toBlock("setup", file.setup),
    fault: toBlock("fault", { code: file.fault, line: file.faultLine }),
    check: file.check && toBlock("check", file.check),
    ...(file.on === "ours" && {
      request: toBlock("request", file.request),
      stored: file.stored && toBlock("stored", file.stored),
    }),
  };
}

/** Counts the rows that a baseline would record. */
async function countRows(system: System, tableUse: TableUse): Promise<number | undefined> {
  const tables = await readTables(system, "db1");
  // Without columns, all of a table's rows have the same hash.
  const names = tables && omitClientData(tables, tableUse).map((table) => ({ ...table, columns: [] }));
  const counted = names && (await readRows(system, "db1", names));
  return counted?.flatMap(([, rows]) => Object.values(rows)).reduce((sum, count) => sum + count, 0);
}

/** Reads the rows of the orders that the setup added, by table. */
async function readSetupOrders(system: System, orders: readonly OrderKeys[]) {
  if (orders.length === 0) return [];
  const tables = await readTables(system, "db1");
  const withOrders =
    tables && omitClientData(tables, { ...stockTableUse, orders }).filter(({ only }) => only !== undefined);
  return withOrders && (await readRows(system, "db1", withOrders));
}

/** Lists the orders that weren't there before the setup, and that no client has sent since. */
async function listSetupOrders(system: System, earlier: readonly OrderKeys[]) {
  const stored = await readOrderKeys(system, maxListedOrders);
  const sent = await system.listSentRefs();
  const otherRefs = new Set([...earlier.map(({ ref }) => ref), ...sent.map(toKey)]);
  return stored?.filter(({ ref }) => !otherRefs.has(ref));
}

/**
 * Runs the setup if there is one, and records the baseline.
 *
 * @param checkService It has to take several seconds, since that's when we see which tables change by themselves.
 * @throws FileError
 */
export async function setUp(
  system: System,
  block: Block | undefined,
  checkService: () => Promise<Check>,
): Promise<void> {
  if (block === undefined) {
    await system.recordHealthy();
    return;
  }
  const existing = await readWrites(system);
  const earlierOrders = await readOrderKeys(system, maxListedOrders);
  const output = await requireBlock(system.sandbox, block);
  const orders = earlierOrders && (await listSetupOrders(system, earlierOrders));
  const ordersAtStart = orders && (await readSetupOrders(system, orders));
  const start = await readWrites(system);
  const { ok, saw } = await checkService();
  if (ok === undefined) throw createBlockError(block, `After the setup, ${saw}`, "Try again when the machine is idle.");
  if (!ok) {
    const hint = "Checkout has to work after it, so move whatever breaks it to the fault.";
    throw createBlockError(block, `The setup broke service: ${saw}`, hint, output);
  }
  const end = await readWrites(system);
  const ordersAtEnd = orders && (await readSetupOrders(system, orders));
  const hint = "Leave db1 open to the role postgres, with no table locked, and at most 100 columns in each.";
  const unrecorded = createBlockError(block, "The database couldn't be recorded after the setup", hint);
  if (existing === undefined || start === undefined || end === undefined) throw unrecorded;
  if (ordersAtStart === undefined || ordersAtEnd === undefined) throw unrecorded;
  const use = findTableUse(
    existing.map(({ name }) => name),
    start,
    end,
  );
  // Clients write to the order tables too, so only the rows themselves show whether a job is changing them.
  const changingOrders = ordersAtStart.filter((table, index) => !isDeepStrictEqual(table, ordersAtEnd[index]));
  const tableUse = { ...use, orders, changing: [...use.changing, ...changingOrders.map(([{ name }]) => name)] };
  const rows = await countRows(system, tableUse);
  if (rows === undefined) throw unrecorded;
  // The shop's own few hundred rows mustn't put a round number over the limit.
  if (rows > maxSetupRows * 1.01) {
    const problem = `The setup is too large to record (${formatCount(rows)} rows)`;
    throw createBlockError(block, problem, `Add at most ${formatCount(maxSetupRows)} rows in total.`);
  }
  await system.recordHealthy(tableUse).catch((error: unknown) => {
    throw error instanceof RehearsalError ? unrecorded : error;
  });
}

/**
 * Records the fault's changes to the database, and returns the names that a fix may change.
 *
 * @param host A readable copy of db1's data, if there is one.
 * @throws FileError
 */
export async function recordFault(
  system: System,
  file: IncidentFile,
  host: string | undefined,
): Promise<readonly string[]> {
  await system.baseline.recordFileFault(host);
  const subjects = system.baseline.listSubjects();
  const unknown = file.mayChange.find((name) => subjects?.some((subject) => mentions(subject, name)) === false);
  if (unknown !== undefined) {
    throw createBlockError(
      { path: file.path, line: file.faultLine },
      `may-change names ${unknown}, which doesn't exist`,
      "Name a table, a column such as orders.id, a function, an index, a role, or a setting in the database. The app's own files don't need to be listed.",
    );
  }
  return host === undefined ? file.mayChange : addSequences(system, host, file.mayChange);
}

/** Adds to the hint for a fault that broke nothing, if it may have been waiting for a timer. */
export async function mentionTimers({ sandbox }: Pick<Servers, "sandbox">, hint: string): Promise<string> {
  const hasTimer = [...(await readUnitStates(sandbox)).keys()].some((unit) => unit.includes(".timer on "));
  return hasTimer ? `Timers never fire in a rehearsal, so use a service with a loop. ${hint}` : hint;
}

/**
 * Returns a sentence or two about the data that the general rules leave out.
 *
 * @param otherDamage The fault's damage that the baseline doesn't know about, such as "20 orders".
 */
export function describeUnchecked(
  { check }: IncidentFile,
  baseline: Baseline,
  otherDamage: readonly string[] = [],
): string | undefined {
  const damage = [...otherDamage, ...baseline.listFaultDamage()];
  const changing = baseline.listChangingTables();
  const subject = check === undefined ? "The grade" : "Apart from the incident's own check, the grade";
  const sentences = [
    ...(damage.length === 0 ? [] : [`whether you restored what the fault deleted or damaged: ${damage.join(", ")}`]),
    ...(changing.length === 0 ? [] : [`the rows in ${formatList(changing)}, which change by themselves`]),
  ].map((text) => `${subject} didn't check ${text}.`);
  return sentences.length === 0 ? undefined : sentences.join(" ");
}
