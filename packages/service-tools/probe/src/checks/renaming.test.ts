import fc from "fast-check";
import { expect, it } from "vitest";
import type { Effect, Row } from "../data/effects.ts";
import { checkFault } from "./faults.ts";
import { checkRace, flip } from "./races.ts";
import type { Race } from "./races.ts";
import { createNormalizer, createRun, createStep } from "./runs.fixture.ts";
import { weigh } from "./weigh.ts";

/** Names that invite a guess. */
const tableNames = ["audit", "wallet_log", "AuditLogs", "errors", "orders", "outbox", "cache", "sessions", "t"];
const columnNames = ["id", "attempts", "retry_count", "last_error", "created_at", "status", "cents", "version", "c"];
const routeNames = ["/login", "/logout", "/webhook", "/delete", "/a"];

const pick = (names: string[], count: number) => fc.shuffledSubarray(names, { minLength: count, maxLength: count });
const naming = fc.record({
  tables: pick(tableNames, 2),
  columns: pick(columnNames, 3),
  route: fc.constantFrom(...routeNames),
});

const value = fc.constantFrom(null, 1, 2, -2, "a", "2040-01-01T00:00:00Z", "2040-02-01T00:00:00Z");
const row = fc.tuple(fc.nat(1), fc.nat(1), value, value);
/** Runs draw their rows from one small pool, so that they're often nearly the same. */
const effect = fc.record({
  added: fc.array(fc.nat(3), { maxLength: 3 }),
  removed: fc.array(fc.nat(3), { maxLength: 1 }),
});
const status = fc.constantFrom(200, 200, 409, 500);
const scenario = fc.record({
  pool: fc.tuple(row, row, row, row),
  effects: fc.tuple(effect, effect, effect, effect, effect),
  statuses: fc.tuple(status, status, status),
  flags: fc.tuple(fc.boolean(), fc.boolean(), fc.boolean()),
});

type Generated<Source> = Source extends fc.Arbitrary<infer Value> ? Value : never;

function judge(
  { pool, effects, statuses, flags }: Generated<typeof scenario>,
  { tables, columns, route }: Generated<typeof naming>,
) {
  const toRow = (index: number): Row => {
    const [table, ...values] = pool[index]!;
    return [tables[table]!, Object.fromEntries(values.map((item, position) => [columns[position]!, item]))];
  };
  const [clean, varied, second, faulty, retried] = effects.map(({ added, removed }): Effect => ({
    added: added.map(toRow),
    removed: removed.map(toRow),
  }));
  const [wasResent, doesVary, wasReplayed] = flags;
  const normalizer = createNormalizer([], Object.fromEntries(tables.map((table) => [table, [columns[0]!]])));
  const once = { ...createRun(clean!, 200), varied: createRun(doesVary ? varied! : clean!, 200) };
  normalizer.learn(once.effect, once.varied.effect);
  const twice = createRun(second!, 200, statuses[2]);
  const retry =
    statuses[0] === 200 ? undefined : { response: { status: statuses[1] }, effect: retried!, hasCredentials: false };
  const run = { response: { status: statuses[0] }, effect: faulty!, held: 0, wasResent, wasReplayed, retry };
  const step = createStep(`POST ${route}`);
  const race: Race = { kind: "copy", pair: [step, step], alone: [once, once], orders: [twice, flip(twice)] };
  const overlap = createRun(wasResent ? faulty! : second!, statuses[0], statuses[1]);
  return [
    ...weigh((...rest) => checkFault(normalizer, { step, once, twice }, run, ...rest)),
    ...weigh((...rest) => checkRace(normalizer, race, overlap, ...rest)),
  ].map(({ check, needsReview }) => `${needsReview ? "review" : "failed"} ${check}`);
}

it("gives the same verdicts whatever the tables, columns, and routes are called", () => {
  const seen = new Set<string>();
  const property = fc.property(scenario, naming, naming, (given, one, other) => {
    const verdicts = judge(given, one);
    for (const verdict of verdicts) seen.add(verdict);
    expect(judge(given, other)).toEqual(verdicts);
  });
  fc.assert(property, { seed: 1, numRuns: 300 });
  // The property would hold trivially if the scenarios never raised an alarm.
  const kinds = ["failed duplicate", "failed lost", "failed partial", "review partial", "failed race"];
  expect([...seen]).toEqual(expect.arrayContaining(kinds));
});
