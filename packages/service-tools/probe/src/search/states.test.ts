import { decodeCall } from "@fieldbook/processes/traffic";
import { expect, it } from "vitest";
import { CallLog } from "../calls.ts";
import { checkEarlyEvent } from "../checks/early-event.ts";
import { checkKilledWork } from "../checks/late-work.ts";
import { add, createNormalizer, createRun, createStep, summarize } from "../checks/runs.fixture.ts";
import type { Row } from "../data/effects.ts";
import { readTtls } from "./cached-reads.ts";
import { listSeries, varyValue } from "./series.ts";

const note: Row = ["notes", { text: "hi" }];
const pending: Row = ["notes", { text: null }];
const log: Row = ["log", { path: "/notes" }];
const call: Row = ["pay.example", { text: "hi" }];

it.each([
  { status: 204, work: [note], left: [], verdicts: ["review lost (notes)"] },
  { status: 201, work: [note, note], left: [note], verdicts: ["review lost (notes)"] },
  { status: 201, work: [log], left: [], verdicts: ["failed lost (log)"] },
  { status: 202, work: [note], left: [], verdicts: ["review lost (notes)"] },
  { status: 200, work: [log], left: [], verdicts: ["review lost (log)"] },
  { status: 201, work: [note, log], left: [note], verdicts: ["review lost (log)"] },
  { status: 201, work: [note], left: [log], verdicts: ["review lost (notes)"] },
  { status: 201, work: [note], left: [], hasStored: true, verdicts: ["review lost (notes)"] },
  { status: 201, work: [call], left: [], verdicts: ["review lost (pay.example)"] },
  { status: 201, work: [call], left: [], bestEffort: ["pay.example"], verdicts: [] },
  { status: 201, work: [note], left: [pending], verdicts: ["review lost (notes)"] },
  { status: 201, work: [note], left: [note], verdicts: [] },
])("judges a kill after a $status as $verdicts", ({ status, work, left, bestEffort, hasStored, verdicts }) => {
  const step = createStep("POST /notes", { body: '{"text":"hi"}', bestEffort });
  const baseline = { step, once: createRun(add(...work), status), twice: undefined };
  expect(summarize(checkKilledWork(createNormalizer(), baseline, add(...left), hasStored))).toEqual(verdicts);
});

const order: Row = ["orders", { ref: "pi_a" }];
const paid: Row = ["orders", { ref: "pi_a", isPaid: true }];

it.each([
  { name: "is dropped", verdicts: ["review lost (orders)"] },
  { name: "is applied later", left: [paid], verdicts: [] },
  { name: "only deletes", usual: [], verdicts: [] },
  { name: "is stored for later", left: [order, log], verdicts: ["review lost (orders)"] },
])("judges an early event that $name", ({ usual = [paid], left = [order], verdicts }) => {
  const once = createRun({ ...add(order), existing: [["carts", { ref: "pi_a" }]] }, 200);
  const event = createStep("POST /paid", { body: '{"ref":"pi_a"}' });
  const delivery = { event, usual: createRun(add(...usual), 200, 200), cause: undefined };
  expect(summarize(checkEarlyEvent(createNormalizer(), once, delivery, add(...left)))).toEqual(verdicts);
});

it.each([
  ["ann@example.com", /^\w+@example\.com$/],
  ["ann%40example.com", /^\w+%40example\.com$/],
  ["https://example.com", /^https:\/\/\w+\.com$/],
  ["A9", /^A\d+$/],
  ["2030-01-05", /^2030-01-\d\d$/],
  ["2030-01-05T10:00:00Z", /^2030-01-\d\dT10:00:00Z$/],
  ["123e4567-e89b-42d3-a456-4266141740ff", /^[\da-f-]{36}$/],
])("makes distinct values in the format of %s", (text, format) => {
  const values = Array.from({ length: 12 }, (_item, nth) => varyValue(text, nth));
  expect(new Set(values.filter((value) => format.test(value))).size).toBe(12);
});

it("signs up and signs in a new user for each request, and keeps the shared record", () => {
  const body = '{"password":"secret","email":"user1@example.com"}';
  const earlier = [
    createStep("POST /signup", { body }),
    createStep("POST /login", { body, name: "a" }),
    createStep("POST /teams", { name: "team" }),
  ];
  const step = createStep("POST /join", { body: "{{a.response.body.token}} {{team.response.body.id}}" });
  const other = body.replace("user1", "user103");
  expect(
    listSeries(step, earlier).map((series) => series.create(2).map((copy) => [copy.name, copy.body])),
  ).toContainEqual([
    [undefined, other],
    ["a--2", other],
    [undefined, "{{a--2.response.body.token}} {{team.response.body.id}}"],
  ]);
});

it("reads TTLs in seconds", () => {
  const commands = "SET a ex NX EX 5\r\nSET b 1 px 6000\r\nSETEX c 7 1\r\nPEXPIRE d 8000\r\nSET e 1\r\n";
  const decoded = decodeCall("redis", Buffer.from(commands))!;
  const ttls = readTtls([new CallLog().add("a", { to: "redis", text: "", commits: 0, decoded })]);
  expect(Object.fromEntries(ttls)).toEqual({ a: 5, b: 6, c: 7, d: 8 });
});
