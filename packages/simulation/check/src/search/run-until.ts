import type { SearchOptions } from "../verdict.ts";
import type { Search, SearchState } from "./search.ts";

/** The number of steps between checks of the time and memory limits. */
const stepsPerLimitCheck = 50_000;

/** Continues a search until it finishes or reaches a limit. */
export function runUntil<State>(
  search: Search<State>,
  maxSteps: number,
  isOver: NonNullable<SearchOptions["isOver"]> = () => false,
): SearchState {
  for (
    let before = -1;
    search.state === "paused" && search.steps > before && search.steps < maxSteps && isOver() === false;
  ) {
    before = search.steps;
    search.run(Math.min(maxSteps, before + stepsPerLimitCheck));
  }
  return search.state;
}
