/**
 * On-call drills: the file format, the player, and the fairness check. See `docs/guides/drill.md`.
 *
 * @example
 * const drill = readDrill(yaml, "slow-search.drill.yaml");
 * const state = createPlayer(drill, computeOutcomes(drill)).play(readMoves("phone,act.restart:shop:all", drill));
 * state.telemetry.services[0].p99.current; // in µs
 */
export { shuffle, pickVariant } from "./attempts.ts";
export { checkDrill, describePlan, countMatchingSeeds } from "./check-drill.ts";
export type { Fairness, PlanResult } from "./check-drill.ts";
export { formatClock, minute } from "./clock.ts";
export { SpeculativeSimulation, slice } from "./simulation.ts";
export { computeProgress } from "./progress.ts";
export type { Phase } from "./progress.ts";
export { isDeviceDrill, majorOutageRate } from "./traffic.ts";
export type { Traffic } from "./traffic.ts";
export { selectNotableOutcomes, listSingleOutcomes } from "./debrief.ts";
export type { Debrief, NamedOutcome } from "./debrief.ts";
export { getImpactName } from "./debrief-text.ts";
export type { Scores } from "./score-steps.ts";
export type * from "./drill.ts";
export type { StepSummary, DrillState, OpenPanel } from "./drill-state.ts";
export { computeFingerprint } from "./stored-outcomes.ts";
export type { StoredOutcomes } from "./stored-outcomes.ts";
export { getAttempt, readMoves, serializeMoves } from "./moves.ts";
export type { Prediction, Move, Status } from "./moves.ts";
export { computeImpact } from "./outcomes.ts";
export { computeOutcomes } from "./sweep.ts";
export { listPaletteVerbs } from "./palette.ts";
export type { Outcomes } from "./outcomes.ts";
export { createPlayer } from "./player.ts";
export type { Player } from "./player.ts";
export { readDrill } from "./read-drill.ts";
export { applyRole, listRoles, listRolesWithClue } from "./roles.ts";
export type { Role } from "./roles.ts";
export { formatPostmortem } from "./postmortem.ts";
export { joinTeam, listTeamMoves } from "./team-moves.ts";
export { getLogPattern } from "./telemetry/logs.ts";
export type { LogLine } from "./telemetry/logs.ts";
export type { CallMetrics, InstanceMetrics, Metric, RequestMetrics } from "./telemetry/metrics.ts";
export type { Telemetry } from "./telemetry/telemetry.ts";
export type { Trace } from "./telemetry/traces.ts";
export { isHardMode } from "./moves.ts";
export { pickDrill } from "./pick-drill.ts";
