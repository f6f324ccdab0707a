/** A year's cost of all chosen options, for the roll-up. */
import { evaluate } from "@fieldbook/content/calculators";
import { calculateDecision } from "./calculate.ts";
import type { DecisionData } from "./decision-data.ts";
import { readRecord } from "./entries.ts";
import type { Entries } from "./entries.ts";
import { describePeriod, formats } from "./format-number.ts";

/** One reader's entries, or each decision's own if a team recorded them. */
type EntrySource = Entries | ((decision: DecisionData) => Entries);

/** Returns what each decision would pay for each item. An amount is NaN until the reader has entered its numbers. */
function listCosts(decisions: readonly DecisionData[], source: EntrySource, today: string) {
  const costs = decisions.flatMap((decision) => {
    const entries = typeof source === "function" ? source(decision) : source;
    const values = calculateDecision(decision, entries);
    const chosen = readRecord(decision, entries, today).option?.costs ?? {};
    return Object.entries(chosen).map(([item, formula]) => ({ decision, item, dollars: evaluate(formula, values) }));
  });
  return Map.groupBy(
    costs.filter(({ dollars }) => dollars !== 0),
    ({ item }) => item,
  );
}

/** Describes the total in plain text, or returns "" if no chosen option costs money. */
export function describeTotalCost(decisions: readonly DecisionData[], entries: EntrySource, today: string): string {
  const costsByItem = listCosts(decisions, entries, today);
  const period = describePeriod([...costsByItem.values()].flat().map(({ decision }) => decision));
  const items = [...costsByItem].map(([item, costs]) => ({
    item,
    // The larger purchase covers the smaller one.
    dollars: Math.max(...costs.map(({ dollars }) => dollars)),
    note: costs.length > 1 ? ` (${costs.length} decisions share this, so it counts once)` : "",
  }));
  const priced = items.filter(({ dollars }) => Number.isFinite(dollars));
  const unpriced = items.filter((item) => !priced.includes(item)).map(({ item }) => item);
  const total = formats.roughDollars(priced.reduce((sum, { dollars }) => sum + dollars, 0));
  const parts = priced.map(({ item, dollars, note }) => `${formats.roughDollars(dollars)} for ${item}${note}`);
  return [
    ...(priced.length === 0 ? [] : [`These choices cost about ${total} ${period}: ${parts.join("; ")}.`]),
    ...(unpriced.length === 0 ? [] : [`Not counted until you enter the numbers: ${unpriced.join("; ")}.`]),
  ].join(" ");
}
