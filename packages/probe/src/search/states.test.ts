import { decodeCall, decodeMysql } from "@fieldbook/harness/traffic";
import { expect, it } from "vitest";
import { CallLog } from "../calls.ts";
import { add, createNormalizer, createRun, createStep, summarize } from "../checks/runs.fixture.ts";
import type { Row } from "../data/effects.ts";
import { readTtls } from "./cached-reads.ts";
import { checkEarlyEvent, namesKnownRecord } from "./early-cases.ts";
import { checkKilledWork } from "./response-kill-cases.ts";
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
const cart: Row = ["carts", { ref: "pi_a" }];

it.each([
  { name: "was already stored", expected: true },
  { name: "is new", existing: [], expected: false },
  { name: "comes from the client", body: '{"ref":"pi_a"}', expected: false },
  { name: "has many records", second: [order], expected: false },
])("knows whether an event can come first if its ID $name", (given) => {
  const { existing = [cart], body = "", second = [], expected } = given;
  const once = createRun({ ...add(order), existing }, 200);
  const baseline = { step: createStep("POST /checkout", { body }), once, twice: createRun(add(order, ...second)) };
  expect(namesKnownRecord(baseline, createStep("POST /paid", { body: '{"ref":"pi_a"}' }))).toBe(expected);
});

const paid: Row = ["orders", { ref: "pi_a", isPaid: true }];
const poll = new CallLog().add("a", { to: "db", text: "", commits: 0, decoded: decodeMysql("select * from orders") });

it.each([
  { name: "is dropped", verdicts: ["failed lost (orders)"] },
  { name: "is applied later", left: [paid], verdicts: [] },
  { name: "only deletes", usual: [], verdicts: [] },
  { name: "is stored for later", left: [order, log], verdicts: ["review lost (orders)"] },
  { name: "follows an outside call", cause: poll, verdicts: ["review lost (orders)"] },
  { name: "has a reconciler", polls: [poll], verdicts: ["review lost (orders)"] },
  { name: "may have a job in real time", hasVirtualTime: false, verdicts: ["review lost (orders)"] },
])(
  "judges an early event that $name",
  ({ usual = [paid], left = [order], polls = [], hasVirtualTime = true, cause, verdicts }) => {
    const references = { normalizer: createNormalizer(), polls, hasVirtualTime, hasBackgroundWork: true };
    const once = createRun({ ...add(order), existing: [cart] }, 200);
    const setting = { references, step: createStep("POST /checkout"), once, twice: once };
    const event = createStep("POST /paid", { body: '{"ref":"pi_a"}' });
    const delivery = { event, usual: createRun(add(...usual), 200, 200), cause };
    expect(summarize(checkEarlyEvent(setting, delivery, add(...left)))).toEqual(verdicts);
  },
);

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
