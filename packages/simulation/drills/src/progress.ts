import type { Microseconds } from "@fieldbook/kernel";
import type { Action } from "@fieldbook/load";
import { minute } from "./clock.ts";
import type { PlayerAction, Drill, Panel } from "./drill.ts";
import type { Prediction, Move, Status } from "./moves.ts";
import { pickDrill } from "./pick-drill.ts";

/** The phases of a drill: the page, the response, a final status update, the closing question, and the debrief. */
export type Phase = "paged" | "working" | "final-status" | "question" | "debrief";

/** An action that the player took. */
export interface Step {
  readonly at: Microseconds;
  readonly action: PlayerAction;
  readonly prediction?: Prediction | undefined;
}

/** The state that follows from the moves alone, without running the simulation. */
export interface Progress {
  readonly phase: Phase;
  readonly now: Microseconds;
  readonly steps: readonly Step[];
  readonly opened: readonly { readonly at: Microseconds; readonly panel: Panel }[];
  readonly statusUpdates: readonly { readonly at: Microseconds; readonly status: Status }[];
  /** The player's answer to the closing question. */
  readonly answer?: number;
}

/** Applies moves in order, ignoring any that aren't valid in the current phase. */
export function computeProgress(base: Drill, moves: readonly Move[]): Progress {
  const drill = pickDrill(base, moves);
  return moves.reduce((progress: Progress, move) => handOffIfOver(drill, applyMove(drill, progress, move)), {
    phase: "paged",
    now: drill.pagedAt,
    steps: [],
    opened: [],
    statusUpdates: [],
  });
}

function applyMove(drill: Drill, progress: Progress, move: Move): Progress {
  const { phase, now } = progress;
  if (phase === "paged") {
    return move.kind === "acknowledge" ? { ...progress, phase: "working", now: now + minute } : progress;
  }
  if (phase === "final-status") {
    return move.kind === "status"
      ? { ...postUpdate(progress, move.status), phase: "question", now: drill.ends }
      : progress;
  }
  if (phase === "question") {
    return move.kind === "explain" ? { ...progress, phase: "debrief", answer: move.answer } : progress;
  }
  return phase === "working" ? applyWorkingMove(drill, progress, move) : progress;
}

const postUpdate = (progress: Progress, status: Status): Progress => ({
  ...progress,
  statusUpdates: [...progress.statusUpdates, { at: progress.now, status }],
});

function applyWorkingMove(drill: Drill, progress: Progress, move: Move): Progress {
  const { now, steps, opened } = progress;
  switch (move.kind) {
    case "wait":
      return { ...progress, now: now + minute };
    case "status":
      return postUpdate(progress, move.status);
    case "hand-over":
      return { ...progress, phase: "final-status" };
    case "open": {
      const panel = drill.panels.find(({ id }) => id === move.id)!;
      // An open panel stays open and updates itself.
      if (opened.some((open) => open.panel === panel)) return progress;
      return { ...progress, now: now + panel.takes, opened: [...opened, { at: now, panel }] };
    }
    case "act": {
      const action = drill.actions.find(({ id }) => id === move.id)!;
      const { opens } = action;
      const isNew = opens !== undefined && !opened.some(({ panel }) => panel === opens);
      return {
        ...progress,
        now: now + action.takes,
        opened: isNew ? [...opened, { at: now, panel: opens }] : opened,
        steps: [...steps, { at: now, action, prediction: move.prediction }],
      };
    }
    default:
      return progress;
  }
}

/** Hands off when time is up, regardless of what the player is doing. */
const handOffIfOver = (drill: Drill, progress: Progress): Progress =>
  progress.phase === "working" && progress.now >= drill.ends
    ? { ...progress, now: drill.ends, phase: "question" }
    : progress;

/** Actions and when they're taken. An empty plan means waiting. */
export type Plan = readonly Pick<Step, "at" | "action">[];

/** Converts the player's steps to simulator actions. */
export const toGraphActions = (steps: Plan): readonly Action[] =>
  steps.flatMap(({ at, action }, index) => {
    const isRepeat = action.once === true && steps.slice(0, index).some((step) => step.action === action);
    return isRepeat ? [] : action.does.map((effect) => shiftBy(effect, at));
  });

/** Returns when one of the graph's incidents ends, on schedule or because of an action. */
export const computeIncidentEnd = ({ graph }: Drill, incident: number, steps: Plan): Microseconds =>
  Math.min(
    graph.incidents![incident]!.until,
    ...toGraphActions(steps).flatMap((effect) =>
      effect.kind === "end-incident" && effect.incident === incident ? effect.at : [],
    ),
  );

/** Like `computeIncidentEnd`, but ignores failovers, which route around a fault without repairing it. */
export function computeRepairTime(drill: Drill, incident: number, steps: Plan): Microseconds {
  const repairs = steps.filter(({ action }) => action.choice?.verb !== "fail-over");
  return computeIncidentEnd(drill, incident, repairs);
}

const shiftBy = (action: Action, offset: Microseconds): Action => {
  const shifted = { ...action, at: action.at + offset };
  return "until" in shifted ? { ...shifted, until: shifted.until + offset } : shifted;
};
