import { decodeCall } from "@fieldbook/processes/traffic";
import { expect, it } from "vitest";
import { CallLog } from "../calls.ts";
import { checkRace } from "../checks/races.ts";
import type { Race } from "../checks/races.ts";
import { add, both, createNormalizer, createRun, createStep } from "../checks/runs.fixture.ts";
import { weigh } from "../checks/weigh.ts";
import { checkWithoutRival } from "./judge.ts";
import type { Service } from "./service.ts";

const charge = (order: string) => add(["pay.example", { order }]);
const pay = (order: string) => both(charge(order), add(["payments", { order }]));
const sum = both(pay("a"), pay("b"));
const halfDone = both(charge("a"), pay("b"));

const decoded = decodeCall(undefined, Buffer.from("PUT /a HTTP/1.1\r\nhost: pay.example\r\n\r\n"))!;
const log = new CallLog();
const put = () => log.add("a", { to: "pay.example", text: "PUT /a", commits: 0, decoded });
const [earlier, call, cleanup] = [put(), put(), put()];
const independent = { action: "stall", reversed: sum, overlapped: halfDone, calls: [earlier, call] } as const;

it.each([
  ["drops the alarm if the requests are independent", {}, false],
  ["keeps it if one order rules out the other request", { reversed: pay("b") }, true],
  ["keeps it if the rival loses work too", { overlapped: both(charge("a"), charge("b")) }, true],
  ["keeps it if the call was only held", { action: "hold" }, true],
  ["keeps it if the late call can overwrite a cleanup", { calls: [earlier, call, cleanup] }, true],
] as const)("when a request fails without its rival, %s", async (_name, change, isKept) => {
  const { action, reversed, overlapped, calls } = { ...independent, ...change };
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
  const attempt = async () => ({ wasSprung: true, value: { response: { status: 500 }, effect: charge("a"), calls } });
  const service = { normalizer, attempt } as unknown as Service;
  const trap = { action, call };
  expect(await checkWithoutRival(service, race, trap, alarms)).toEqual(isKept ? alarms : []);
});
