import { pickVariant } from "./attempts.ts";
import { SpeculativeSimulation } from "./simulation.ts";
import type { Progress } from "./progress.ts";
import { toGraphActions, computeProgress } from "./progress.ts";
import type { Debrief } from "./debrief.ts";
import { buildDebrief } from "./debrief.ts";
import type { Drill } from "./drill.ts";
import type { DrillState } from "./drill-state.ts";
import { buildDrillState } from "./drill-state.ts";
import type { Move } from "./moves.ts";
import { getAttempt, isHardMode } from "./moves.ts";
import { pickDrill } from "./pick-drill.ts";
import type { Outcomes } from "./outcomes.ts";
import type { Pausable } from "./replays.ts";
import type { Scores } from "./score-steps.ts";
import { scoreSteps } from "./score-steps.ts";

/** Turns moves into drill state. The same moves always give the same state. */
export interface Player {
  /** Returns the state after these moves, simulating only the minutes that haven't been run yet. */
  play(moves: readonly Move[]): DrillState;
  /**
   * Runs ahead briefly while the player thinks. Predictions and answers in `moves` don't affect the result.
   *
   * @returns Whether `play` can now return immediately for these moves.
   */
  prepare(moves: readonly Move[]): boolean;
  /**
   * Runs a few more minutes of the replays that score each action. The moves must end in the debrief.
   *
   * @returns The scores, or `undefined` if it has to be called again.
   */
  score(moves: readonly Move[]): Scores | undefined;
}

/**
 * Creates a player for a drill.
 *
 * @example
 * const state = createPlayer(drill, computeOutcomes(drill)).play(readMoves("phone,look.services", drill));
 */
export function createPlayer(drill: Drill, outcomes: Outcomes, simulation = new SpeculativeSimulation(drill)): Player {
  const simulations = new Map([[0, simulation]]);
  const players = new Map<string, Player>();
  const getPlayer = (moves: readonly Move[]): Player => {
    const attempt = getAttempt(moves);
    const variant = attempt % (drill.variants.length + 1);
    const key = `${variant} ${isHardMode(moves)}`;
    if (!players.has(key)) {
      const played = pickDrill(drill, moves);
      // Both modes share a simulation, which runs ahead before the player has chosen one.
      if (!simulations.has(variant)) simulations.set(variant, new SpeculativeSimulation(played));
      players.set(key, createVariantPlayer(played, pickVariant(outcomes, attempt), simulations.get(variant)!));
    }
    return players.get(key)!;
  };
  return {
    play: (moves) => getPlayer(moves).play(moves),
    prepare: (moves) => getPlayer(moves).prepare(moves),
    score: (moves) => getPlayer(moves).score(moves),
  };
}

/** Browsers delay nested timers by 4 ms, which is about as long as a simulated minute, so `score` runs several. */
const minutesPerCall = 4;

/** A finished drill. It's the same for every answer to the closing question. */
interface FinishedDrill {
  readonly key: string;
  readonly drillState: DrillState;
  readonly debrief: Debrief;
  readonly scoring: Pausable<Scores>;
  scores?: Scores | undefined;
}

function createVariantPlayer(drill: Drill, outcomes: Outcomes, simulation: SpeculativeSimulation): Player {
  let last: FinishedDrill | undefined;

  const finish = (progress: Progress): FinishedDrill => {
    const key = JSON.stringify({ ...progress, answer: undefined });
    if (last?.key === key) return last;
    const drillState = buildDrillState(drill, progress, simulation.runTo(progress.now, toGraphActions(progress.steps)));
    const debrief = buildDebrief(drill, progress, outcomes, simulation);
    const scoring = scoreSteps(drill, progress.steps, debrief.actual, {
      ...debrief.waiting,
      customers: outcomes.waiting,
    });
    last = { key, drillState, debrief, scoring };
    return last;
  };

  const showDebrief = (progress: Progress): DrillState => {
    const { drillState, debrief } = finish(progress);
    return { ...drillState, debrief: { ...debrief, answer: drill.question.answers[progress.answer!]! } };
  };

  return {
    play(moves) {
      const progress = computeProgress(drill, moves);
      if (progress.phase === "debrief") return showDebrief(progress);
      return buildDrillState(drill, progress, simulation.runTo(progress.now, toGraphActions(progress.steps)));
    },
    prepare(moves) {
      const progress = computeProgress(drill, moves);
      if (progress.phase !== "debrief") return simulation.prepare(progress.now, toGraphActions(progress.steps));
      finish(progress);
      return true;
    },
    score(moves) {
      const finished = finish(computeProgress(drill, moves));
      for (let count = 0; count < minutesPerCall && finished.scores === undefined; count += 1) {
        finished.scores = finished.scoring.next().value;
      }
      return finished.scores;
    },
  };
}
