import { describe, expect, it } from "vitest";
import type { Effect, Row } from "../data/effects.ts";
import { checkFault, checkIdempotent } from "./faults.ts";
import { add, both, createNormalizer, createRun, createStep, summarize, update } from "./runs.fixture.ts";
import type { Baseline, FaultRun } from "./runs.ts";
import { weigh } from "./weigh.ts";

interface Options extends Partial<FaultRun>, Partial<Pick<Baseline, "step">> {
  readonly twice?: Effect;
  /** The status of a second request without faults. */
  readonly secondStatus?: number;
}

const step = createStep("POST /a", { body: '{"item":"tea"}' });

/** Judges a request that made the changes in `effect` instead of those in `expected`. */
function judge(expected: Effect, effect: Effect, { twice, secondStatus = 200, ...rest }: Options = {}) {
  const baseline = {
    step: rest.step ?? step,
    once: createRun(expected, 200),
    twice: twice && createRun(twice, 200, secondStatus),
  };
  const run = { response: { status: 200 }, effect, held: 0, wasResent: false, ...rest };
  return weigh((view, given) => checkFault(createNormalizer([], { wallets: ["owner"] }), baseline, run, view, given));
}

/** A request that got a 500, and whose retry left `effect`. */
const retried = (effect: Effect, status = 200, hasCredentials = false): Options => ({
  response: { status: 500 },
  retry: { response: { status }, effect, hasCredentials },
});

const charge: Row = ["pay.example", { call: "POST /charges" }];
const order: Row = ["orders", { item: "tea" }];
const entry: Row = ["entries", { event: "started" }];
const balance = (id: number, from: number, to: number) => update("accounts", { id, cents: from }, { cents: to });

describe("a request that succeeds", () => {
  it.each([
    ["paid", ["failed duplicate (pay.example)"]],
    ["failed", ["failed duplicate (pay.example)", "failed lost (orders)"]],
  ])("masks a fake's IDs, but not the rest of the row: %s", (status, keys) => {
    const expected = add(charge, ["orders", { intent: "pi_1", status: "paid" }]);
    expect(summarize(judge(expected, add(charge, charge, ["orders", { intent: "pi_2", status }])))).toEqual(keys);
  });

  it.each([
    [3, ["failed duplicate (orders, totals)"]],
    [0, ["failed duplicate (orders)", "failed lost (totals)"]],
  ])("folds a count into a duplicate only if it's too high: %i", (count, keys) => {
    const total = (to: number) => update("totals", { count: 1 }, { count: to });
    const alarms = judge(both(add(order), total(2)), both(add(order, order), total(count)), { wasResent: true });
    expect(summarize(alarms)).toEqual(keys);
    if (count === 3) expect(alarms[0]!.formerKeys).toContainEqual(["lost", "(totals)"]);
  });

  const job = (fields: Row[1]) => add(["jobs", { attempts: 1, cents: 5, error: null, state: "done", ...fields }]);

  it.each<[Row[1], Options, string[]]>([
    [{ attempts: 2 }, {}, ["review"]],
    [{ attempts: 2 }, { wasReplayed: true }, ["failed"]],
    [{ attempts: 3, error: "503" }, {}, ["review"]],
    [{ error: "503" }, {}, ["review"]],
    [{ cents: 6 }, {}, ["review"]],
    [{ attempts: 0 }, {}, ["failed"]],
    [{ cents: 10 }, {}, ["failed"]],
    [{ attempts: 2, state: "failed" }, {}, ["failed"]],
  ])("never passes a job's row that differs: %j, row %#", (fields, options, statuses) => {
    const alarms = judge(job({}), job(fields), { wasResent: true, ...options });
    expect(summarize(alarms)).toEqual(statuses.map((status) => `${status} duplicate (jobs)`));
  });

  it("names the columns that may only record attempts", () => {
    const [alarm] = judge(job({}), job({ attempts: 2, error: "503" }));
    expect(alarm!.fix).toContain("add --ignore jobs.attempts --ignore jobs.error.");
  });

  it.each([
    [[], "failed"],
    [[charge], "review"],
  ])("fails a total that's raised twice, unless it could count calls: %j", (calls, status) => {
    const raise = (to: number) => both(add(...calls), balance(1, 0, to));
    const alarms = judge(raise(1), raise(2), { wasResent: true });
    expect(summarize(alarms)).toEqual([`${status} duplicate (accounts)`]);
  });

  it.each([{ status: "error" }, { errors: ["try again"] }])("isn't acknowledged by a 200 with %j", (body) => {
    const retry = { response: { status: 200 }, effect: add(order), hasCredentials: false };
    expect(judge(add(order), add(), { response: { status: 200, body }, retry })).toEqual([]);
  });

  it("lists a lost key that expires for review", () => {
    const expected = { ...add(order), expiring: add(["redis:cache", { key: "cache:1" }]) };
    expect(summarize(judge(expected, add(order)))).toEqual(["review lost (redis:cache)"]);
  });

  it("reports a hang, a leak, and a drained pool", () => {
    const check = (options: Options) => summarize(judge(add(order), add(order), options));
    expect(check({ response: { status: "hung" } })).toEqual(["failed hang"]);
    expect(check({ held: 1 })).toEqual(["failed stuck (open transaction)"]);
    expect(check({ isDrained: true })).toEqual(["failed stuck (no recovery)"]);
  });
});

describe("a request that fails halfway", () => {
  const transfer = both(balance(1, 1000, 900), balance(2, 0, 100));
  const error: Row = ["errors", { text: "lost" }];
  const refund: Row = ["pay.example", { call: "POST /refunds" }];
  const debit: Row = ["entries", { cents: -500 }];
  const credit: Row = ["entries", { cents: 500 }];
  const deposit: Row = ["entries", { cents: 100 }];

  it.each([
    [404, [], "failed"],
    [403, [], "review"],
    [503, [], "review"],
    [404, [entry], "review"],
  ])("judges a row that's deleted but not replaced, if the retry gets %i and %j is left", (status, added, verdict) => {
    const replaced = balance(1, 1000, 900);
    const deleted = { ...replaced, added };
    const alarms = judge(replaced, deleted, { ...retried(deleted, status), twice: replaced });
    expect(summarize(alarms)).toEqual([`${verdict} partial (accounts)`]);
  });

  it("only suggests an idempotency key for a call that's repeated", () => {
    const findFix = (effect: Effect) => judge(add(order, charge), add(order), retried(effect))[0]!.fix;
    expect(findFix(add(order, charge, charge))).toContain("idempotency key");
    expect(findFix(add(order))).toBeUndefined();
  });

  it.each<[string, Effect, Effect, Options, string[]]>([
    [
      "money that vanishes",
      transfer,
      balance(1, 1000, 900),
      retried(both(balance(1, 1000, 800), balance(2, 0, 100))),
      ["failed partial (accounts)"],
    ],
    [
      "a retry that's rejected",
      transfer,
      balance(1, 1000, 900),
      retried(balance(1, 1000, 900), 409),
      ["review partial (accounts)"],
    ],
    ["a retry that skips the rest", add(entry, order), add(entry), retried(add(entry)), ["failed partial (orders)"]],
    ["a retry that finishes the job", add(entry, order), add(entry), retried(add(entry, order)), []],
    [
      "a second charge",
      add(charge, order),
      add(charge),
      retried(add(charge, charge, order)),
      ["failed partial (pay.example)"],
    ],
    [
      "a second charge after a refund",
      add(charge, order),
      add(charge, refund),
      retried(add(charge, refund, charge, order)),
      ["review partial (pay.example)"],
    ],
    [
      "a refund of a placed order",
      add(debit, order),
      add(debit, credit),
      retried(add(debit, credit, order)),
      ["review partial (entries)"],
    ],
    [
      "a row for each attempt",
      add(entry, order),
      add(entry),
      retried(add(entry, entry, order)),
      ["review partial (entries)"],
    ],
    [
      "a second row that the service otherwise prevents",
      add(entry, order),
      add(entry),
      { ...retried(add(entry, entry, order)), twice: add(entry, order) },
      ["failed partial (entries)"],
    ],
    [
      "a second entry, whatever amount it holds",
      both(add(deposit), balance(2, 0, 100)),
      add(deposit),
      retried(both(add(deposit, deposit), balance(2, 0, 100))),
      ["review partial (entries)"],
    ],
    [
      "a count of both requests",
      both(balance(1, 0, 1), add(order)),
      balance(1, 0, 1),
      retried(both(balance(1, 0, 2), add(order))),
      ["review partial (accounts)"],
    ],
    ["a clean failure with an error log", add(order), add(error), retried(add(error, order)), []],
    [
      "finished work with an error log",
      add(order),
      add(order, error),
      retried(add(order, error, order)),
      ["review partial (orders)"],
    ],
    ["a retry that does nothing", add(order), add(), retried(add()), ["failed lost (orders)"]],
    ["a retry that fails too", add(order), add(), retried(add(), 500), ["failed stuck (no recovery)"]],
  ])("judges %s", (_name, expected, actual, options, keys) => {
    expect(summarize(judge(expected, actual, options))).toEqual(keys);
  });

  const user = add(["users", { id: 7 }]);

  const wallet = add(["wallets", { owner: 7 }]);

  it.each<[string, Effect, boolean, Options?]>([
    ["a credit", balance(2, 0, 100), false],
    ["a row that shares its key", wallet, true],
    ["that row, while the request is still in progress", wallet, false, { secondStatus: 200 }],
    ["that row and an outside call", both(wallet, add(charge)), false],
    ["a row with another key", add(["wallets", { owner: 8 }]), false],
    ["the request's own data", add(order), false],
    ["a change in another store", update("redis:a", { value: 1 }, { value: 2 }), false],
    ["a log entry", add(["entries", { user: 7 }]), false],
    ["a timestamp", update("wallets", { owner: 7, seen: null }, { seen: "2033-05-18T03:33:20Z" }), false],
    ["an outside call", add(charge), false],
  ])("judges a retry that's rejected as a duplicate without %s", (_name, missing, fails, options = {}) => {
    const expected = both(user, missing);
    const alarms = judge(expected, user, { ...retried(user, 409), twice: expected, secondStatus: 409, ...options });
    expect(alarms).toMatchObject([{ check: "partial", needsReview: !fails }]);
  });

  it("doesn't fail a missing wallet if the service recorded that it's pending", () => {
    const [expected, left] = [both(user, wallet), add(["users", { id: 7, state: "pending" }])];
    const alarms = judge(expected, left, { ...retried(left, 409), twice: expected, secondStatus: 409 });
    expect(alarms).toMatchObject([{ check: "partial", needsReview: true }]);
  });

  it.each([
    [credit, "review partial (entries)"],
    [deposit, "review partial (entries)"],
    [refund, "review partial (pay.example)"],
    [charge, "failed duplicate (pay.example)"],
  ])("only fails an error path's write if it repeats finished work: %j", (row, key) => {
    const expected = add(debit, charge, order);
    const actual = both(expected, add(row));
    expect(summarize(judge(expected, actual, retried(actual)))).toEqual([key]);
  });

  it("fails on an orphan whose key other rows refer to", () => {
    const [parent, child] = [(id: number): Row => ["a", { n: id }], (id: number): Row => ["b", { parent: id }]];
    const check = (reference: number) => {
      const normalizer = createNormalizer([], { a: ["n"] });
      const once = {
        ...createRun(add(parent(1), child(1)), 200),
        varied: createRun(add(parent(508), child(reference)), 200),
      };
      normalizer.learn(once.effect, once.varied.effect);
      const run = {
        ...retried(add(parent(2), parent(3), child(3))),
        effect: add(parent(2)),
        held: 0,
        wasResent: false,
      };
      return summarize(
        weigh((...rest) => checkFault(normalizer, { step, once, twice: undefined }, run as FaultRun, ...rest)),
      );
    };
    expect([check(508), check(515)]).toEqual([["failed partial (a)"], ["review partial (a)"]]);
  });

  it("only calls a second log row a duplicate if the service retried", () => {
    const check = (wasResent: boolean) =>
      summarize(judge(add(entry, order), add(entry, entry), { ...retried(add(entry, entry), 400), wasResent }));
    expect([check(false), check(true)]).toEqual([["review partial (entries, orders)"], ["failed duplicate (entries)"]]);
  });

  it("reports a duplicate when a retry fails before the faulted call", () => {
    const alarms = judge(add(order), add(order, order), { response: { status: 409 } });
    expect(summarize(alarms)).toEqual(["failed duplicate (orders)"]);
  });

  it("only blames a retry's 401 on credentials if the request has any", () => {
    const signUp = (hasCredentials: boolean) =>
      judge(add(entry, order), add(entry), retried(add(entry), 401, hasCredentials));
    expect(summarize(signUp(false))).toEqual(["review partial (orders)"]);
    expect(() => signUp(true)).toThrow("the retry got 401");
  });
});

it("checks that a request that's declared idempotent changes nothing the second time", () => {
  const check = (twice: Effect) =>
    summarize(
      checkIdempotent(
        createNormalizer(),
        { step, once: createRun(add(charge), 200), twice: createRun(twice, 200, 200) },
        "data",
      ),
    );
  expect([check(add(charge)), check(add(charge, charge))]).toEqual([[], ["failed duplicate (pay.example)"]]);
});

it("shows a difference among many rows, in a null field, or at the end of a long value", () => {
  const same = Array.from({ length: 300 }, (_item, id): Row => ["tags", { id }]);
  const job = (processed: unknown, end: string): Row => ["jobs", { about: "x", processed, text: "a".repeat(99) + end }];
  const [alarm] = judge(add(...same, job("2033-05-18T03:33:20Z", "1")), add(...same, job(null, "2")));
  const rest = "(and the changes that every run makes)";
  expect(alarm!.states!.map(({ changes }) => changes)).toEqual([
    [`+ jobs processed="*" text=...${"a".repeat(20)}1" about="x"`, rest],
    [`+ jobs processed=null text=...${"a".repeat(20)}2" about="x"`, rest],
  ]);
});

describe("a best-effort host", () => {
  const declared = { step: { ...step, bestEffort: ["pay.example"] } };

  it.each<[string, Effect, string[]]>([
    ["may lose its call", add(order), []],
    ["doesn't excuse another table", add(), ["failed lost (orders)"]],
    ["may not get a call twice", add(order, charge, charge), ["failed duplicate (pay.example)"]],
    ["may not get the wrong call", add(order, ["pay.example", { call: "POST /b" }]), ["failed lost (pay.example)"]],
  ])("%s", (_name, effect, keys) => {
    expect(summarize(judge(add(order, charge), effect, declared))).toEqual(keys);
  });

  it("is only offered if nothing else is lost", () => {
    const offers = [add(order), add()].map((effect) => judge(add(order, charge), effect)[0]!.toPass);
    expect(offers).toEqual(["# @best-effort pay.example", undefined]);
  });
});
