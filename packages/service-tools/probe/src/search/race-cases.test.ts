import { expect, it } from "vitest";
import type { Script, Target, Tools } from "../backend.ts";
import { raise } from "../checks/alarm.ts";
import { flip } from "../checks/races.ts";
import type { Race } from "../checks/races.ts";
import {
  add,
  both,
  createNormalizer,
  createQuery,
  createRun,
  createStep,
  summarize,
  update,
} from "../checks/runs.fixture.ts";
import type { CleanRun } from "../checks/runs.ts";
import type { Row } from "../data/effects.ts";
import { checkWithoutRival } from "./judge.ts";
import { listOverlaps, listRaceCases } from "./race-cases.ts";
import type { Service } from "./service.ts";

const step = createStep("POST /a");
const order = add(["orders", { item: "tea" }]);
const user = (hits: number, cents = 50) => update("users", { hits: 0, cents: 50 }, { hits, cents });
const log = (...statuses: number[]) => add(...statuses.map((status): Row => ["log", { status }]));
const createRace = (once: CleanRun, twice: CleanRun): Race => ({
  kind: "copy",
  pair: [step, step],
  alone: [once, once],
  orders: [twice, flip(twice)],
});

it.each([
  ["is counted and logged", both(user(2), log(200, 409)), []],
  ["is charged in the row that counts it", both(user(2, 40), log(200, 409)), [true]],
  ["loses a count", both(user(1), log(200, 409)), [true]],
  ["adds two rows", both(user(2), log(200, 409, 409)), [true]],
  ["places its order", both(order, user(2), log(200, 409)), [false]],
])("judges a rejected rival that %s", async (_name, left, reviews) => {
  const once = createRun(both(order, user(1), log(200)), 200);
  const twice = createRun(both(order, order, user(2), log(200, 200)), 200, 200);
  const service = {
    normalizer: createNormalizer(),
    hasVirtualTime: true,
    listOwnCalls: () => [],
    createScript() {},
    attempt: async () => ({ value: createRun(both(user(1), log(404)), 404) }),
  } as unknown as Service;
  const tools = {
    overlap: async () => createRun(add(), 200, 409),
    settle: async () => both(order, left),
    countHeld: async () => 0,
  } as unknown as Tools;
  const first = createRace(once, twice);
  const serialRuns = { first, learned: async () => first, fresh: async () => first };
  const [item] = listOverlaps({ service, step, once, twice }, serialRuns, "a copy", false);
  const judge = await item!.script(tools);
  expect((await judge(false)).map(({ needsReview }) => needsReview)).toEqual(reviews);
});

it.each([
  [add(), "failed lost when a call is slow (orders)"],
  [order, "failed race (orders)"],
])("fills a limit before it checks that a race needs its rival: %j", async (held, key) => {
  let effect = held;
  const tools = {
    send: async () => void (effect = both(effect, order)),
    pause: async () => {},
    overlap: async () => createRun(add(), 200),
    settle: async () => effect,
  } as unknown as Tools;
  const service = {
    normalizer: createNormalizer(),
    attempt: async (script: Script<unknown>) => ({
      value: await script(tools),
      wasSprung: true,
      drawDiagram: () => "",
    }),
  } as unknown as Service;
  const full = both(order, order);
  const race = { ...createRace(createRun(full, 200), createRun(full, 200, 409)), lead: createRun(order, 200) };
  const alarm = raise("race", "races with itself", service.normalizer.apply(order));
  const trap = { action: "hold", call: createQuery("commit") } as const;
  expect(summarize(await checkWithoutRival(service, race, trap, [alarm]))).toEqual([key]);
});

it.each([
  ["the same data", "copy", ["a", "a"], 1],
  ["their own names", "copy", ["a", "b"], 3],
  ["the same data for different requests", "other", ["a", "a"], 3],
] as const)("confirms a race between instances that store %s", async (_name, kind, names, restarts) => {
  const store = (instance = 0) => update("pages", { editor: null }, { editor: names[instance] });
  const ok = (count: number) => ({ status: 200, body: { count } });
  let freshRuns = 0;
  const service = {
    normalizer: createNormalizer(),
    listOwnCalls: () => [],
    repeat: async (_targets: unknown, run: CleanRun) => run,
    async run(targets: Target[], isFresh = false) {
      if (isFresh) freshRuns++;
      return createRun(store(targets.at(-1)!.instance), ...targets.map((_target, index) => ok(index + 1)));
    },
  } as unknown as Service;
  const tools = {
    overlap: async () => createRun(add(), ok(3), ok(1)),
    settle: async () => store(0),
    countHeld: async () => 0,
  } as unknown as Tools;
  const [once, alone] = [createRun(store(0), ok(1)), createRun(store(1), ok(1))];
  const rival = { target: { ...step, instance: 1 }, kind, name: "a copy", alone, isOptional: false };
  const [item] = await listRaceCases({ service, step, once, twice: once }, rival);
  const judge = await item!.script(tools);
  expect(await judge(false)).toMatchObject([{ topic: "body.count", needsReview: true }]);
  expect(freshRuns).toBe(restarts);
});
