/** Finds the option that the reader's numbers favor, and how far an estimate has to move to change that. */
import type { DecisionInput, DecisionOption } from "@fieldbook/content/internal";
import { collectNames, evaluate } from "@fieldbook/content/sums";
import type { Formula, Values } from "@fieldbook/content/sums";
import { calculateDecision, deriveValues } from "./calculate.ts";
import type { DecisionData } from "./decision-data.ts";
import type { Entries } from "./entry-keys.ts";
import { formatInput, formats, roundRoughly } from "./format-number.ts";

interface Ranked {
  readonly option: DecisionOption;
  readonly total: number;
}

export interface Recommendation {
  readonly headline: string;
  /** One sentence for each estimate that could change the result. */
  readonly changes: readonly string[];
}

/** Sorts the options from cheapest to most expensive. Returns nothing if any total is unknown. */
function rankOptions({ options }: DecisionData, values: Values): readonly Ranked[] {
  const ranked = options.map((option) => ({ option, total: evaluate(option.total ?? Number.NaN, values) }));
  return ranked.every(({ total }) => Number.isFinite(total)) ? ranked.toSorted((a, b) => a.total - b.total) : [];
}

/** Leaves out the handbook's example values, since a recommendation speaks for the reader's numbers. */
const calculateOwnValues = (decision: DecisionData, entries: Entries): Values =>
  calculateDecision({ ...decision, inputs: decision.inputs.map((input) => ({ ...input, value: undefined })) }, entries);

/** Lists the blank or invalid inputs that the totals depend on. */
export function listMissingInputs(decision: DecisionData, entries: Entries): readonly DecisionInput[] {
  const values = calculateOwnValues(decision, entries);
  const derived = new Map(decision.let.map(({ name, is }) => [name, is]));
  const expand = (formula: Formula): readonly string[] =>
    collectNames(formula).flatMap((name) => (derived.has(name) ? expand(derived.get(name)!) : name));
  const needed = new Set(decision.options.flatMap(({ total = 0 }) => expand(total)));
  return decision.inputs.filter(({ name }) => needed.has(name) && !Number.isFinite(values[name]));
}

const bisections = 60;

/** Returns the option that beats the current favorite when one input has another value, if there is one. */
function findRival(decision: DecisionData, values: Values, name: string, value: number): DecisionOption | undefined {
  const favorite = rankOptions(decision, values)[0]!.option;
  const ranked = rankOptions(decision, deriveValues(decision, { ...values, [name]: value }));
  const own = ranked.find(({ option }) => option === favorite);
  return own !== undefined && ranked[0]!.total < own.total ? ranked[0]!.option : undefined;
}

/** Searches between an input's value and `limit`. That assumes that an option doesn't lose and then win again. */
function findSwitch(decision: DecisionData, values: Values, name: string, limit: number) {
  if (findRival(decision, values, name, limit) === undefined) return undefined;
  let [wins, loses] = [values[name]!, limit];
  for (let step = 0; step < bisections; step += 1) {
    const middle = (wins + loses) / 2;
    if (findRival(decision, values, name, middle) === undefined) wins = middle;
    else loses = middle;
  }
  return { rival: findRival(decision, values, name, loses)!, at: loses };
}

/** A count this many times the reader's estimate is too unlikely to mention, such as a region failing every month. */
const maxCountFactor = 20;

function describeSwitches(decision: DecisionData, values: Values, input: DecisionInput): readonly string[] {
  const condition = decision.dependsOn[input.name];
  if (condition === undefined || !Number.isFinite(values[input.name])) return [];
  const isCount = input.unit === undefined;
  const max = isCount ? Math.min(input.max, maxCountFactor * Math.max(1, values[input.name]!)) : input.max;
  return Object.entries({ "less than": input.min, "more than": max }).flatMap(([comparison, limit]) => {
    const found = findSwitch(decision, values, input.name, limit);
    if (found === undefined) return [];
    const threshold = `${comparison} about ${formatInput(input, roundRoughly(found.at))}`;
    return `“${found.rival.name}” wins if ${condition.replace("{}", () => threshold)}.`;
  });
}

/** Totals use the low cost of an hour down, but the reader's range may span two winners. */
function describeHighEstimate(decision: DecisionData, values: Values): string {
  const high = values["hourHigh"] ?? Number.NaN;
  const rival = findRival(decision, values, "hourLow", high);
  return rival === undefined
    ? ""
    : ` But at our high estimate of ${formats.dollars(high)} an hour down, “${rival.name}” wins.`;
}

/** Finds the options that tie with a free favorite because they'd buy nothing, such as spares for a half-idle fleet. */
function findEquivalents([best, ...rest]: readonly Ranked[], values: Values): readonly Ranked[] {
  const isFree = ({ costs }: DecisionOption): boolean =>
    Object.values(costs).every((cost) => evaluate(cost, values) === 0);
  if (best === undefined || !isFree(best.option)) return [];
  return rest.filter(
    ({ option, total }) => total === best.total && Object.keys(option.costs).length > 0 && isFree(option),
  );
}

function describeRanking(ranked: readonly Ranked[], values: Values): string {
  const best = ranked[0]!;
  const same = [best, ...findEquivalents(ranked, values)];
  const next = ranked.find((item) => !same.includes(item));
  const cost = formats.roughDollars(best.total);
  const against = next === undefined ? "." : `, against ${formats.roughDollars(next.total)} for “${next.option.name}.”`;
  if (same.length > 1) {
    const names = same.map(({ option }) => `“${option.name}”`).join(" and ");
    return `There’s nothing to buy. With our numbers, ${names} come to the same thing: about ${cost} a year in expected losses${against}`;
  }
  return next !== undefined && formats.roughDollars(next.total) === cost
    ? `Our numbers don’t separate “${best.option.name}” from “${next.option.name}.” With expected losses, each costs about ${cost} a year.`
    : `Our numbers favor “${best.option.name}.” With expected losses, it costs about ${cost} a year${against}`;
}

/** Returns `undefined` until every option has a total, because an unpriced option could be the cheapest. */
export function recommend(decision: DecisionData, entries: Entries): Recommendation | undefined {
  const values = calculateOwnValues(decision, entries);
  const ranked = rankOptions(decision, values);
  if (ranked.length === 0 || listMissingInputs(decision, entries).length > 0) return undefined;
  return {
    headline: describeRanking(ranked, values) + describeHighEstimate(decision, values),
    changes: decision.inputs.flatMap((input) => describeSwitches(decision, values, input)),
  };
}
