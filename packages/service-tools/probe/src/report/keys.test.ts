import { afterEach, expect, it, vi } from "vitest";
import { raise } from "../checks/alarm.ts";
import { checkRace, flip } from "../checks/races.ts";
import type { Race } from "../checks/races.ts";
import { add, createNormalizer, createRun, update } from "../checks/runs.fixture.ts";
import { differ } from "../data/effects.ts";
import type { Effect } from "../data/effects.ts";
import { parseRequests } from "../requests/requests-file.ts";
import type { Finding, Step } from "../types.ts";
import { listKeys, parseKey } from "./keys.ts";
import { formatJson } from "./json.ts";
import { formatJunit } from "./junit.ts";
import { buildReport, formatText, parseAccepted } from "./report.ts";

afterEach(() => void vi.unstubAllEnvs());

const parse = (text: string): Step => parseRequests(text, "a.http").at(-1)!;
const rpc = (method: string, tag = ""): string => `${tag}\ncurl localhost/rpc --json '{"method":"${method}"}'\n`;
const [view, withdraw] = [parse(rpc("view")), parse(rpc("withdraw", "# @name withdraw"))];
const set = (fields: object): Effect => update("accounts", { id: 1, views: 0, cents: 0 }, { ...fields });
const oldKey = "race POST /rpc with itself (accounts)";

function find(
  step: Step,
  actual: Effect,
  { rival = step, needsReview = false, site = "", expected = add() } = {},
): Finding {
  const compared = [createNormalizer().apply(expected), createNormalizer().apply(actual)] as const;
  const alarm = { ...raise("race", "", differ(...compared)), compared, needsReview };
  const [key = "", ...aliases] = listKeys(step, { ...alarm, pair: [step, rival] });
  const causes = [{ case: "1.1", when: "", site }];
  return { ...alarm, key, aliases, causes, route: step.route, formerKeys: [oldKey], states: [], diagram: "" };
}

const build = (findings: Finding[], ...lines: string[]) =>
  buildReport({ findings, coverage: [], unknown: [], notes: [] }, parseAccepted(lines.join("\n"), "a.txt"), []);
const listOpen = (findings: Finding[], ...lines: string[]): string[] =>
  build(findings, ...lines)
    .findings.flatMap((finding) => (finding.status === "accepted" ? [] : [finding, ...finding.related]))
    .map(({ key }) => key)
    .sort();

// Scripts look findings up by these strings, so they can't change.
it("keeps the released form of a key in JSON and JUnit", () => {
  const pay = parse(`curl localhost/pay --json '{"cents":5}'`);
  const alarm = raise("duplicate", "", createNormalizer().apply(add(["bank.example", { cents: 5 }])));
  const findings = [
    { ...find(pay, set({ cents: 1 })), check: alarm.check, key: listKeys(pay, alarm)[0]! },
    find(withdraw, set({ views: 1 }), { rival: view, needsReview: true, site: "b" }),
  ];
  const keys = [
    "duplicate POST /pay @df7685 (bank.example)",
    "race POST /rpc @bd11d5 with POST /rpc @withdraw (accounts.views) for review",
  ];
  const report = build(findings);
  expect((JSON.parse(formatJson(report)) as { findings: Finding[] }).findings.map(({ key }) => key)).toEqual(keys);
  for (const key of keys) expect(formatJunit(report)).toContain(`name="${key}"`);
});

it("names the request and only the columns that are wrong", () => {
  const expected = set({ views: 2, cents: 2 });
  expect(find(view, set({ views: 1, cents: 2 }), { expected }).key).toBe(
    "race POST /rpc @bd11d5 with itself (accounts.views)",
  );
  expect(find(withdraw, add(["log", { a: 1 }])).key).toBe("race POST /rpc @withdraw with itself (log)");
  expect(find(view, expected, { rival: withdraw }).key).toBe(find(withdraw, expected, { rival: view }).key);
});

it("keeps a request's label through edits to other requests, its layout, and the environment", () => {
  const value = "{{$guid}} {{$processEnv PROBE_TOKEN}}";
  vi.stubEnv("PROBE_TOKEN", "one");
  const { labels } = parse(rpc(value));
  vi.stubEnv("PROBE_TOKEN", "two");
  expect(
    parse(`${rpc("{{$guid}}")}# A note\r\nPOST http://localhost:81/rpc\r\n\r\n{ "method": "${value}" }`).labels,
  ).toEqual(labels);
});

it("tells requests apart by a header, a query, or a variable, even if they share a name", () => {
  const texts = ["-H 'op: a'", "-H 'op: b'", "-G -d op=a", "-d {{op}}\n@op = b", "-d {{op}}"];
  const steps = parseRequests(
    `@op = a\n${texts.map((text) => `# @name x\ncurl localhost/rpc ${text}\n`).join("")}`,
    "a.http",
  );
  expect(new Set(steps.map(({ labels }) => labels![0])).size).toBe(texts.length);
});

it("still accepts a finding after its request gets a name", () => {
  const [before, after] = [view, parse(rpc("view", "# @name view"))].map((step) => find(step, set({ views: 1 })));
  expect(build([after!], before!.key)).toMatchObject({ verdict: "passed", unusedKeys: [] });
});

it("accepts exactly the listed findings, for every subset and in either order", () => {
  const findings = [view, withdraw].flatMap((step) =>
    ["views", "cents", "a, b #(c)\n"].map((column) => find(step, set({ [column]: 1 }))),
  );
  expect(build(findings).findings).toHaveLength(3);
  for (let mask = 0; mask < 2 ** findings.length; mask++) {
    const pick = (bit: number) => findings.filter((_item, at) => ((mask >> at) & 1) === bit).map(({ key }) => key);
    for (const order of [findings, findings.toReversed()]) expect(listOpen(order, ...pick(1))).toEqual(pick(0).sort());
  }
});

it("reports a race under its quick run's key when another rival also triggers it", () => {
  const findings = [withdraw, view].map((rival) => find(view, set({ cents: 1 }), { rival }));
  expect(build(findings).findings).toMatchObject([{ key: findings[1]!.key, related: [{ key: findings[0]!.key }] }]);
  expect(JSON.parse(formatJson(build(findings)))).toMatchObject({
    findings: [{ key: findings[1]!.key }, { key: findings[0]!.key, sameCauseAs: findings[1]!.key }],
  });
  expect(formatJunit(build(findings))).toContain('tests="2" failures="2"');
});

it("gives a repeated @unique value its own key when the data is wrong too", () => {
  const step = { ...withdraw, unique: ["$.ticket"] };
  const run = (views: number, ...tickets: number[]) => ({
    ...createRun(set({ views })),
    responses: tickets.map((ticket) => ({ status: 200, body: { ticket } })),
  });
  const [once, twice] = [run(1, 1), run(2, 1, 2)];
  const race: Race = { kind: "copy", pair: [step, step], alone: [once, once], orders: [twice, flip(twice)] };
  const list = (...tickets: number[]) =>
    checkRace(createNormalizer(), race, run(1, ...tickets), "data", "none").map((alarm) => listKeys(step, alarm)[0]);
  const head = "race POST /rpc @withdraw with itself";
  expect(list(1, 2)).toEqual([`${head} (accounts.views)`]);
  expect(list(1, 1)).toEqual([`${head} (accounts.views)`, `${head} (responses:body.ticket)`]);
});

it.each([
  ["a server error", {}, 7, 500, ["accounts.views", "responses:error"]],
  ["a broken @once", { isOnce: true }, 7, 200, ["accounts.views", "responses:both-succeed"]],
  ["a broken limit", { lead: createRun(add()) }, 7, 200, ["accounts.views", "responses:both-succeed"]],
  ["nothing that's only for review", {}, 7, 200, ["accounts.views"]],
  [
    "each declaration",
    { isOnce: true, unique: ["$.a", "$.b"] },
    1,
    200,
    ["responses:both-succeed", "responses:body.a", "responses:body.b"],
  ],
])("gives a separate key to %s", (_name, given, views, status, items) => {
  const [step, ok] = [
    { ...withdraw, ...given },
    { status: 200, body: { a: 1, b: 1 } },
  ];
  const [once, twice] = [createRun(set({ views: 1 }), ok), createRun(set({ views: 1 }), ok, 409)];
  const race: Race = { kind: "copy", pair: [step, step], alone: [once, once], orders: [twice, flip(twice)], ...given };
  const alarms = checkRace(createNormalizer(), race, createRun(set({ views }), ok, { ...ok, status }), "data", "none");
  expect(alarms.flatMap((alarm) => parseKey(listKeys(step, alarm)[0]!).items)).toEqual(items);
});

it("keeps findings from different calls apart", () => {
  const findings = [find(view, set({ cents: 1 }), { site: "a" }), find(withdraw, set({ cents: 1 }), { site: "b" })];
  expect(build(findings).findings).toHaveLength(2);
});

it("accepts fewer columns than a key names, but never more, and never a failure by a key for review", () => {
  const [narrow, wide] = [find(view, set({ views: 1 })), find(view, set({ views: 1, cents: 1 }))];
  const review = find(view, set({ views: 1, cents: 1 }), { needsReview: true });
  expect(listOpen([narrow, wide])).toEqual([wide.key]);
  expect(listOpen([narrow, review], wide.key)).toEqual([]);
  expect(listOpen([narrow, wide], narrow.key)).toEqual([wide.key]);
  expect(listOpen([narrow, review], review.key)).toEqual([narrow.key]);
});

it("matches an old key, but has no verdict if it covers several findings", () => {
  const findings = [find(view, set({ views: 1 })), find(withdraw, set({ cents: 1 }))];
  expect(build(findings.slice(1), oldKey)).toMatchObject({ verdict: "passed", broadKeys: [] });
  expect(build(findings, oldKey).verdict).toBe("unknown");
  expect(formatJunit(build(findings, oldKey))).toContain('errors="1"');
  expect(build(findings, ...findings.map(({ key }) => key)).verdict).toBe("passed");
  expect(formatText(build(findings, oldKey), false)).toMatch(
    /No verdict: .* matches 2 findings.*\n.*views\)\n.*cents\)/,
  );
});

it("doesn't let an old key reach other data through a response that's wrong in several overlaps", () => {
  const data = find(view, set({ cents: 1 }));
  const responsesKey = "race POST /rpc with itself (responses)";
  const error = { ...data, key: `${parseKey(data.key).head} (responses:error)`, formerKeys: [oldKey, responsesKey] };
  expect(listOpen([data, error], responsesKey)).toEqual([data.key]);
  expect(listOpen([data, error], oldKey)).toEqual([]);
});
