import type { Formula } from "@fieldbook/content/calculators";
import { expect, it } from "vitest";
import type { DecisionData } from "./decision-data.ts";
import { recommend } from "./recommend.ts";

const createOption = (name: string, total: Formula) => ({
  id: name,
  name,
  advised: false,
  accepts: "",
  costs: {},
  cells: {},
  total,
});

/** Renting is the cheapest for ten racks. */
const createDecision = (rent: Formula): DecisionData => ({
  id: "racks",
  by: "CTO",
  path: "/",
  isOwn: true,
  question: "",
  intro: "",
  leavesOut: "",
  inputs: [{ name: "racks", ask: "Racks", value: 10, min: 1, max: 1000 }],
  dependsOn: { racks: "we have {} racks" },
  let: [],
  answers: [],
  rows: [],
  simulated: {},
  checks: [],
  options: [createOption("Rent", rent), createOption("Buy", 2000)],
});

const apply = (operation: string, ...to: Formula[]): Formula => ({ apply: operation, to });

it.each([
  ["more than about 20", apply("*", 100, "racks")],
  // From 40 racks on, the rent is a flat $1,500.
  ["about 20 to 40", apply("max", apply("*", apply("<", "racks", 40), apply("*", 100, "racks")), 1500)],
])("says that buying wins with %s racks", (range, rent) => {
  expect(recommend(createDecision(rent), {})?.changes).toEqual([`“Buy” wins if we have ${range} racks.`]);
});
