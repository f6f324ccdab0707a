/**
 * The released names and data shapes of what's now `@fieldbook/drills`.
 *
 * @deprecated Use `@fieldbook/drills`.
 * @example
 * import { courseOf, readDrill, readMoves } from "@fieldbook/lab/drills";
 *
 * const drill = readDrill(text, "shop.drill.yaml");
 * console.log(courseOf(drill, readMoves("phone,wait", drill)).moment);
 */
export {
  minute,
  slice,
  formatClock as clock,
  isDeviceDrill as areDevices,
  majorOutageRate as some,
  computeImpact as harm,
  computeFingerprint as fingerprintOf,
  computeOutcomes as outcomesOf,
  listSingleOutcomes as singleOutcomes,
} from "@fieldbook/drills";
export type {
  Change,
  NamedOutcome,
  Outcomes,
  SingleOutcome,
  Status,
  Traffic as Customers,
  PlayerAction as Decision,
  Prediction as Expectation,
  StoredOutcomes as KeptOutcomes,
  DrillOutcome as Outcome,
  ChartedOutcome as DrawnOutcome,
} from "@fieldbook/drills";
export {
  CompanyWithForesight,
  readDrill,
  readMoves,
  writeMoves,
  teamMoves,
  joinTeam,
  courseOf,
  expectedShare,
  rolesOf,
  rolesWithClue,
  drillFor,
  describePlan,
  checkDrill,
  sameOutcomes,
} from "./drill-adapters.ts";
export type {
  Look,
  Answer,
  Question,
  Explanation,
  Drill,
  Move,
  Moment,
  Step,
  Course,
  Role,
  Plan,
  Tried,
  Unfairness,
  Fairness,
} from "./drill-adapters.ts";
export { player, reviewText } from "./drill-player.ts";
export type { Debriefing, Done, Evening, JudgedStep, OpenLook, Player, Shown } from "./drill-player.ts";
export type { ServerRow, ServiceFigures, ServiceRow, Stop } from "./drill-tables.ts";
