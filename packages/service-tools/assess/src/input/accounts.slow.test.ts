import { keyedRandom } from "@fieldbook/kernel";
import type { Account } from "@fieldbook/input";
import { expect, it } from "vitest";
import { readDeployments } from "../delivery/read-deployments.ts";
import { readIncidents } from "../delivery/read-incidents.ts";
import { readTraffic } from "../what-if/read-traffic.ts";
import { readRows } from "./read-rows.ts";

const size = 30;

/** Generates files on one line each, with every field picked at random from its choices. */
const generate = (choices: Readonly<Record<string, readonly unknown[]>>): readonly string[] =>
  Array.from({ length: 50 }, (_, seed) => {
    const random = keyedRandom(seed);
    const pick = (row: number) =>
      Object.entries(choices).map(
        ([key, values], column) => [key, values[random.below(values.length, row, column)]] as const,
      );
    return JSON.stringify([...Array.from({ length: size }).keys()].map((row) => Object.fromEntries(pick(row))));
  });

const sum = (entries: Account["entries"]): number => entries.reduce((total, { count }) => total + count, 0);
const tally = ({ entries }: Account) => ({
  all: sum(entries),
  used: sum(entries.filter(({ status }) => status === "used")),
});

const at = ["2026-06-01", "2026-06-02 10:00", 1_780_000_000, "soon", undefined];
const id = [1, 2, 3, undefined, undefined];

it("accounts for every deployment row and column", () => {
  const choices = {
    at,
    id,
    sha: ["a", "b", undefined],
    result: ["ok", "failed", "odd", undefined],
    workflowName: ["Deploy", "Lint"],
    extra: [1],
  };
  for (const text of generate(choices)) {
    const { deployments, input } = readDeployments(readRows(text, "a"), () => 0);
    expect(tally(input[0])).toEqual({ all: size, used: deployments.length });
    expect(tally(input[1]).all).toBe(6);
  }
});

it("doesn't merge deployments because they're on the same line", () => {
  const rows = readRows('[{"at": "2026-06-01"}, {"at": "2026-06-02"}]', "a");
  expect(readDeployments(rows, () => 0).deployments).toHaveLength(2);
});

it("accounts for every incident row", () => {
  for (const text of generate({ at, id, resolved: at, impact: ["major", "maintenance"] })) {
    const { incidents, account } = readIncidents(readRows(text, "a"), () => 0);
    expect(tally(account)).toEqual({ all: size, used: incidents.length });
  }
});

it("accounts for every row of a request log", () => {
  const choices = {
    metric_name: ["http_req_duration", "vus"],
    metric_value: [1, 90],
    timestamp: at.slice(0, 3),
    status: [200, 500],
  };
  for (const text of generate(choices)) {
    const { records, input } = readTraffic([{ path: "a", text }]);
    expect(tally(input[1]!)).toEqual({ all: 4, used: 4 });
    expect(tally(input[0]!)).toEqual({ all: size, used: records.reduce((total, { requests }) => total + requests, 0) });
  }
});

it("doesn't treat an incident as ongoing if its end is in an unread column", () => {
  const { columns } = readIncidents(readRows("start,fixed on\n2026-06-01,2026-06-02", "a"), () => 0);
  expect(columns.entries.at(-1)).toMatchObject({ status: "unresolved", examples: ["fixedon"] });
});
