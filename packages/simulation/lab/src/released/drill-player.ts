/** The released player, as an adapter around the current one. */
import * as drills from "@fieldbook/drills";
import { toGraphActions } from "@fieldbook/drills";
import type { Microseconds } from "@fieldbook/kernel";
import type { GraphRun } from "@fieldbook/load";
import { CompanyWithForesight, courseOf, toCurrentMove } from "./drill-adapters.ts";
import type { Answer, Course, Drill, Explanation, Look, Moment, Move } from "./drill-adapters.ts";
import { listServers, listServices, traceRequest } from "./drill-tables.ts";
import type { ServerRow, ServiceRow, Stop } from "./drill-tables.ts";

export type Shown =
  | { readonly kind: "services"; readonly services: readonly ServiceRow[] }
  | { readonly kind: "servers"; readonly servers: readonly ServerRow[] }
  | { readonly kind: "customer"; readonly stops: readonly Stop[] }
  | { readonly kind: "changes"; readonly changes: readonly drills.Change[] }
  | { readonly kind: "text"; readonly says: string; readonly at: string }
  | { readonly kind: "awaited"; readonly comesAt: string };

export interface OpenLook {
  readonly look: Look;
  readonly shows: Shown;
}

export interface Done extends drills.StepSummary {
  readonly expects: drills.Prediction | undefined;
}

const judgements = {
  helped: "helped",
  worsened: "harmed",
  "no effect": "no effect",
  "not scored": "no effect",
} as const;

export interface JudgedStep extends drills.ScoredStep {
  readonly judgement: (typeof judgements)[drills.ScoredStep["effect"]];
}

/** A scored debrief with both sets of names. */
export interface Debriefing extends drills.Debrief, drills.Scores {
  readonly own: drills.ChartedOutcome;
  readonly drawn: drills.Debrief["traffic"];
  readonly steps: readonly JudgedStep[];
  readonly firstHelp?: Microseconds;
  readonly wrongStatus: number;
  readonly lostSales: number;
  readonly answer: Answer;
  readonly rightAnswer: Answer;
  readonly sawClue: boolean;
  readonly explanation: Explanation;
}

export interface Evening extends Pick<drills.DrillState, "now" | "clock" | "customers" | "served" | "status"> {
  readonly moment: Moment;
  readonly turnedAway: number;
  readonly done: readonly Done[];
  readonly open: readonly OpenLook[];
  readonly debriefing?: Debriefing;
}

export interface Player {
  play(moves: readonly Move[]): Evening;
  prepare(moves: readonly Move[]): boolean;
}

function showPanel(look: Look, { baseline }: Drill, { now, changes, open }: drills.DrillState, run: GraphRun): Shown {
  if (look.kind === "servers") return { kind: "servers", servers: listServers(run, look.service, now) };
  if (look.kind === "customer") return { kind: "customer", stops: traceRequest(run, now) };
  if (look.kind === "changes") return { kind: "changes", changes };
  if (look.kind === "services") {
    return {
      kind: "services",
      services: listServices(run, now, baseline).filter(({ name }) => name === (look.only ?? name)),
    };
  }
  const { content } = open.find(({ panel }) => panel.id === look.id)!;
  return content.kind === "pending" ? { kind: "awaited", comesAt: content.arrivesAt } : content;
}

const toDebriefing = (drill: Drill, { looks }: Course, debrief: drills.Debrief & drills.Scores): Debriefing => ({
  ...debrief,
  own: debrief.actual,
  drawn: debrief.traffic,
  steps: debrief.steps.map((step) => ({ ...step, judgement: judgements[step.effect] })),
  firstHelp: debrief.timeToMitigate,
  wrongStatus: debrief.inaccurateStatusMinutes,
  lostSales: debrief.lostRevenue,
  answer: { ...debrief.answer, isRight: debrief.answer.isCorrect },
  rightAnswer: { ...debrief.correctAnswer, isRight: true },
  sawClue: looks.some(({ look }) => look.id === drill.debriefing.clue.look),
  explanation: drill.debriefing,
});

/** The released player had no variants or hard mode, so it always plays the first attempt. */
const toFirstAttempt = (move: Move): Move => (move.kind === "answer-phone" ? { kind: move.kind } : move);

const toCurrentMoves = (moves: readonly Move[]): readonly drills.Move[] => moves.map(toFirstAttempt).map(toCurrentMove);

export function player(drill: Drill, known: drills.Outcomes, company = new CompanyWithForesight(drill)): Player {
  const current = drills.createPlayer(drill, known, company);
  const score = (moves: readonly drills.Move[]): drills.Scores => {
    let scores: drills.Scores | undefined;
    while (scores === undefined) scores = current.score(moves);
    return scores;
  };
  return {
    prepare: (moves) => current.prepare(toCurrentMoves(moves)),
    play(released) {
      const moves = toCurrentMoves(released);
      const course = courseOf(drill, released.map(toFirstAttempt));
      const state = current.play(moves);
      const { now, clock, customers, served, status, debrief } = state;
      const run = company.runTo(now, toGraphActions(drills.computeProgress(drill, moves).steps));
      return {
        moment: course.moment,
        now,
        clock,
        customers,
        served,
        status,
        turnedAway: state.failedRequests,
        done: state.done.map((step) => ({ ...step, expects: step.prediction })),
        open: course.looks.map(({ look }) => ({ look, shows: showPanel(look, drill, state, run) })),
        ...(debrief && { debriefing: toDebriefing(drill, course, { ...debrief, ...score(moves) }) }),
      };
    },
  };
}

export const reviewText = (drill: Drill, moves: readonly Move[], debriefing: Debriefing, belief: string): string =>
  drills.formatPostmortem(drill, toCurrentMoves(moves), debriefing, belief);
