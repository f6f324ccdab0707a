import type { System, SystemRun } from "../system/define-system.ts";
import type { SystemSettings } from "../plans/plan.ts";
import { isStepProperty, findScriptedViolation, searchForViolation } from "../search/violation-search.ts";
import type { ShrinkResult } from "./shrink.ts";
import { oddMessages } from "./necessity.ts";
import { stopAtFirstDeviation, computeEventBudget, shrink } from "./shrink.ts";
import { toldEvents } from "./timeline-events.ts";
import { eventsOf, getLastResponseTime } from "./relevant-events.ts";

export interface SmallestOptions {
  /** The maximum number of replays, including the search for other failing seeds. Default: 2,000. */
  readonly budget?: number;
  /** The total event budget. Default: 500,000, or more with more replays. */
  readonly eventBudget?: number;
  /** The maximum number of failing runs to shrink. Default: 8. */
  readonly starts?: number;
}

/** The fraction of the budget for finding a user-visible violation. It's lower if a client already got no reply. */
const searchBudgetFraction = { step: 0.6, outcome: 0.2 } as const;

/** A counterexample this short is good enough to stop. */
const shortEnough = 6;

/**
 * Settings to cycle through when searching for other failing runs. Most bugs show up in small runs with few faults
 * (Jackson's "small scope hypothesis", Software Abstractions, 2006), which are faster and easier to read.
 */
const scopes: readonly ((system: System) => SystemSettings)[] = [
  ({ nodes, clients }) => ({ nodes: nodes.min, clients: Math.min(2, clients), operations: 3, strength: 30 }),
  ({ nodes, clients }) => ({ nodes: nodes.min, clients: 2 * clients, operations: 3, strength: 30 }),
  ({ nodes }) => ({ nodes: nodes.min, strength: 50 }),
  ({ nodes, clients }) => ({ nodes: nodes.min, clients: 2 * clients }),
  ({ nodes }) => ({ nodes: nodes.default }),
];

/**
 * Finds a minimal counterexample from several failing runs, because shrinking is greedy and its starting point matters.
 * If the first run only deviates from the protocol, it searches for a user-visible violation. It then finds more seeds
 * with the same failure, shrinks each with part of the budget (shortest first), and spends the rest on the best one.
 */
export function shrinkSmallest(
  system: System,
  rawSettings: SystemSettings,
  failing: SystemRun,
  options: SmallestOptions = {},
): ShrinkResult {
  // An explicit `undefined` must not override the search settings.
  const settings = Object.fromEntries(
    Object.entries(rawSettings).filter(([, setting]) => setting !== undefined),
  ) as SystemSettings;
  const { budget = 2_000, starts = 8 } = options;
  const allEvents = options.eventBudget ?? computeEventBudget(budget);
  const scripted = findScriptedViolation(system, settings);
  if (scripted?.plan.calm === true) return trimScriptedRun(system, scripted);
  const { worstRun: first, ...search } =
    scripted === undefined
      ? searchForViolation(
          system,
          settings,
          failing,
          searchBudgetFraction[isStepProperty(system, failing.property) ? "step" : "outcome"] * allEvents,
        )
      : { worstRun: scripted, runs: 1, events: scripted.run.events };
  const eventBudget = allEvents - search.events;
  const others =
    scripted === undefined
      ? searchSimilar(system, settings, first, { starts, runs: budget / 4, events: eventBudget / 4 })
      : { found: [scripted], runs: 0, events: 0 };
  const budgetPerStart = Math.floor(budget / starts);
  let replays = others.runs;
  let tried = others.events;
  let best: ShrinkResult | undefined;
  let shortest = Infinity;
  for (const run of others.found.toSorted((a, b) => a.run.events - b.run.events)) {
    if (best !== undefined && (replays + budgetPerStart > budget || tried >= eventBudget || shortest <= shortEnough))
      break;
    const shrunk = shrink(system, run, { budget: budgetPerStart, eventBudget: (eventBudget - tried) / 3 });
    replays += shrunk.replays;
    tried += shrunk.tried;
    const length = estimateReadingEffort(system, shrunk);
    if (length >= shortest) continue;
    best = shrunk;
    shortest = length;
  }
  if (!best!.complete && shortest > shortEnough && replays < budget && tried < eventBudget) {
    best = shrink(system, best!.result, { budget: budget - replays, eventBudget: eventBudget - tried });
    replays += best.replays;
    tried += best.tried;
  }
  return { ...best!, replays: replays + search.runs, tried: tried + search.events };
}

/** Returns runs with the same failure as the first, including the first. */
function searchSimilar(
  system: System,
  settings: SystemSettings,
  first: SystemRun,
  limits: { readonly starts: number; readonly runs: number; readonly events: number },
): { readonly found: readonly SystemRun[]; readonly runs: number; readonly events: number } {
  const endsAtStep = isStepProperty(system, first.property);
  const found = [first];
  let runs = 0;
  let events = 0;
  while (found.length < limits.starts && runs < limits.runs && events < limits.events) {
    const seed = first.seed + 1 + runs;
    const plan = system.plan({ ...scopes[runs % scopes.length]!(system), ...settings }, seed);
    const candidate = system.run(endsAtStep ? stopAtFirstDeviation(plan) : plan, seed);
    runs += 1;
    events += candidate.run.events;
    if (candidate.verdict === "violated" && candidate.property === first.property && candidate.kind === first.kind)
      found.push(candidate);
  }
  return { found, runs, events };
}

/** Scores reading effort: timeline lines, plus an explanation for each operation, fault, and unusual message. */
function estimateReadingEffort(system: System, { result: { plan, run, seed } }: ShrinkResult): number {
  const recordedRun = system.run(plan, seed, { causes: true, record: true });
  return toldEvents(recordedRun).length + run.history.length + plan.faults.length + oddMessages(system, plan).length;
}

/** Keeps a scripted run as written, but ends it at the last relevant reply if the failure is the same. */
function trimScriptedRun(system: System, scripted: SystemRun): ShrinkResult {
  const { plan, seed, property } = scripted;
  const until =
    plan.recovers || plan.answersAll === true ? plan.until : Math.min(plan.until, getLastResponseTime(scripted));
  const trimmed = system.run({ ...plan, until }, seed, { causes: true });
  const result = trimmed.property === property ? trimmed : system.run(plan, seed, { causes: true });
  const tried = scripted.run.events + trimmed.run.events + result.run.events;
  return { result, events: eventsOf(result).length, replays: 2, tried, complete: true };
}
