import { expect, it } from "vitest";
import { checkRace } from "../checks/races.ts";
import type { Race } from "../checks/races.ts";
import { add, both, createNormalizer, createQuery, createRun, createStep } from "../checks/runs.fixture.ts";
import { weigh } from "../checks/weigh.ts";
import type { References } from "./references.ts";
import { checkWithoutRival } from "./without-rival.ts";

const charge = (order: string) => add(["pay.example", { order }]);
const pay = (order: string) => both(charge(order), add(["payments", { order }]));
const sum = both(pay("a"), pay("b"));
const halfDone = both(charge("a"), pay("b"));

it.each([
  ["drops the alarm if the requests are independent", "stall", sum, halfDone, false],
  ["keeps it if one order rules out the other request", "stall", pay("b"), halfDone, true],
  ["keeps it if the rival loses work too", "stall", sum, both(charge("a"), charge("b")), true],
  ["keeps it if the call was only held", "hold", sum, halfDone, true],
] as const)("when a request fails without its rival, %s", async (_name, action, reversed, overlapped, isKept) => {
  const normalizer = createNormalizer();
  const race: Race = {
    kind: "other",
    pair: [createStep("POST /a"), createStep("POST /b")],
    alone: [createRun(pay("a"), 200), createRun(pay("b"), 200)],
    orders: [createRun(sum, 200, 200), createRun(reversed, 200, 200)],
  };
  const run = { ...createRun(overlapped, 500, 200), isStalled: true };
  const alarms = weigh((view, leeway) => checkRace(normalizer, race, run, view, leeway));
  expect(alarms).toHaveLength(1);
  const attempt = async () => ({ wasSprung: true, value: { response: { status: 500 }, effect: charge("a") } });
  const references = { normalizer, attempt } as unknown as References;
  const trap = { action, call: createQuery("commit") };
  expect(await checkWithoutRival(references, race, trap, alarms)).toEqual(isKept ? alarms : []);
});
