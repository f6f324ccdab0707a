import { expect, it } from "vitest";
import type { Effect, Row } from "../data/effects.ts";
import type { Response } from "../types.ts";
import { checkFault } from "./faults.ts";
import { checkRace, flip } from "./races.ts";
import type { Race } from "./races.ts";
import { add, both, createNormalizer, createRun, createStep, summarize, update } from "./runs.fixture.ts";
import { weigh } from "./weigh.ts";

const step = createStep("POST /a");
const count = (n: number): Effect => update("a", { n: 1 }, { n });
const insert = (n: number, code: number, url = "x"): Effect => both(count(n), add(["b", { code, url }]));
const keyed = createNormalizer([], { b: ["code"] });

function retry(clean: Effect, effect: Effect, last: Effect, normalizer = keyed, response: Response = { status: 500 }) {
  const baseline = { step, once: createRun(clean, 200), twice: undefined };
  const retried = { response: { status: 200 }, effect: last, hasCredentials: false };
  const run = { response, effect, held: 0, wasResent: false, retry: retried };
  return weigh((view, leeway) => checkFault(normalizer, baseline, run, view, leeway));
}

it("doesn't fail a retry that only skips an ID", () => {
  expect(retry(insert(2, 2), count(2), insert(3, 3))).toMatchObject([{ needsReview: true }]);
});

it.each([
  ["review", insert(3, 3), [409, 200], keyed],
  ["failed", insert(3, 3), [200, 200], keyed],
  ["failed", insert(3, 3), [500, 200], keyed],
  ["failed", insert(3, 3, "y"), [409, 200], keyed],
  ["failed", insert(3, 70), [409, 200], keyed],
  ["failed", both(insert(3, 3), add(["b", { code: 2, url: "x" }])), [409, 200], keyed],
  ["failed", insert(2, 3), [409, 200], keyed],
  ["failed", insert(3, 3), [409, 200], createNormalizer()],
])("gives an overlap with a later ID the status %s (%#)", (status, effect, responses, normalizer) => {
  const [once, twice] = [createRun(insert(2, 2), 200), createRun(insert(3, 2), 200, 409)];
  const race: Race = { kind: "copy", pair: [step, step], alone: [once, once], orders: [twice, flip(twice)] };
  const alarms = weigh((view, leeway) => checkRace(normalizer, race, createRun(effect, ...responses), view, leeway));
  expect([...new Set(summarize(alarms))]).toEqual([expect.stringMatching(`^${status} race`)]);
});

it.each<[string, Row, number]>([
  ["generated", ["redis:keys", { key: "00000000-0000-4000-a000-000000000000" }], 0],
  ["fixed", ["redis:keys", { key: "jobs", entry: 1 }], 1],
])("judges a failed attempt's expiring key with a %s name", (_name, key, alarms) => {
  const row = add(["b", { code: 1 }]);
  const [clean, failed] = [row, add()].map((effect) => ({ ...effect, expiring: add(key) }));
  expect(retry(clean!, failed!, { ...row, expiring: add(key, key) })).toHaveLength(alarms);
});

it("shows an error's body, even with a 200", () => {
  const [alarm] = retry(insert(2, 2), add(), add(), keyed, { status: 200, body: { note: "no database" } });
  expect(alarm!.states!.map(({ bodies = [] }) => bodies)).toEqual([[], ['{"note":"no database"}'], []]);
});
