/** Converts drills, moves, roles, and checks to and from their released shapes. */
import * as drills from "@fieldbook/drills";
import type { Microseconds } from "@fieldbook/kernel";

export class CompanyWithForesight extends drills.SpeculativeSimulation {
  readonly at = this.runTo;
}

export type Look =
  | Exclude<drills.Panel, { kind: "trace" }>
  | (Omit<Extract<drills.Panel, { kind: "trace" }>, "kind"> & { readonly kind: "customer" });

const toLook = (panel: drills.Panel): Look => (panel.kind === "trace" ? { ...panel, kind: "customer" } : panel);

export type Answer = drills.Answer & { readonly isRight: boolean };

export interface Question extends drills.Question {
  readonly answers: readonly Answer[];
}

export interface Explanation extends drills.Explanation {
  readonly story: string;
  readonly clue: drills.Explanation["clue"] & { readonly look: string };
}

/** A drill with both sets of names. Functions read the current ones. */
export interface Drill extends drills.Drill {
  readonly evening?: number;
  readonly rings: Microseconds;
  readonly usual: Microseconds;
  readonly looks: readonly Look[];
  readonly question: Question;
  readonly debriefing: Explanation;
}

export function readDrill(text: string, fileName: string, readFile?: (name: string) => string): Drill {
  const drill = drills.readDrill(text, fileName, readFile);
  const { question, debrief } = drill;
  return {
    ...drill,
    evening: drill.order,
    rings: drill.pagedAt,
    usual: drill.baseline,
    looks: drill.panels.map(toLook),
    question: { ...question, answers: question.answers.map((answer) => ({ ...answer, isRight: answer.isCorrect })) },
    debriefing: { ...debrief, story: debrief.summary, clue: { ...debrief.clue, look: debrief.clue.panel } },
  };
}

export type Move =
  | { readonly kind: "answer-phone"; readonly attempt?: number }
  | { readonly kind: "look"; readonly id: string }
  | { readonly kind: "act"; readonly id: string; readonly expects: drills.Prediction | undefined }
  | { readonly kind: "tell"; readonly status: drills.Status }
  | Extract<drills.Move, { kind: "wait" | "hand-over" | "explain" }>;

export function toCurrentMove(move: Move): drills.Move {
  if (move.kind === "answer-phone") return { ...move, kind: "acknowledge" };
  if (move.kind === "look") return { ...move, kind: "open" };
  if (move.kind === "tell") return { ...move, kind: "status" };
  return move.kind === "act" ? { kind: "act", id: move.id, prediction: move.expects } : move;
}

function toReleasedMove(move: drills.Move): Move {
  if (move.kind === "acknowledge") return { ...move, kind: "answer-phone" };
  if (move.kind === "open") return { ...move, kind: "look" };
  if (move.kind === "status") return { ...move, kind: "tell" };
  return move.kind === "act" ? { kind: "act", id: move.id, expects: move.prediction } : move;
}

export const readMoves = (text: string, drill: Drill): readonly Move[] =>
  drills.readMoves(text, drill).map(toReleasedMove);

export const writeMoves = (moves: readonly Move[]): string => drills.serializeMoves(moves.map(toCurrentMove));

export const teamMoves = (moves: readonly Move[]): readonly Move[] =>
  drills.listTeamMoves(moves.map(toCurrentMove)).map(toReleasedMove);

export const joinTeam = (own: readonly Move[], team: readonly Move[]): readonly Move[] =>
  drills.joinTeam(own.map(toCurrentMove), team.map(toCurrentMove)).map(toReleasedMove);

const moments = {
  paged: "ringing",
  working: "working",
  "final-status": "last-message",
  question: "question",
  debrief: "debriefing",
} as const;

export type Moment = (typeof moments)[drills.Phase];

export interface Step {
  readonly at: Microseconds;
  readonly decision: drills.PlayerAction;
  readonly expects: drills.Prediction | undefined;
}

export interface Course extends Pick<drills.Progress, "now" | "answer"> {
  readonly moment: Moment;
  readonly steps: readonly Step[];
  readonly looks: readonly { readonly at: Microseconds; readonly look: Look }[];
  readonly told: drills.Progress["statusUpdates"];
}

export function courseOf(drill: Drill, moves: readonly Move[]): Course {
  const { phase, steps, opened, statusUpdates, ...rest } = drills.computeProgress(drill, moves.map(toCurrentMove));
  return {
    ...rest,
    moment: moments[phase],
    steps: steps.map(({ at, action, prediction }) => ({ at, decision: action, expects: prediction })),
    looks: opened.map(({ at, panel }) => ({ at, look: toLook(panel) })),
    told: statusUpdates,
  };
}

/** Returns the success rate that a prediction stands for. "none" means the rate of the last minute. */
export function expectedShare({ came, served }: drills.Traffic, expects: drills.Prediction, at: Microseconds): number {
  if (expects !== "none") return expects === "all" ? 1 : 0.5;
  const sumLastMinute = (counts: readonly number[]): number =>
    counts
      .slice(Math.max(0, Math.round((at - drills.minute) / drills.slice)), Math.round(at / drills.slice))
      .reduce((sum, count) => sum + count, 0);
  const total = sumLastMinute(came);
  return total === 0 ? 1 : Math.min(1, sumLastMinute(served) / total);
}

export type Role = drills.Role & { readonly looks: readonly Look[] };

const toRole = (role: drills.Role): Role => ({ ...role, looks: role.panels.map(toLook) });

export const rolesOf = (drill: Drill): readonly Role[] => drills.listRoles(drill).map(toRole);

export const rolesWithClue = (drill: Drill): readonly Role[] => drills.listRolesWithClue(drill).map(toRole);

export const drillFor = (drill: Drill, role: Role | undefined): Drill =>
  role === undefined ? drill : { ...drill, panels: role.panels, looks: role.looks };

export type Plan = readonly Pick<Step, "at" | "decision">[];

export interface Tried {
  readonly plan: Plan;
  readonly harm: number;
  readonly ends: boolean;
}

export interface Unfairness {
  readonly says: string;
  readonly mend: string;
}

export interface Fairness {
  readonly waiting: Tried;
  readonly tried: readonly Tried[];
  readonly problems: readonly Unfairness[];
}

const toCurrentPlan = (plan: Plan): drills.Plan => plan.map(({ at, decision }) => ({ at, action: decision }));

const toResult = ({ plan, harm, ends }: Tried): drills.PlanResult => ({
  plan: toCurrentPlan(plan),
  impact: harm,
  ends,
});

const toTried = ({ plan, impact, ends }: drills.PlanResult): Tried => ({
  plan: plan.map(({ at, action }) => ({ at, decision: action })),
  harm: impact,
  ends,
});

export const describePlan = (drill: Drill, plan: Plan): string => drills.describePlan(drill, toCurrentPlan(plan));

export function checkDrill(drill: Drill, onProgress?: (done: number, total: number) => void): Fairness {
  const { waiting, results, problems } = drills.checkDrill(drill, onProgress);
  return {
    waiting: toTried(waiting),
    tried: results.map(toTried),
    problems: problems.map(({ says, hint }) => ({ says, mend: hint })),
  };
}

export const sameOutcomes = (
  drill: Drill,
  { waiting, tried }: Fairness,
  seeds: number,
  onProgress?: (seed: number) => void,
): number =>
  drills.countMatchingSeeds(drill, { waiting: toResult(waiting), results: tried.map(toResult) }, seeds, onProgress);
